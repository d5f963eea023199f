using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>Canoe sites that have borrowed classes. Each of four classes is a noisy wave of its own length.</summary>
internal sealed class HelpedSites(params int[] shape) : IDisposable
{
    private readonly List<IDisposable> _opened = [];
    private readonly PortableRandom _random = new(82);
    private readonly int _width = shape.Aggregate(1, static (product, size) => product * size);

    public int Classes { get; init; } = 4;

    public int Borrowed { get; init; } = 2;

    public CanoeSettings Settings { get; init; } = new();

    public Func<IBackbone>? Backbone { get; init; }

    public DataDescription Description => new() { Classes = Names, Shape = shape };

    private string[] Names => [.. Enumerable.Range(0, Classes).Select(static label => $"wave {label}")];

    public void Dispose() => _opened.ForEach(static opened => opened.Dispose());

    /// <summary>A site that has used the help for its last classes for two batches.</summary>
    public Site Target(Func<ISiteModel> open, Func<ISiteModel>? helperModel = null)
    {
        var helper = Open("helper", helperModel ?? open);
        var target = Open("target", open);
        Learn(helper, Classes, batches: 60);
        Learn(target, Classes - Borrowed, Settings.AloneBatches);
        target.IsAsking = true;
        foreach (var request in Learn(target, Classes, batches: 1).Requests)
        {
            target.Deliver(helper.Help(request), "helper");
        }

        Learn(target, Classes, batches: 3);
        Assert.Equal(Borrowed, target.Ensemble.Stages.Count);
        return target;
    }

    public Site Open(string name, Func<ISiteModel> open)
    {
        var model = open();
        var backbone = Backbone?.Invoke();
        _opened.AddRange(new IDisposable?[] { model, backbone }.OfType<IDisposable>());
        var setup = new SiteSetup
        {
            Name = name,
            Classes = Names,
            SampleShape = shape,
            Inputs = "waves",
            Backbone = backbone,
        };
        return new(setup, model, Settings, TimeProvider.System) { IsAsking = false };
    }

    public SiteStep Learn(Site site, int classes, int batches)
    {
        int[] labels = [.. Enumerable.Range(0, 16).Select(row => row % classes)];
        return Enumerable.Range(0, batches).Select(_ => site.Learn(Rows(labels, noise: 0.2), labels)).ToList()[^1];
    }

    /// <summary>Learns a batch with these labels, and gives the site what the helper answers to its requests.</summary>
    public void LearnWithHelp(Site site, Site helper, int[] labels)
    {
        foreach (var request in site.Learn(Rows(labels, noise: 0.2), labels).Requests)
        {
            site.Deliver(helper.Help(request), "helper");
        }
    }

    /// <summary>The recall of each class on new rows.</summary>
    public double[] Recalls(Site site) =>
        [
            .. Enumerable
                .Range(0, Classes)
                .Select(label =>
                    site.Predict(Rows([.. Enumerable.Repeat(label, 50)], noise: 0.2))
                        .Chunk(Classes)
                        .Average(logits => Scoring.ArgMax(logits) == label ? 1.0 : 0)
                ),
        ];

    public OwnNetwork Own(IEngine engine, ModelSpec spec)
    {
        return new(OpenTrainer(), OpenTrainer, shape, Classes);

        ITrainer OpenTrainer()
        {
            var trainer = engine.Open(spec, shape, Classes, OwnNetwork.TrainingOf(new()));
            trainer.Initialize(5);
            return trainer;
        }
    }

    /// <summary>Compares the file with the site on clear rows, and on rows so noisy that the site's parts disagree.</summary>
    public void AssertAnswersAlike(Site site, byte[] file, params IEngine[] engines)
    {
        int[] labels = [.. Enumerable.Range(0, 100).Select(row => row % Classes)];
        float[] rows = [.. Rows(labels, noise: 0.2), .. Rows(labels, noise: 1.5)];
        using var predictor = Predictor.Open(PredictorFile.Parse(file, "site"), "site", engines);

        var found = predictor.Predict(new(2 * labels.Length, rows, []), out var probabilities);

        foreach (var (row, logits) in site.Predict(rows).Chunk(Classes).Index())
        {
            var expected = new float[Classes];
            Logits.Softmax([.. logits.Select(logit => logit - logits.Max())], expected);
            Assert.Equal(expected, probabilities.AsSpan(row * Classes, Classes).ToArray(), static (one, other) =>
                Math.Abs(one - other) < 1e-4
            );
            var isTie = expected.Max() - expected.Order().ElementAt(Classes - 2) < 2e-4;
            Assert.True(isTie || found[row].Index == Scoring.ArgMax(logits), $"row {row} has another class");
        }
    }

    private float[] Rows(int[] labels, double noise) =>
        [
            .. labels.SelectMany(label =>
                Enumerable
                    .Range(0, _width)
                    .Select(at => (float)(Math.Sin((0.3 + (0.6 * label)) * (at % shape[^1])) + (noise * _random.Normal())))
            ),
        ];
}
