using System.Numerics.Tensors;
using FlameEdge.Onnx.Optimizers;
using FlameEdge.Parameters;

namespace FlameEdge.Onnx.Training;

/// <summary>
/// A trainer's parameters, buffers and optimizer state, in memory that sessions read and write in place. Not thread-safe.
/// </summary>
/// <remarks>
/// There are two sets of parameters. Each step reads one and writes the other, so no value is copied. With one set, the runtime could write
/// the next weights before the backward pass has read the current ones. Only a tensor's own step reads its optimizer state, so that has one
/// set. Each set is allocated when it is first used.
/// </remarks>
internal sealed class StateBuffers(ParameterLayout layout, StepRule rule) : IDisposable
{
    private readonly TensorSet?[] _sides = [null, null];
    private TensorSet[]? _slots;

    /// <summary>Names, shapes and offsets within <see cref="Parameters"/>.</summary>
    public ParameterLayout Layout => layout;

    /// <summary>The index of the set that holds the current state.</summary>
    public int Current { get; private set; }

    /// <summary>The number of steps since the optimizer was last reset.</summary>
    public long StepCount { get; private set; }

    /// <summary>The share of the learning rate that steps use.</summary>
    public double RateFactor { get; set; } = 1;

    /// <summary>The current parameters and buffers, in the order of the layout. Valid until the next step.</summary>
    public Span<float> Parameters => Side(Current).Values;

    /// <summary>The parameters that the proximal term pulls towards; null if the rule has no such term.</summary>
    public TensorSet? Anchor { get; } = rule.Proximal > 0 ? new TensorSet(layout) : null;

    /// <summary>The vector that is added to every gradient, multiplied by the optimizer's gradient scale. Null until it is set.</summary>
    public TensorSet? Correction { get; private set; }

    /// <summary>The optimizer's state, in the order of its slots.</summary>
    public IReadOnlyList<TensorSet> Slots => _slots ??= [.. rule.Optimizer.Slots.Select(_ => new TensorSet(layout))];

    /// <summary>Returns the set of parameters with index 0 or 1.</summary>
    public TensorSet Side(int index) => _sides[index] ??= new TensorSet(layout);

    /// <summary>Resets the optimizer and makes the current <see cref="Parameters"/> the anchor.</summary>
    public void Received()
    {
        ResetOptimizer();
        if (Anchor is not null)
        {
            Parameters.CopyTo(Anchor.Values);
        }
    }

    /// <summary>Sets the optimizer's state to zero.</summary>
    public void ResetOptimizer()
    {
        StepCount = 0;
        foreach (var slot in _slots ?? [])
        {
            slot.Values.Clear();
        }
    }

    /// <summary>Switches to the other set after a step.</summary>
    public void Advance()
    {
        Current = 1 - Current;
        StepCount++;
    }

    /// <summary>Sets the vector that is added to every gradient.</summary>
    public void Correct(ReadOnlySpan<float> correction)
    {
        Correction ??= new TensorSet(layout);
        TensorPrimitives.Multiply(correction, rule.Optimizer.GradientScale, Correction.Values);
    }

    public void Dispose()
    {
        foreach (var set in _sides.Concat(_slots ?? []).Append(Anchor).Append(Correction))
        {
            set?.Dispose();
        }
    }
}
