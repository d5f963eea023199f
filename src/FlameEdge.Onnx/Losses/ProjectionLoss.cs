using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Losses;

/// <summary>
/// The sum of output × weight over the given outputs. It starts the backward pass with an arbitrary gradient. The weights are graph inputs
/// with the shapes of the outputs.
/// </summary>
internal sealed class ProjectionLoss(IReadOnlyList<(string Output, string Weight)> terms) : ILoss
{
    public IReadOnlyList<string> Outputs => [.. terms.Select(term => term.Output)];

    public LossNodes Append(GraphWriter graph, ValueTypes types)
    {
        var seeds = terms
            .Select(term => (term.Output, graph.Input(term.Weight, DataType.Float, Dimensions(types.Of(term.Output)))))
            .ToList();
        var loss = seeds
            .Select(seed => graph.Op("ReduceSum", [graph.Existing(seed.Output) * seed.Item2], Attributes.Of("keepdims", 0)))
            .Aggregate((left, right) => left + right);
        return new LossNodes(loss, seeds);
    }

    private static IEnumerable<object> Dimensions(TensorInfo? type) =>
        type?.Dimensions.Select((size, axis) => size >= 0 ? (object)size : $"size{axis}") ?? [];
}
