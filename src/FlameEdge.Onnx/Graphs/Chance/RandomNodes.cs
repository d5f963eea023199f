using FlameEdge.Onnx.Format;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Graphs.Chance;

/// <summary>Reduces the random operators to draws of float32 values, which a training step makes from its seed.</summary>
internal sealed class RandomNodes(GraphWriter writer)
{
    private readonly List<Draw> _draws = [];

    /// <summary>The draws that were written, in their order.</summary>
    public IReadOnlyList<Draw> Draws => _draws;

    /// <summary>True for a node that gives other values in each run. Dropout does not count, because it can be switched off.</summary>
    public static bool Is(NodeProto node) =>
        node.Domain is "" or "ai.onnx"
        && node.OpType is "RandomUniform" or "RandomUniformLike" or "RandomNormal" or "RandomNormalLike" or "Bernoulli" or "Multinomial";

    /// <summary>Writes a mask for a float32 value: 0 with the probability <paramref name="ratio"/>, else 1 / (1 - ratio).</summary>
    public Value Mask(Value like, float ratio) => Append(like, DrawKind.Mask, ratio, 1 / (1 - ratio));

    /// <summary>Writes the nodes that replace a random node. Returns their result, which has another type.</summary>
    public Value Replace(NodeProto node) =>
        node.OpType switch
        {
            "Bernoulli" => writer.Op("Less", Uniform(ShapeOf(node, writer)), writer.Existing(node.Input[0]).ToFloat()),
            "Multinomial" => Classes(writer.Existing(node.Input[0]).ToFloat(), node.Int("sample_size", 1)),
            "RandomNormal" or "RandomNormalLike" => Append(
                writer.Zeros(ShapeOf(node, writer)),
                DrawKind.Normal,
                node.Float("mean", 0),
                node.Float("scale", 1)
            ),
            _ => Uniform(ShapeOf(node, writer), node.Float("low", 0), node.Float("high", 1)),
        };

    /// <summary>The shape of the values that a random node draws. Not for Multinomial.</summary>
    public static Value ShapeOf(NodeProto node, GraphWriter writer) =>
        node.Input is [var like] ? writer.Existing(like).Shape() : writer.Integers(node.Ints("shape") ?? []);

    private Value Uniform(Value shape, float low = 0, float high = 1) => Append(writer.Zeros(shape), DrawKind.Uniform, low, high);

    // A draw's class is the number of summed probabilities that lie below it.
    private Value Classes(Value logits, long count)
    {
        var limits = writer.Op("CumSum", writer.Op("Softmax", logits), writer.Integer(1)).Slice(1, 0, -1).Unsqueeze(1);
        var drawn = Uniform(writer.Concat(0, logits.Size(0), writer.Integers(count, 1)));
        return writer
            .Op("Cast", [writer.Op("LessOrEqual", limits, drawn)], Attributes.Of("to", (long)DataType.Int64))
            .Sum([2], keep: false);
    }

    // The runtime's own operator stands for each draw while shapes are inferred and gradients are formed.
    private Value Append(Value like, DrawKind kind, float first, float second)
    {
        var values = writer.Op("RandomUniformLike", like);
        _draws.Add(new(values.Name, kind, first, second));
        return values;
    }
}

/// <summary>A value of the training form that each step draws anew.</summary>
/// <param name="Name">The value's name.</param>
/// <param name="Kind">Its distribution.</param>
/// <param name="First">The first number of the distribution.</param>
/// <param name="Second">The second number of the distribution.</param>
internal sealed record Draw(string Name, DrawKind Kind, float First, float Second);

/// <summary>The distributions of draws. Each has two numbers.</summary>
internal enum DrawKind
{
    /// <summary>The probability of 0, and the value otherwise.</summary>
    Mask,

    /// <summary>The lower and the upper limit.</summary>
    Uniform,

    /// <summary>The mean and the deviation.</summary>
    Normal,
}
