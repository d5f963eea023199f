using FlameEdge.Models.Description;

namespace FlameEdge.Onnx.Inspection;

/// <summary>Describes the content of an ONNX file and which parts of it can be trained.</summary>
internal sealed record ModelReport
{
    /// <summary>The file's name.</summary>
    public required string Name { get; init; }

    /// <summary>The program that wrote the file, according to the file. May be empty.</summary>
    public required string Producer { get; init; }

    /// <summary>The version of the file's operator set.</summary>
    public required long Opset { get; init; }

    /// <summary>The inputs of the model.</summary>
    public required IReadOnlyList<ValueReport> Inputs { get; init; }

    /// <summary>The windows that a job's model has learned from; null for other models.</summary>
    public DescribedWindow? Window { get; init; }

    /// <summary>The outputs of the model.</summary>
    public required IReadOnlyList<ValueReport> Outputs { get; init; }

    /// <summary>The nodes of the model, in the order in which they run.</summary>
    public required IReadOnlyList<NodeReport> Nodes { get; init; }

    /// <summary>The number of values that training learns.</summary>
    public required long Trainable { get; init; }

    /// <summary>The number of values in running statistics, which training updates without a gradient.</summary>
    public required long Buffers { get; init; }

    /// <summary>The number of float values that training does not change.</summary>
    public required long Constant { get; init; }

    /// <summary>The reason why the model cannot be trained, with every node that prevents it. Null if it can be trained.</summary>
    public string? Obstacle { get; init; }

    /// <summary>How the file learns differently from the network that was exported, and what to do. Null if there is no sign of it.</summary>
    public string? Notice { get; init; }
}

/// <summary>An input or output of a model.</summary>
/// <param name="Name">The name of the input or output.</param>
/// <param name="Type">The element type, such as <c>float</c> or <c>int64</c>.</param>
/// <param name="Shape">The sizes. An open size is a name or <c>?</c>.</param>
internal sealed record ValueReport(string Name, string Type, IReadOnlyList<string> Shape);

/// <summary>A node of a model's graph.</summary>
/// <param name="Name">The name of the node, or of its first output if the node has no name.</param>
/// <param name="Operator">The ONNX operator.</param>
/// <param name="Shape">The sizes of the first output, with a name or <c>?</c> for an open size. Null if the shape is unknown.</param>
/// <param name="Tensors">The stored tensors that this node is the first to use.</param>
/// <param name="Gradient">Whether a gradient can pass through the node.</param>
internal sealed record NodeReport(
    string Name,
    string Operator,
    IReadOnlyList<string>? Shape,
    IReadOnlyList<TensorReport> Tensors,
    GradientSupport Gradient
);

/// <summary>A tensor that is stored in a model.</summary>
/// <param name="Name">The name of the tensor.</param>
/// <param name="Shape">The sizes of its axes.</param>
/// <param name="Use">What training does with the tensor.</param>
internal sealed record TensorReport(string Name, IReadOnlyList<long> Shape, TensorUse Use);

/// <summary>What training does with a stored tensor.</summary>
internal enum TensorUse
{
    /// <summary>Training does not change the tensor.</summary>
    Constant,

    /// <summary>Training learns the tensor.</summary>
    Trained,

    /// <summary>The tensor holds running statistics, which the forward pass updates.</summary>
    Buffer,
}

/// <summary>Whether a gradient can pass through a node of a model.</summary>
internal enum GradientSupport
{
    /// <summary>No gradient is needed, because the node is not between a trainable tensor and the outputs.</summary>
    NotNeeded,

    /// <summary>The operator has a gradient rule.</summary>
    Yes,

    /// <summary>The gradient ends here, because the operator has no slope or produces integers.</summary>
    Stops,

    /// <summary>The operator has no gradient rule, so the model cannot be trained as it is.</summary>
    Missing,
}
