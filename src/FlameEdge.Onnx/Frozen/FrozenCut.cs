using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Graphs.Chance;
using Microsoft.ML.OnnxRuntime.Tensors;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Frozen;

/// <summary>Cuts a model where its frozen layers end.</summary>
internal static class FrozenCut
{
    // An output that is wider than this and than the sample is a map of the first layers, which saves little time for its memory.
    private const int WideOutput = 4096;

    /// <summary>Returns the frozen layers, and the rest that reads their one output. Null if the model has no such place.</summary>
    public static (ModelProto Front, ClassifierModel Head)? Of(ClassifierModel model)
    {
        var widest = Math.Max(WideOutput, WidthOf(model.SampleShape));
        foreach (var cut in Narrows(model).Reverse())
        {
            if (
                model.Graph.Types.Of(cut) is { Type: TensorElementType.Float, Dimensions: [< 0, _, ..] sizes }
                && sizes.Skip(1).ToArray() is var shape
                && shape.Min() > 0
                && WidthOf(shape) <= widest
            )
            {
                var value = GraphWriter.ValueInfo(cut, DataType.Float, ["N", .. shape.Cast<object>()]);
                var head = Between(model.Graph.Model, value, model.Graph.Graph.Output, model);
                var front = Between(model.Graph.Model, model.Graph.Graph.Input[0], [value], learning: null);
                return (front, model with { Graph = new(head, model.Graph.Name), Input = cut, SampleShape = shape, Codes = null });
            }
        }

        return null;
    }

    /// <summary>The number of values in a row of this shape.</summary>
    public static long WidthOf(IEnumerable<int> shape) => shape.Aggregate(1L, static (product, size) => product * size);

    // The values behind a frozen layer that carry all that later nodes get from the samples.
    private static IEnumerable<string> Narrows(ClassifierModel model)
    {
        var graph = model.Graph.Graph;
        var readers = graph
            .Node.SelectMany(static node => node.Input)
            .Concat(graph.Output.Select(static output => output.Name))
            .CountBy(static name => name, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        var changing = model.Trainables.ToHashSet(StringComparer.Ordinal);
        HashSet<string> carried = new([model.Input], StringComparer.Ordinal);
        var hasLayer = false;
        foreach (var node in graph.Node)
        {
            var changes = node.Input.Any(changing.Contains) || DependsOnStep(node, model.Graph);
            var outputs = node.Output.Where(name => name.Length > 0 && readers.ContainsKey(name));
            if (!node.Input.Any(carried.Contains))
            {
                changing.UnionWith(changes ? outputs : []);
                continue;
            }

            if (changes)
            {
                yield break;
            }

            carried.ExceptWith(node.Input.Where(name => --readers[name] == 0).ToList());
            carried.UnionWith(outputs);
            hasLayer |= node.OpType is "Conv" or "ConvTranspose" or "Gemm" or "MatMul" or "Einsum" or "LSTM" or "GRU" or "RNN";
            if (hasLayer && carried.Count == 1)
            {
                yield return carried.Single();
            }
        }
    }

    private static bool DependsOnStep(NodeProto node, ForwardGraph graph) => RandomNodes.Is(node) || TrainingModes.IsOn(node, graph);

    // The part that learns keeps all parameters, statistics and draws, also unread ones. So it has the layout and the seed of the whole.
    private static ModelProto Between(ModelProto whole, ValueInfoProto input, IList<ValueInfoProto> outputs, ClassifierModel? learning)
    {
        var part = whole.Clone();
        var needed = outputs.Select(static output => output.Name).Concat(learning?.Trainables ?? []).ToHashSet(StringComparer.Ordinal);
        Stack<NodeProto> nodes = new();
        foreach (var node in part.Graph.Node.Reverse())
        {
            if (node.Output.Any(needed.Contains) || (learning is not null && DependsOnStep(node, learning.Graph)))
            {
                nodes.Push(node);
                needed.UnionWith(node.Input.Where(name => name.Length > 0 && name != input.Name));
            }
        }

        part.Graph = new()
        {
            Name = whole.Graph.Name,
            Input = { input.Clone() },
            Output = { outputs.Select(static output => output.Clone()) },
            Node = { nodes },
            Initializer = { part.Graph.Initializer.Where(tensor => needed.Contains(tensor.Name)) },
        };
        return part;
    }
}
