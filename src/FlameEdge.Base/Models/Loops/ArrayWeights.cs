namespace FlameEdge.Models.Loops;

/// <summary>Weights in named arrays. An array takes a tensor of any shape that has its length.</summary>
/// <param name="arrays">The arrays, which are changed in place.</param>
internal sealed class ArrayWeights(IReadOnlyDictionary<string, float[]> arrays) : IWeights
{
    public IReadOnlyList<WeightTensor> Tensors { get; } =
    [.. arrays.Select(static array => new WeightTensor(array.Key, [array.Value.Length]) { IsFlat = true })];

    public void Read(string name, Span<float> values) => arrays[name].CopyTo(values);

    public void Write(string name, ReadOnlySpan<float> values) => values.CopyTo(arrays[name]);
}
