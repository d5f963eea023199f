using System.Runtime.InteropServices;
using FlameEdge.Models.Loops;
using static TorchSharp.torch;

namespace FlameEdge.Torch;

/// <summary>The weights of a TorchSharp module, for <see cref="OwnTrainer"/>: all tensors of its <c>state_dict</c>.</summary>
/// <remarks>It only copies values, so the module may have any precision and be on any device. Your program loads libtorch.</remarks>
public sealed class TorchWeights : IWeights
{
    private readonly Dictionary<string, Tensor> _tensors;

    /// <summary>Wraps a module. Move the module to its device and precision first, because that replaces its tensors.</summary>
    /// <remarks>A parameter counts as frozen if its <c>requires_grad</c> is false at this moment.</remarks>
    public TorchWeights(nn.Module module)
    {
        _tensors = module.state_dict();
        var frozen = module
            .named_parameters()
            .Where(static one => !one.parameter.requires_grad)
            .Select(static one => one.name)
            .ToHashSet(StringComparer.Ordinal);
        var buffers = module.named_buffers().Select(static buffer => buffer.name).ToHashSet(StringComparer.Ordinal);
        Tensors =
        [
            .. _tensors.Select(tensor => new WeightTensor(tensor.Key, [.. tensor.Value.shape.Select(static size => checked((int)size))])
            {
                IsInteger = !tensor.Value.is_floating_point(),
                IsFrozen = frozen.Contains(tensor.Key),
                IsBuffer = buffers.Contains(tensor.Key),
            }),
        ];
    }

    /// <inheritdoc/>
    public IReadOnlyList<WeightTensor> Tensors { get; }

    /// <inheritdoc/>
    public void Read(string name, Span<float> values) => CopyOut(name, MemoryMarshal.AsBytes(values), ScalarType.Float32);

    /// <inheritdoc/>
    public void Write(string name, ReadOnlySpan<float> values) => CopyIn(name, MemoryMarshal.AsBytes(values), ScalarType.Float32);

    /// <inheritdoc/>
    public void ReadIntegers(string name, Span<long> values) => CopyOut(name, MemoryMarshal.AsBytes(values), ScalarType.Int64);

    /// <inheritdoc/>
    public void WriteIntegers(string name, ReadOnlySpan<long> values) => CopyIn(name, MemoryMarshal.AsBytes(values), ScalarType.Int64);

    private void CopyOut(string name, Span<byte> bytes, ScalarType type)
    {
        using var noGradients = no_grad();
        using var copy = empty(_tensors[name].shape, type, CPU);
        copy.copy_(_tensors[name]);
        copy.bytes.CopyTo(bytes);
    }

    private void CopyIn(string name, ReadOnlySpan<byte> bytes, ScalarType type)
    {
        using var noGradients = no_grad();
        using var copy = empty(_tensors[name].shape, type, CPU);
        bytes.CopyTo(copy.bytes);
        _tensors[name].copy_(copy);
    }
}
