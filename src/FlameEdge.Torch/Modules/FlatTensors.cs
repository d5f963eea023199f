using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>Holds a module's values and gradients in two contiguous buffers. The module's own tensors are views of them.</summary>
/// <remarks>
/// Trainable tensors come first, then running statistics. Write values only between a backward pass and the next forward pass, because
/// autograd does not notice the change.
/// </remarks>
internal sealed class FlatTensors : IDisposable
{
    private readonly Tensor _values;
    private readonly Tensor _gradients;

    private FlatTensors(IReadOnlyList<(string Name, Tensor Tensor, ParameterKind Kind)> tensors)
    {
        Layout = ParameterLayout
            .Of(
                tensors.Select(tensor =>
                    (tensor.Name, (IReadOnlyList<int>)[.. tensor.Tensor.shape.Select(size => checked((int)size))], tensor.Kind)
                )
            )
            .WithVariances(static name => name.EndsWith("running_var", StringComparison.Ordinal));
        using var _ = no_grad();
        using var scope = NewDisposeScope();
        (_values, _gradients) = scope.Detach(zeros(Layout.Length), zeros(Layout.Length));
        foreach (var (entry, tensor) in Layout.Entries.Zip(tensors, (entry, tensor) => (entry, tensor.Tensor)))
        {
            var values = PartOf(_values, entry, tensor.shape);
            values.copy_(tensor);
            tensor.set_(values);
            if (entry.Kind == ParameterKind.Trainable)
            {
                tensor.grad = PartOf(_gradients, entry, tensor.shape);
            }
        }

        var learned = Layout.Entries.Where(entry => entry.Kind == ParameterKind.Trainable).Sum(entry => entry.Length);
        (Parameters, Gradients) = scope.Detach(_values.narrow(0, 0, learned), _gradients.narrow(0, 0, learned));
    }

    /// <summary>Names, shapes and offsets.</summary>
    public ParameterLayout Layout { get; }

    /// <summary>All values, in layout order.</summary>
    public Span<float> Values => MemoryMarshal.Cast<byte, float>(_values.bytes);

    /// <summary>All gradients, in layout order; zero at running statistics.</summary>
    public ReadOnlySpan<float> GradientValues => MemoryMarshal.Cast<byte, float>(_gradients.bytes);

    /// <summary>The trainable values, [count].</summary>
    public Tensor Parameters { get; }

    /// <summary>The gradients of the trainable values, [count]. Backward passes add to them.</summary>
    public Tensor Gradients { get; }

    /// <summary>
    /// Takes over the tensors of <paramref name="module"/> in registration order. Tensors that <paramref name="spec"/> freezes are left out
    /// and do not change.
    /// </summary>
    /// <exception cref="ModelMismatchException">A tensor is not float32, or nothing is left to learn.</exception>
    public static FlatTensors Of(nn.Module<Tensor, Tensor> module, ModelSpec spec)
    {
        var learned = module
            .named_parameters()
            .DistinctBy(pair => pair.parameter.Handle)
            .Where(pair => pair.parameter.requires_grad)
            .ToList();
        var frozen = FrozenTensors.Of(spec, [.. learned.Select(pair => pair.name)]);
        foreach (var (_, parameter) in learned.Where(pair => frozen.Contains(pair.name)))
        {
            parameter.requires_grad_(false);
        }

        // Batch counters are integers that only this module needs, so they are left out.
        return new FlatTensors([
            .. learned
                .Where(pair => !frozen.Contains(pair.name))
                .Select(pair => (pair.name, Checked(pair.name, pair.parameter), ParameterKind.Trainable)),
            .. module
                .named_buffers(recurse: true, include_nonpersistent: false)
                .Where(pair => pair.buffer.is_floating_point())
                .Select(pair => (pair.name, Checked(pair.name, pair.buffer), ParameterKind.Buffer)),
        ]);
    }

    public void Dispose()
    {
        Parameters.Dispose();
        Gradients.Dispose();
        _values.Dispose();
        _gradients.Dispose();
    }

    private static Tensor PartOf(Tensor flat, ParameterEntry entry, long[] shape) => flat.narrow(0, entry.Offset, entry.Length).view(shape);

    private static Tensor Checked(string name, Tensor tensor) =>
        tensor.dtype == ScalarType.Float32 && tensor.device_type == TorchSharp.DeviceType.CPU
            ? tensor
            : throw new ModelMismatchException(
                $"the module's tensor '{name}' is {tensor.dtype} on {tensor.device_type}; only float32 on the CPU is trained"
            );
}
