using System.Globalization;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>Hides the outputs that a network has beyond the job's classes. A last node takes the first outputs.</summary>
internal static class SpareOutputs
{
    // The name of that node. The number of all outputs follows.
    private const string Mark = "flameedge.classes_of_";

    /// <summary>True for the node that <see cref="Hide"/> adds.</summary>
    public static bool IsCut(NodeProto node) => WidthOf(node) is not null;

    /// <summary>Cuts the logits [N, <paramref name="width"/>] to the classes. The output keeps its name.</summary>
    public static void Hide(GraphProto graph, string logits, int width, int classCount)
    {
        var writer = new GraphWriter(graph);
        var all = writer.Fresh($"{logits}_all");
        Rename(graph, logits, all);
        writer.Existing(all).Slice(axis: 1, start: 0, end: classCount);
        graph.Node[^1].Name = string.Create(CultureInfo.InvariantCulture, $"{Mark}{width}");
        graph.Node[^1].Output[0] = logits;
        SetWidth(graph, logits, classCount);
    }

    /// <summary>Takes back <see cref="Hide"/>. Any other graph stays as it is.</summary>
    public static void Show(GraphProto graph)
    {
        if (graph.Node.LastOrDefault(IsCut) is not { Input: [var all, ..], Output: [var logits] } cut || WidthOf(cut) is not { } width)
        {
            return;
        }

        graph.Node.Remove(cut);
        var unread = cut.Input.Skip(1).Except(graph.Node.SelectMany(static node => node.Input)).ToList();
        foreach (var tensor in graph.Initializer.Where(tensor => unread.Contains(tensor.Name)).ToList())
        {
            graph.Initializer.Remove(tensor);
        }

        Rename(graph, all, logits);
        SetWidth(graph, logits, width);
    }

    private static int? WidthOf(NodeProto node) =>
        node.OpType == "Slice"
        && node.Name.StartsWith(Mark, StringComparison.Ordinal)
        && int.TryParse(node.Name.AsSpan(Mark.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var width)
            ? width
            : null;

    private static void Rename(GraphProto graph, string from, string to)
    {
        foreach (var names in graph.Node.SelectMany(static node => new[] { node.Input, node.Output }))
        {
            for (var at = 0; at < names.Count; at++)
            {
                names[at] = names[at] == from ? to : names[at];
            }
        }
    }

    private static void SetWidth(GraphProto graph, string logits, int width)
    {
        if (graph.Output.FirstOrDefault(output => output.Name == logits)?.Type?.TensorType?.Shape?.Dim is [_, var outputs])
        {
            outputs.DimValue = width;
        }
    }
}
