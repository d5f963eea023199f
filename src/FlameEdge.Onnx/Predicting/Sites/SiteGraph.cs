using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Regression;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Google.Protobuf;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting.Sites;

/// <summary>Builds one network that answers as a Canoe site does: with its final model and the help that it has borrowed ahead.</summary>
/// <remarks>
/// A site that is not finished answers with its main network, its specialists and its twin. The graph uses only operators that are the
/// same in the operator sets 17 to 26, because a user's file brings its own set.
/// </remarks>
internal sealed class SiteGraph
{
    /// <summary>The name of the graph of a site that has more than its main network.</summary>
    public const string Mixed = "canoe site";

    private const string Logits = "logits";
    private const int IrVersion = 8;
    private const int Opset = 17;

    // The logarithm of 0 would be infinite. Runtimes may treat smaller numbers as 0.
    private const float LeastProbability = 1e-37f;

    private readonly GraphWriter _writer;
    private readonly SiteNetworks _networks;

    private SiteGraph(GraphWriter writer, SiteNetworks networks)
    {
        _writer = writer;
        _networks = networks;
    }

    /// <summary>Returns a forward model from samples to the site's logits, or to its scaled value.</summary>
    /// <inheritdoc cref="SiteNetworks" path="/param"/>
    /// <exception cref="Diagnostics.ModelMismatchException">A network of the site has no ONNX form.</exception>
    public static byte[] Of(ISite site, IReadOnlyList<int> sampleShape, Func<OnnxTrainer>? reopen) =>
        Of(site, sampleShape, reopen, runs: null);

    /// <summary>Returns the graph of a site with a user's module. Its inputs are the flat samples, and the results of the runs.</summary>
    /// <param name="site">The site.</param>
    /// <param name="runs">Receives the runs of the module.</param>
    public static byte[] AfterModule(Site site, List<ModuleRun> runs) => Of(site, [site.Setup.RowSize], reopen: null, runs);

    private static byte[] Of(ISite site, IReadOnlyList<int> sampleShape, Func<OnnxTrainer>? reopen, List<ModuleRun>? runs)
    {
        var isMixed =
            site is Site { Ahead.Specialists.Count: > 0 }
            || (site is not Site { Final: not null } && (site.Specialists.Any() || site is Site { HelpedShare: < 1 }));
        var model = new ModelProto
        {
            IrVersion = IrVersion,
            ProducerName = "FlameEdge",
            Graph = new() { Name = isMixed ? Mixed : "network" },
            OpsetImport = { new OperatorSetIdProto { Version = Opset } },
        };
        var writer = new GraphWriter(model.Graph);
        writer.Fresh(Logits);
        var rows = writer.Input("samples", DataType.Float, ["N", .. sampleShape.Cast<object>()]).Flat();
        using var networks = new SiteNetworks(model, writer, reopen) { Runs = runs };
        var graph = new SiteGraph(writer, networks);
        writer.Op("Identity", site is RegionSite values ? graph.ValuesOf(values.Ensemble, rows) : graph.LogitsOf((Site)site, rows));
        model.Graph.Node[^1].Output[0] = Logits;
        model.Graph.Output.Add(GraphWriter.ValueInfo(Logits, DataType.Float, ["N", (site as Site)?.Ensemble.Model.ClassCount ?? 1]));
        return model.ToByteArray();
    }

    // The formula of Site.Predict.
    private Value LogitsOf(Site site, Value samples)
    {
        var rows = site.Setup.Backbone is { } backbone ? _networks.Features(backbone, samples) : samples;
        return WithAhead(site, rows, site.Final is { } final ? _networks.Outputs(final, rows) : WithTwin(site, rows));
    }

    // The formula of AheadSpecialist.
    private Value WithAhead(Site site, Value rows, Value logits)
    {
        var model = site.Ensemble.Model;
        var inputs = site.Ahead.Specialists.ToDictionary(static one => one.Stage, one => _networks.Inputs(one.Stage, model, rows));
        foreach (var group in AheadSpecialist.GroupsOf(site.Ahead.Specialists))
        {
            var largest = Extreme("ArgMax", logits);
            foreach (var (stage, (network, limit)) in group)
            {
                var column = new float[model.ClassCount];
                column[stage.Label] = 1;
                var scores = inputs[stage].Through(network);
                var lead = (network.ClassCount > 1 ? Extreme("ArgMin", scores) : scores) - limit;
                logits = (lead * _writer.Tensor([column.Length], column)).Above(0).Choose(largest + lead, logits);
            }
        }

        return logits;
    }

    // ReduceMax and ReduceMin take their axes in two ways, by operator set.
    private Value Extreme(string place, Value values) =>
        _writer.Op("GatherElements", [values, _writer.Op(place, [values], Attributes.Of("axis", 1))], Attributes.Of("axis", 1));

    private Value WithTwin(Site site, Value rows)
    {
        var helped = Combined(site.Ensemble, rows);
        if (site is not { HelpedShare: < 1, Twin: { } twin })
        {
            return helped;
        }

        var share = (float)site.HelpedShare;
        return ((share * Softmax(helped)) + ((1 - share) * Softmax(_networks.Outputs(twin, rows))) + LeastProbability).Log();
    }

    // The formula of Ensemble.
    private Value Combined(Ensemble ensemble, Value rows)
    {
        var own = _networks.Outputs(ensemble.Model, rows);
        if (ensemble.Stages.Count == 0)
        {
            return own;
        }

        int[] labels = [.. Enumerable.Range(0, ensemble.Model.ClassCount)];
        Value OfClasses(Func<int, float> valueOf) => _writer.Tensor([labels.Length], [.. labels.Select(valueOf)]);
        float Trust(int label) => ensemble.Serves(label) ? ensemble.OwnTrust[label] : 1;
        var combined = own * OfClasses(Trust);
        if (labels.Where(label => !ensemble.Serves(label)).Select(static label => (long)label).ToArray() is [_, ..] others)
        {
            combined +=
                LogSumExp(_writer.Op("Gather", [own, _writer.Integers(others)], Attributes.Of("axis", 1)))
                * OfClasses(label => 1 - Trust(label));
        }

        foreach (var stage in ensemble.Stages)
        {
            var score = _networks.Scores(stage, ensemble.Model, rows).Within(Stage.Clip);
            combined += ((stage.Slope * score) + stage.Offset) * OfClasses(label => label == stage.Label ? stage.Fade : 0);
        }

        return combined;
    }

    // The formula of RegionEnsemble.
    private Value ValuesOf(RegionEnsemble ensemble, Value rows)
    {
        var own = _networks.Outputs(ensemble.Model, rows);
        if (ensemble.Stages.Count == 0)
        {
            return own;
        }

        Value[] outputs = [.. ensemble.Stages.Select(stage => rows.Through(stage.Network))];
        var shares = _writer.Op("Sigmoid", _writer.Concat(1, [.. outputs.Select(static output => output.Slice(1, 0, 1))]));
        var values = _writer.Concat(1, [.. outputs.Select(static output => output.Slice(1, 1, 2))]);
        return own + ((shares * (values - own)).Sum([1], keep: true) / _writer.Op("Max", shares.Sum([1], keep: true), _writer.Scalar(1)));
    }

    private Value Softmax(Value logits) => _writer.Op("Softmax", [logits], Attributes.Of("axis", 1));

    // Any logit minus its log-probability is the log of the sum. ReduceLogSumExp takes its axes in two ways, by operator set.
    private Value LogSumExp(Value logits) => (logits - _writer.Op("LogSoftmax", [logits], Attributes.Of("axis", 1))).Slice(1, 0, 1);
}
