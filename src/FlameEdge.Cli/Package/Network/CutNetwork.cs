#nullable enable
// MSBuild compiles this file alone, against .NET Standard 2.0. The numbers of the fields are those of FlameEdge.Onnx/Format/format.proto.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text;
using Microsoft.Build.Framework;
using Field = (int Number, ulong Value, System.ArraySegment<byte> Content, System.ArraySegment<byte> Whole);

namespace FlameEdge.Cli.Package.Network;

/// <summary>
/// Cuts Microsoft's ResNet-18 after its third stage. The result takes <c>pixels</c> [N, 3, 224, 224], as RGB from 0 to 1.
/// It gives <c>features</c> [N, 896] and <c>patches</c> [N, 384, 14, 14]. The build has checked the source's hash.
/// </summary>
public sealed class CutNetwork : Microsoft.Build.Utilities.Task
{
    private const string SourceInput = "Input247";
    private const int FloatType = 1;
    private static readonly string[] s_stages = ["ReLU283_Output_0", "ReLU315_Output_0", "ReLU347_Output_0"];

    // The source takes blue, green and red from 0 to 255, less these means.
    private static readonly float[] s_means = [103.06f, 115.90f, 123.15f];

    private readonly List<byte[]> _graph = [];

    [Required]
    public string Source { get; set; } = "";

    [Required]
    public string Target { get; set; } = "";

    public override bool Execute()
    {
        AddInput();
        AddStages(Fields(Fields(new(File.ReadAllBytes(Source))).Single(field => field.Number == 7).Content));
        AddOutputs();
        var model = Join(Number(1, 8), Text(2, "FlameEdge"), Block(7, [Text(2, "resnet18"), .. _graph]), Block(8, Number(2, 17)));

        // An interrupted build must not leave a part of the file, which would count as up to date.
        var part = $"{Target}.{Guid.NewGuid():N}";
        Directory.CreateDirectory(Path.GetDirectoryName(Target));
        File.WriteAllBytes(part, model);
        File.Delete(Target);
        File.Move(part, Target);
        return true;
    }

    private void AddInput()
    {
        AddValue(11, "pixels", 3, 224, 224);
        AddTensor("bgr.weight", [3, 3, 1, 1], [0, 0, 255, 0, 255, 0, 255, 0, 0]);
        AddTensor("bgr.bias", [3], [.. s_means.Select(mean => -mean)]);
        AddNode("Conv", ["pixels", "bgr.weight", "bgr.bias"], SourceInput);
    }

    // A normalization follows each convolution at once, and the two become one node.
    private void AddStages(List<Field> graph)
    {
        var tensors = Children(graph, 5).ToDictionary(tensor => Texts(tensor, 8)[0]);
        var nodes = Children(graph, 1);
        var last = nodes.FindIndex(node => Texts(node, 2)[0] == s_stages[2]);
        for (var at = 0; at <= last; at++)
        {
            var node = nodes[at];
            var attributes = node.Where(field => field.Number == 5 && Texts(Fields(field.Content), 1)[0] != "auto_pad");
            var inputs = Texts(node, 1);
            var kind = Texts(node, 4)[0];
            if (kind == "Conv")
            {
                inputs = [inputs[0], .. AddNormalized(tensors[inputs[1]], nodes[++at], tensors)];
            }

            AddNode(kind, inputs, Texts(nodes[at], 2)[0], [.. attributes.Select(field => field.Whole.ToArray())]);
        }
    }

    // Returns the names of the weight and the bias.
    private string[] AddNormalized(List<Field> kernel, List<Field> normalization, Dictionary<string, List<Field>> tensors)
    {
        var stored = Texts(normalization, 1).Skip(1).Select(name => Floats(tensors[name], 4)).ToArray();
        var (scale, shift, mean, variance) = (stored[0], stored[1], stored[2], stored[3]);
        var epsilon = Floats(Children(normalization, 5).Single(attribute => Texts(attribute, 1)[0] == "epsilon"), 2)[0];
        var gains = scale.Select((value, channel) => value / Math.Sqrt((double)variance[channel] + epsilon)).ToArray();
        var weights = Floats(kernel, 4);
        var name = Texts(kernel, 8)[0];
        AddTensor(
            $"{name}.weight",
            [.. kernel.Where(field => field.Number == 1).Select(field => (int)field.Value)],
            [.. weights.Select((weight, at) => (float)(weight * gains[at / (weights.Length / gains.Length)]))]
        );
        AddTensor($"{name}.bias", [gains.Length], [.. gains.Select((gain, channel) => (float)(shift[channel] - (mean[channel] * gain)))]);
        return [$"{name}.weight", $"{name}.bias"];
    }

