using FlameEdge.Onnx.Format;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Graphs.Chance;

/// <summary>Replaces random masks with their means, as a network does in evaluation mode.</summary>
/// <remarks>
/// A mask is a Bernoulli node, a comparison with a uniform draw, or the floor of a probability plus such a draw. Other random values stay.
/// </remarks>
internal sealed class MaskMeans
{
    private readonly GraphWriter _writer;
    private readonly ValueTypes _types;
    private readonly Dictionary<string, NodeProto> _makers;
    private readonly HashSet<string> _bypassed = new(StringComparer.Ordinal);

    private MaskMeans(GraphProto graph, ValueTypes types)
    {
        _writer = new GraphWriter(graph);
        _types = types;
        _makers = graph.Node.Where(static node => node.Output is [{ Length: > 0 }]).ToDictionary(static node => node.Output[0]);
    }

    /// <summary>Replaces the masks of <paramref name="graph"/>, whose values have these types.</summary>
    public static void Apply(GraphProto graph, ValueTypes types)
    {
        var means = new MaskMeans(graph, types);
        var nodes = graph.Node.ToList();
        graph.Node.Clear();
        foreach (var node in nodes)
        {
            graph.Node.Add(means.Replaced(node));
        }

        means.DropUnread(graph);
    }

    private NodeProto Replaced(NodeProto node)
    {
        var type = _types.ElementsOf(node.Output[0]);
        return type is TensorElementType.Float or TensorElementType.Double or TensorElementType.Float16 && MeanOf(node) is { } mean
            ? Rewriting.Cast(mean, type, node.Output[0])
            : node;
    }

    private Value? MeanOf(NodeProto node) =>
        node switch
        {
            { OpType: "Bernoulli", Input: [var chance] } => Float(chance),
            { OpType: "Cast" or "CastLike", Input: [var mask, ..] } => ChanceOf(mask),
            { OpType: "Where", Input: [var mask, var kept, var dropped] } when ChanceOf(mask) is { } chance => (chance * Float(kept))
                + ((1 - chance) * Float(dropped)),
            { OpType: "Floor", Input: [var sum] } when _makers.GetValueOrDefault(sum) is { OpType: "Add", Input: [var a, var b] } => Floor(
                sum,
                a,
                b
            ) ?? Floor(sum, b, a),
            _ => null,
        };

    // The probability that a truth value is true; null if it is no mask.
    private Value? ChanceOf(string mask)
    {
        var chance = _makers.GetValueOrDefault(mask) switch
        {
            { OpType: "Less" or "LessOrEqual", Input: [var a, var b] } => Below(a, b) ?? (1 - Below(b, a)),
            { OpType: "Greater" or "GreaterOrEqual", Input: [var a, var b] } => Below(b, a) ?? (1 - Below(a, b)),
            { OpType: "Bernoulli", Input: [var stated] } => Float(stated),
            { OpType: "Not", Input: [var other] } => 1 - ChanceOf(other),
            { OpType: "Cast", Input: [var other] } => ChanceOf(other),
            _ => null,
        };
        _bypassed.UnionWith(chance is null ? [] : [mask]);
        return chance;
    }

    private Value? Below(string drawn, string limit)
    {
        if (UniformOf(drawn) is not { } node)
        {
            return null;
        }

        var low = node.Float("low", 0);
        var share = (Spread(limit, node) - low) / _writer.Scalar(node.Float("high", 1) - low);
        return _writer.Op("Clip", share, _writer.Scalar(0), _writer.Scalar(1));
    }

    // For u between 0 and 1, the mean of floor(p + u) is p.
    private Value? Floor(string sum, string drawn, string chance)
    {
        if (UniformOf(drawn) is not { } node || node.Float("low", 0) != 0 || node.Float("high", 1) != 1)
        {
            return null;
        }

        _bypassed.Add(sum);
        return Spread(chance, node);
    }

    private NodeProto? UniformOf(string value) =>
        _makers.GetValueOrDefault(value) is { OpType: "RandomUniform" or "RandomUniformLike" } node ? node : null;

    private Value Spread(string value, NodeProto random)
    {
        _bypassed.Add(random.Output[0]);
        return Float(value) + _writer.Zeros(RandomNodes.ShapeOf(random, _writer));
    }

    private Value Float(string value) => _writer.Existing(value).ToFloat();

    private void DropUnread(GraphProto graph)
    {
        var read = graph.Output.Select(static output => output.Name).ToHashSet(StringComparer.Ordinal);
        List<NodeProto> kept = [];
        foreach (var node in graph.Node.Reverse().Where(node => !_bypassed.Contains(node.Output[0]) || read.Contains(node.Output[0])))
        {
            kept.Add(node);
            read.UnionWith(node.Input);
        }

        kept.Reverse();
        graph.Node.Clear();
        graph.Node.AddRange(kept);
    }
}
