using System.Text;

namespace FlameEdge.Cli.Tests.BadInput;

/// <summary>ONNX files by hand, in protobuf's wire format: the tool's tests see models as bytes, as the tool does.</summary>
internal static class OnnxBytes
{
    /// <summary>
    /// A classifier of two features and two classes: Gemm, and behind it <paramref name="operators"/>, one after the other.
    /// </summary>
    public static byte[] Classifier(int features = 2, params string[] operators)
    {
        var graph = new List<byte>();
        graph.AddRange(Field(1, Node("Gemm", "gemm", ["x", "w"], "h0")));
        foreach (var (i, name) in operators.Index())
        {
            graph.AddRange(Field(1, Node(name, $"{name.ToLowerInvariant()}-{i}", [$"h{i}"], $"h{i + 1}")));
        }

        graph.AddRange(Text(2, "test"));
        graph.AddRange(
            Field(5, [.. Number(1, features), .. Number(1, 2), .. Number(2, 1), .. Text(8, "w"), .. Field(9, new byte[4 * 2 * features])])
        );
        graph.AddRange(Field(11, ValueInfo("x", features)));
        graph.AddRange(Field(12, ValueInfo($"h{operators.Length}", 2)));
        return [.. Number(1, 8), .. Field(7, [.. graph]), .. Field(8, Number(2, 17))];
    }

    /// <summary>One layer between two shapes. It starts as a copy if they are equal, and otherwise at zero.</summary>
    public static byte[] Linear(int[] input, int[] output, bool hasSigmoid = false)
    {
        var sizes = (int[])[input.Aggregate(static (a, b) => a * b), output.Aggregate(static (a, b) => a * b)];
        var isCopy = input.SequenceEqual(output);
        var weights = Enumerable
            .Range(0, sizes[0] * sizes[1])
            .SelectMany(at => BitConverter.GetBytes(isCopy && at % (sizes[0] + 1) == 0 ? 1f : 0));
        var shape = output.Prepend(0).SelectMany(static size => BitConverter.GetBytes((long)size)).ToArray();
        byte[] graph =
        [
            .. Field(1, Node("Flatten", "flatten", ["x"], "flat")),
            .. Field(1, Node("MatMul", "product", ["flat", "w"], "h0")),
            .. Field(1, Node("Reshape", "reshape", ["h0", "shape"], "h1")),
            .. Field(1, Node(hasSigmoid ? "Sigmoid" : "Identity", "last", ["h1"], "y")),
            .. Text(2, "test"),
            .. Field(5, [.. Number(1, sizes[0]), .. Number(1, sizes[1]), .. Number(2, 1), .. Text(8, "w"), .. Field(9, [.. weights])]),
            .. Field(5, [.. Number(1, output.Length + 1), .. Number(2, 7), .. Text(8, "shape"), .. Field(9, shape)]),
            .. Field(11, ValueInfo("x", input)),
            .. Field(12, ValueInfo("y", output)),
        ];
        return [.. Number(1, 8), .. Field(7, graph), .. Field(8, Number(2, 17))];
    }

    /// <summary>A network for grey pictures of 8 x 8. Its patches are the steps of brightness to the right and downwards.</summary>
    /// <param name="spareBytes">The length of a text that only makes the file larger.</param>
    public static byte[] Edges(int spareBytes = 0)
    {
        float[] filters = [1, -1, 0, 0, 1, 0, -1, 0];
        byte[] sizes = [.. Number(1, 2), .. Number(1, 1), .. Number(1, 2), .. Number(1, 2)];
        byte[] graph =
        [
            .. Field(1, Node("Conv", "steps", ["x", "w"], "h0")),
            .. Field(1, Node("Abs", "heights", ["h0"], "patches")),
            .. Field(1, Node("GlobalAveragePool", "means", ["patches"], "h1")),
            .. Field(1, [.. Node("Flatten", "flatten", ["h1"], "features"), .. Field(6, new byte[spareBytes])]),
            .. Text(2, "test"),
            .. Field(5, [.. sizes, .. Number(2, 1), .. Text(8, "w"), .. Field(9, [.. filters.SelectMany(BitConverter.GetBytes)])]),
            .. Field(11, ValueInfo("x", 1, 8, 8)),
            .. Field(12, ValueInfo("features", 2)),
            .. Field(12, ValueInfo("patches", 2, 7, 7)),
        ];
        return [.. Number(1, 8), .. Field(7, graph), .. Field(8, Number(2, 17))];
    }

    private static byte[] Node(string type, string name, string[] inputs, string output) =>
        [.. inputs.SelectMany(input => Text(1, input)), .. Text(2, output), .. Text(3, name), .. Text(4, type)];

    private static byte[] ValueInfo(string name, params int[] sizes)
    {
        byte[] shape = [.. Field(1, Text(2, "N")), .. sizes.SelectMany(static size => Field(1, Number(1, size)))];
        return [.. Text(1, name), .. Field(2, Field(1, [.. Number(1, 1), .. Field(2, shape)]))];
    }

    private static byte[] Text(int field, string text) => Field(field, Encoding.UTF8.GetBytes(text));

    private static byte[] Field(int field, byte[] content) => [.. Varint((field << 3) | 2), .. Varint(content.Length), .. content];

    private static byte[] Number(int field, int value) => [.. Varint(field << 3), .. Varint(value)];

    private static byte[] Varint(int value)
    {
        var bytes = new List<byte>();
        for (; value > 127; value >>= 7)
        {
            bytes.Add((byte)(value | 128));
        }

        return [.. bytes, (byte)value];
    }
}
