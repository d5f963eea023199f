using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients;
using FlameEdge.Onnx.Gradients.Rules;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Declared;

/// <summary>
/// Finds the parameters that <see cref="WeightPlaces"/> cannot show: recurrent weights, scalars, and tensors that a formula changes first.
/// </summary>
internal sealed class FurtherParameters
{
    private readonly GraphProto _graph;
    private readonly ExportMarks _marks;
    private readonly HashSet<string> _fromSamples;
    private readonly HashSet<string> _fromWeights;

    private FurtherParameters(GraphProto graph, ExportMarks marks)
    {
        _graph = graph;
        _marks = marks;
        var stored = graph.Initializer.Select(static tensor => tensor.Name).ToHashSet(StringComparer.Ordinal);
        _fromSamples = Following(graph.Input.Select(static input => input.Name).Except(stored));
        _fromWeights = Following(SourcesOf(static (node, _) => IsProduct(node)).Intersect(stored));
    }

    /// <summary>The names of these tensors. Those that lie before a node without a gradient are left out, so that the rest can learn.</summary>
    public static HashSet<string> Of(GraphProto graph, ExportMarks marks) => new FurtherParameters(graph, marks).Find();

    private static bool HasRule(NodeProto node) =>
        GradientRules.Find(node.OpType) is not null && (!RecurrentRules.IsRecurrent(node) || RecurrentRules.Obstacle(node) is null);

    private static bool IsProduct(NodeProto node) =>
        node.OpType is "Gemm" or "MatMul" or "Conv" or "Gather" || RecurrentRules.IsRecurrent(node);

    private static bool PassesGradient(NodeProto node) => GradientRules.Find(node.OpType) is not { Differentiate: null };

    private HashSet<string> Find()
    {
        var recurrent = SourcesOf(static (node, index) => RecurrentRules.IsRecurrent(node) && index is >= 1 and <= 3);
        var scales = SourcesOf(static (node, _) => node.OpType is "Mul" or "Add" && ExportMarks.IsFrom(node, "group_norm"));
        var used = SourcesOf(static (node, index) => !IsSetting(node, index));
        var weights = SourcesOf((node, index) => GradientRules.Find(node.OpType)?.Weights.Contains(index) == true && IsInside(node));
        var factors = SourcesOf((node, index) => !IsSetting(node, index) && IsInside(node));
        var blocked = Blocked();
        return
        [
            .. _graph
                .Initializer.Where(tensor =>
                    tensor.DataType == (int)DataType.Float && !blocked.Contains(tensor.Name) && IsParameter(tensor)
                )
                .Where(static tensor => Array.TrueForAll(Tensors.Floats(tensor), float.IsFinite))
                .Select(static tensor => tensor.Name),
        ];

        bool IsParameter(TensorProto tensor) =>
            _marks.IsParameter(tensor.Name) is { } isMarked
                ? isMarked && used.Contains(tensor.Name)
                : (tensor.Dims.Count > 0 && (recurrent.Contains(tensor.Name) || scales.Contains(tensor.Name)))
                    || (IsNamed(tensor) && (tensor.Dims is [] or [1] ? factors : weights).Contains(tensor.Name));
    }

    // The older exporter marks nothing, but stores under a module's names only its parameters and buffers.
    private bool IsNamed(TensorProto tensor) =>
        _marks is { IsOfPyTorch: true, HasKinds: false }
        && !ExportMarks.IsNumbered(tensor.Name)
        && !tensor.Name.StartsWith('/')
        && !ExportMarks.IsStatistic(tensor.Name);

    // A tensor that scales the raw samples is a buffer for their preparation.
    private bool IsInside(NodeProto node) =>
        IsProduct(node) || node.Input.Any(input => _fromSamples.Contains(input) && _fromWeights.Contains(input));

    // No gradient reaches statistics, limits, and the options of an operator.
    private static bool IsSetting(NodeProto node, int index) =>
        node.OpType == "BatchNormalization"
            ? index > 2
            : node.OpType is "Clip" or "Dropout" or "Pad" or "Resize" or "CastLike" && index > 0;

    // The values that depend on the given ones by a gradient.
    private HashSet<string> Following(IEnumerable<string> values)
    {
        var reached = values.ToHashSet(StringComparer.Ordinal);
        foreach (var node in _graph.Node.Where(node => PassesGradient(node) && node.Input.Any(reached.Contains)))
        {
            reached.UnionWith(node.Output.Where(static output => output.Length > 0));
        }

        return reached;
    }

    // The values that do not depend on the samples, and that lead to a chosen input of a node that does.
    private HashSet<string> SourcesOf(Func<NodeProto, int, bool> isChosen)
    {
        var sources = new HashSet<string>(StringComparer.Ordinal);
        foreach (var node in _graph.Node.Reverse().Where(PassesGradient))
        {
            var meetsSamples = node.Input.Any(_fromSamples.Contains);
            if (meetsSamples || node.Output.Any(sources.Contains))
            {
                sources.UnionWith(
                    node.Input.Where(
                        (input, index) =>
                            input.Length > 0
                            && !_fromSamples.Contains(input)
                            && (meetsSamples ? isChosen(node, index) : !IsSetting(node, index))
                    )
                );
            }
        }

        return sources;
    }

    private HashSet<string> Blocked()
    {
        var blocked = new HashSet<string>(StringComparer.Ordinal);
        foreach (
            var node in _graph.Node.Reverse().Where(node => PassesGradient(node) && (!HasRule(node) || node.Output.Any(blocked.Contains)))
        )
        {
            blocked.UnionWith(node.Input.Where(static input => input.Length > 0));
        }

        return blocked;
    }
}
