using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Gradients;

/// <summary>The context of a gradient rule: one node, the gradient of its output, and methods that add gradients to its inputs.</summary>
internal sealed class NodeGradient(NodeProto node, Differentiation differentiation)
{
    /// <summary>The node of the forward graph.</summary>
    public NodeProto Node => node;

    /// <summary>The writer for the backward nodes.</summary>
    public GraphWriter Graph => differentiation.Writer;

    /// <summary>The gradient of the first output.</summary>
    public Value Gradient => GradientOf(0) ?? throw Refusal("only its first output passes a gradient");

    /// <summary>The gradient of output <paramref name="index"/>; null if the loss does not depend on it.</summary>
    public Value? GradientOf(int index) => differentiation.GradientOf(node.Output[index]);

    /// <summary>Input <paramref name="index"/>.</summary>
    public Value Input(int index) => Graph.Existing(node.Input[index]);

    /// <summary>Output <paramref name="index"/>.</summary>
    public Value Output(int index = 0) => Graph.Existing(node.Output[index]);

    /// <summary>True if the node has input <paramref name="index"/>. Optional inputs may be left out.</summary>
    public bool Has(int index) => index < node.Input.Count && node.Input[index].Length > 0;

    /// <summary>True if the gradient of input <paramref name="index"/> leads to something trainable.</summary>
    public bool Wants(int index) => Has(index) && differentiation.IsActive(node.Input[index]);

    /// <summary>The shape of a value; null if it is unknown.</summary>
    public TensorInfo? TypeOf(Value value) => differentiation.Types.Of(value.Name);

    /// <summary>The type of a value's elements.</summary>
    public TensorElementType ElementsOf(Value value) => differentiation.Types.ElementsOf(value.Name);

    /// <summary>The sizes of a value. The node is refused if a size that the rule needs is unknown.</summary>
    /// <param name="from">The first axis that must be known.</param>
    public IReadOnlyList<int> SizesOf(Value value, int from = 0)
    {
        var type = TypeOf(value);
        return type is not null && type.Dimensions.Skip(from).All(size => size >= 0)
            ? type.Dimensions
            : throw Refusal($"the sizes of '{value.Name}' must be known before it runs");
    }

    /// <summary>The int64 list at input <paramref name="index"/>; null if it is not a constant.</summary>
    public long[]? ConstantAt(int index) => Has(index) ? differentiation.Types.ConstantOf(node.Input[index]) : null;

    /// <summary>The floating-point numbers at input <paramref name="index"/>; null if they are not a constant.</summary>
    public float[]? FloatsAt(int index) => Has(index) ? differentiation.Types.FloatsOf(node.Input[index]) : null;

    /// <summary>Adds <paramref name="gradient"/> to the gradient of input <paramref name="index"/>; its shape is the input's.</summary>
    public void Give(int index, Value gradient) => differentiation.Give(node.Input[index], gradient);

    /// <summary>Adds <paramref name="gradient"/> to a part of the gradient of the first input.</summary>
    public void Give(AxisPart part, Value gradient) => differentiation.Give(node.Input[0], gradient, part);

    /// <summary>
    /// Adds a gradient of the output's shape to an input that was broadcast. The gradient is summed over the repeated axes.
    /// </summary>
    public void GiveBroadcast(int index, Value gradient)
    {
        var own = TypeOf(Input(index));
        var whole = TypeOf(Output());
        Give(
            index,
            own?.Dimensions.Count > whole?.Dimensions.Count
                ? throw Refusal($"its input {index} has more axes than its output")
                : Unbroadcast(index, gradient, whole)
        );
    }

    /// <summary>Sums a gradient down to an input's shape. Each size of <paramref name="whole"/> is the output's or that input's.</summary>
    public Value Unbroadcast(int index, Value gradient, TensorInfo? whole)
    {
        var isOpenSizeEqual = differentiation.Types.OpenSizes.AreEqual(node.Input[index], node.Output[0]);
        return Broadcasting.Undo(gradient, whole, Input(index), TypeOf(Input(index)), isOpenSizeEqual);
    }

    /// <summary>Reshapes a gradient to the input's shape, and adds it to the input's gradient.</summary>
    public void GiveReshaped(int index, Value gradient) => Give(index, gradient.Reshape(ShapeOf(Input(index))));

    /// <summary>The shape of <paramref name="value"/>: a constant if it is known, or else computed at run time.</summary>
    public Value ShapeOf(Value value) =>
        TypeOf(value) is { IsStatic: true } type ? Graph.Integers([.. type.Dimensions.Select(size => (long)size)]) : value.Shape();

    /// <summary>Creates the exception that explains why this node cannot be differentiated.</summary>
    public UnsupportedNodeException Refusal(string reason) => new($"{node.OpType} '{node.Name}': {reason}");
}
