using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Ending;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Predicting.Sites;

/// <summary>Appends the networks of a site to its model, whichever engine runs them.</summary>
/// <param name="reopen">Opens the job's model in this engine, for a site that another engine trains; null if there is no such form.</param>
internal sealed class SiteNetworks(ModelProto target, GraphWriter writer, Func<OnnxTrainer>? reopen) : IDisposable
{
    private readonly NetworkCopies _copies = new(target, writer);
    private readonly Dictionary<ulong, Value> _fronts = [];
    private OnnxTrainer? _reopened;

    /// <summary>Receives the runs of a user's module, whose results become inputs of the graph. Null if the graph must run alone.</summary>
    public List<ModuleRun>? Runs { get; init; }

    /// <summary>Appends a site's main network or its twin, and returns its outputs [N, classes].</summary>
    /// <exception cref="ModelMismatchException">The network has no ONNX form.</exception>
    public Value Outputs(ISiteModel model, Value rows) =>
        model switch
        {
            DenseNetwork dense => rows.Through(dense),
            HeadModel head => Features(head.Backbone, rows).Through(head.Head),
            OwnNetwork own => Tapped(own, own.Parameters, pointOf: null, rows),
            TrainerModel trained => Logits(InOnnx(trained.Trainer), trained.Parameters, rows),
            _ => throw NoForm($"a {model.GetType().Name}"),
        };

    /// <summary>Appends a finished site's network with its last layer, and returns the logits [N, classes].</summary>
    /// <inheritdoc cref="Outputs(ISiteModel, Value)" path="/exception"/>
    public Value Outputs(FinalModel final, Value rows)
    {
        var (features, network) = (final.Features, final.Features.Network);
        if (final.Layer is not { } layer)
        {
            return Outputs(network, rows);
        }

        if (features.HiddenWidth == 0)
        {
            return rows.Through(layer);
        }

        var hidden = network is OwnNetwork own ? Tapped(own, own.Parameters, TapPoint.LastHiddenOf, rows) : rows.ToLastHidden(network);
        return (features.RowWidth == 0 ? hidden : writer.Concat(1, rows, hidden)).Through(layer);
    }

    /// <summary>Appends a frozen backbone, and returns its features [N, features].</summary>
    /// <exception cref="ModelMismatchException">The backbone has no ONNX form.</exception>
    public Value Features(IBackbone backbone, Value rows) =>
        backbone is TrainerBackbone { Trainer: OnnxTrainer trainer } frozen
            ? _copies.Append(trainer.Exported(), rows, frozen.Tap).Flat()
            : throw NoForm("a backbone that ONNX Runtime does not run");

    /// <summary>Appends a specialist, and returns its unclipped scores [N, 1].</summary>
    /// <exception cref="ModelMismatchException">The network that the specialist patches has no ONNX form.</exception>
    public Value Scores(Stage stage, ISiteModel model, Value rows) => Inputs(stage, model, rows).Through(stage.Network);

    /// <summary>Appends what comes before a specialist's network, and returns that network's inputs.</summary>
    /// <inheritdoc cref="Scores" path="/exception"/>
    public Value Inputs(Stage stage, ISiteModel model, Value rows)
    {
        if (stage.Patched is not { } patched)
        {
            rows = rows.Through(stage.Averaging);
            return stage.Front is { } front ? rows.Through(front.Layers, front.Parameters) : rows;
        }

        // The specialists of one packet share its patch.
        if (!_fronts.TryGetValue(stage.Origin.Content, out var inputs))
        {
            inputs = Patched(patched, (OwnNetwork)model, rows);
            _fronts[stage.Origin.Content] = inputs;
        }

        return inputs;
    }

    public void Dispose() => _reopened?.Dispose();

    private static ModelMismatchException NoForm(string network) => new($"{network} cannot be written as ONNX");

    private Value Logits(OnnxTrainer trainer, ReadOnlySpan<float> parameters, Value rows) =>
        _copies.Append(trainer.Exported(parameters), rows, trainer.LogitsName);

    // Each engine has its own names for the same point. Without a point, the result is the logits.
    private Value Tapped(OwnNetwork own, ReadOnlySpan<float> parameters, Func<IGradientSource, TapPoint>? pointOf, Value rows)
    {
        if (Runs is null)
        {
            var trainer = InOnnx(own.Trainer);
            return pointOf is null
                ? Logits(trainer, parameters, rows)
                : _copies.Append(trainer.Exported(parameters), rows, pointOf(trainer).Name).Flat();
        }

        var point = pointOf?.Invoke((IGradientSource)own.Trainer);
        var width = point?.Shape.Aggregate(1, static (product, size) => product * size) ?? own.ClassCount;
        Runs.Add(new(new(Runs.Count, point?.Name ?? string.Empty, width), parameters.ToArray()));
        return writer.Input("part", TensorProto.Types.DataType.Float, ["N", width]);
    }

    private Value Patched(PatchedFront patched, OwnNetwork own, Value rows)
    {
        var outputs = Tapped(own, patched.Parameters(), static source => source.FrontEnd ?? source.TapPoints[^1], rows);
        var centres = patched.Centres();
        var inputs = (outputs / writer.Scalar(patched.Divisor)) - writer.Tensor([centres.Length], centres);
        var isBad = writer.Op("Or", writer.Op("IsNaN", outputs), writer.Op("IsInf", outputs));
        return isBad.Choose(writer.Scalar(0), inputs.Within(PatchedFront.LargestInput));
    }

    // Every engine gives a declared model the same tensors.
    private OnnxTrainer InOnnx(ITrainer trainer) =>
        trainer as OnnxTrainer ?? (_reopened ??= reopen?.Invoke() ?? throw NoForm("a Torch module or a network of another engine"));
}
