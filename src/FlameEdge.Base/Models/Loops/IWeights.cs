namespace FlameEdge.Models.Loops;

/// <summary>Copies the tensors of your model out and in. <c>TorchWeights</c> does this for a module of TorchSharp.</summary>
/// <remarks>Values are row-major. Calls never overlap, but may come from different threads.</remarks>
public interface IWeights
{
    /// <summary>The model's tensors. They must stay the same while the model is used.</summary>
    IReadOnlyList<WeightTensor> Tensors { get; }

    /// <summary>Copies the values of a floating-point tensor out.</summary>
    void Read(string name, Span<float> values);

    /// <summary>Copies values into a floating-point tensor.</summary>
    void Write(string name, ReadOnlySpan<float> values);

    /// <summary>Copies the values of a tensor with <see cref="WeightTensor.IsInteger"/> out.</summary>
    void ReadIntegers(string name, Span<long> values) => throw new NotSupportedException($"{GetType().Name} has no integer tensors");

    /// <summary>Copies values into a tensor with <see cref="WeightTensor.IsInteger"/>.</summary>
    void WriteIntegers(string name, ReadOnlySpan<long> values) =>
        throw new NotSupportedException($"{GetType().Name} has no integer tensors");
}

/// <summary>A tensor of your model.</summary>
/// <param name="Name">Unique within the model.</param>
/// <param name="Shape">Dimensions; empty for a scalar.</param>
public sealed record WeightTensor(string Name, IReadOnlyList<int> Shape)
{
    /// <summary>True for whole numbers and truth values. They are loaded once, and never averaged.</summary>
    public bool IsInteger { get; init; }

    /// <summary>True for a parameter that does not learn. A job neither sends nor changes it, so all sites need the same values.</summary>
    /// <remarks>The file of the first weights stores this, and <see cref="IsBuffer"/>.</remarks>
    public bool IsFrozen { get; init; }

    /// <summary>True for a statistic without a gradient, such as a running mean. It is averaged, without the server's optimizer.</summary>
    public bool IsBuffer { get; init; }

    /// <summary>True for a plain array, which takes a tensor of any shape with the same number of values.</summary>
    internal bool IsFlat { get; init; }
}