    private void AddOutputs()
    {
        string[] means = [.. s_stages.Select(stage => AddNode("GlobalAveragePool", [stage], $"{stage}.mean"))];
        string[] peaks = [.. s_stages.Select(stage => AddNode("GlobalMaxPool", [stage], $"{stage}.peak"))];
        var channels = Block(5, Text(1, "axis"), Number(3, 1), Number(20, 2));
        AddNode("Concat", [.. means, .. peaks], "pooled", channels);
        AddValue(12, AddNode("Flatten", ["pooled"], "features"), 896);

        AddNode("AveragePool", [s_stages[1]], "coarse", Integers("kernel_shape", 2, 2), Integers("strides", 2, 2));
        AddNode("Concat", ["coarse", s_stages[2]], "places", channels);
        AddNode("AveragePool", ["places"], "patches", Integers("kernel_shape", 3, 3), Integers("pads", 1, 1, 1, 1));
        AddValue(12, "patches", 384, 14, 14);
    }

    private string AddNode(string kind, string[] inputs, string output, params byte[][] attributes)
    {
        _graph.Add(Block(1, [.. inputs.Select(input => Text(1, input)), Text(2, output), Text(4, kind), .. attributes]));
        return output;
    }

    private void AddTensor(string name, int[] sizes, float[] values)
    {
        var raw = new byte[values.Length * sizeof(float)];
        Buffer.BlockCopy(values, 0, raw, 0, raw.Length);
        _graph.Add(Block(5, [.. sizes.Select(size => Number(1, size)), Number(2, FloatType), Text(8, name), Block(9, raw)]));
    }

    // The field 11 is an input of the graph, and 12 an output.
    private void AddValue(int field, string name, params int[] sizes)
    {
        var shape = Block(2, [Block(1, Text(2, "N")), .. sizes.Select(size => Block(1, Number(1, size)))]);
        _graph.Add(Block(field, Text(1, name), Block(2, Block(1, Number(1, FloatType), shape))));
    }

    private static byte[] Integers(string name, params int[] values) =>
        Block(5, [Text(1, name), .. values.Select(value => Number(8, value)), Number(20, 7)]);

    private static byte[] Number(int field, int value) => Join(Varint(field << 3), Varint(value));

    private static byte[] Text(int field, string text) => Block(field, Encoding.UTF8.GetBytes(text));

    private static byte[] Block(int field, params byte[][] parts) =>
        Join([Varint((field << 3) | 2), Varint(parts.Sum(part => part.Length)), .. parts]);

    private static byte[] Varint(int value) => value < 128 ? [(byte)value] : [(byte)(value | 128), .. Varint(value >> 7)];

    private static byte[] Join(params byte[][] parts)
    {
        using var all = new MemoryStream();
        Array.ForEach(parts, part => all.Write(part, 0, part.Length));
        return all.ToArray();
    }

    private static List<List<Field>> Children(List<Field> message, int number) =>
        [.. message.Where(field => field.Number == number).Select(field => Fields(field.Content))];

    private static string[] Texts(List<Field> message, int number) =>
        [.. message.Where(field => field.Number == number).Select(field => Encoding.UTF8.GetString(field.Content.ToArray()))];

    private static float[] Floats(List<Field> message, int number)
    {
        var content = message.Single(field => field.Number == number).Content;
        var values = new float[content.Count / sizeof(float)];
        Buffer.BlockCopy(content.Array, content.Offset, values, 0, content.Count);
        return values;
    }

    private static List<Field> Fields(ArraySegment<byte> message)
    {
        List<Field> fields = [];
        var bytes = message.Array;
        for (var at = message.Offset; at < message.Offset + message.Count; )
        {
            var start = at;
            var tag = (int)ReadVarint(bytes, ref at);
            var value = (tag & 7) is 0 or 2 ? ReadVarint(bytes, ref at) : 0;
            var length = (tag & 7) switch
            {
                0 => 0,
                1 => sizeof(double),
                2 => (int)value,
                _ => sizeof(float),
            };
            fields.Add((tag >> 3, value, new(bytes, at, length), new(bytes, start, at + length - start)));
            at += length;
        }

        return fields;
    }

    private static ulong ReadVarint(byte[] bytes, ref int at)
    {
        var first = bytes[at++];
        return first < 128 ? first : (first & 127UL) | (ReadVarint(bytes, ref at) << 7);
    }
}
