using System.Numerics.Tensors;
using FlameEdge.Onnx.Optimizers;
using FlameEdge.Parameters;

namespace FlameEdge.Onnx.Training;

/// <summary>
/// A trainer's parameters, buffers and optimizer state, in memory that sessions read and write in place. Not thread-safe.
/// </summary>
/// <remarks>
/// There are two sets. Each step reads one and writes the other, so no value is copied. With one set, the runtime could write the next
/// weights before the backward pass has read the current ones.
/// </remarks>
internal sealed class StateBuffers(ParameterLayout layout, StepRule rule) : IDisposable
{
    private readonly StepState[] _sides =
    [
        new StepState(layout, rule.Optimizer.Slots.Count),
        new StepState(layout, rule.Optimizer.Slots.Count),
    ];

    /// <summary>Names, shapes and offsets within <see cref="Parameters"/>.</summary>
    public ParameterLayout Layout => layout;

    /// <summary>The index of the set that holds the current state.</summary>
    public int Current { get; private set; }

    /// <summary>The number of steps since the optimizer was last reset.</summary>
    public long StepCount { get; private set; }

    /// <summary>The share of the learning rate that steps use.</summary>
    public double RateFactor { get; set; } = 1;

    /// <summary>The current parameters and buffers, in the order of the layout. Valid until the next step.</summary>
    public Span<float> Parameters => _sides[Current].Parameters;

    /// <summary>The parameters that the proximal term pulls towards; null if the rule has no such term.</summary>
    public TensorSet? Anchor { get; } = rule.Proximal > 0 ? new TensorSet(layout) : null;

    /// <summary>The vector that is added to every gradient, multiplied by the optimizer's gradient scale. Null until it is set.</summary>
    public TensorSet? Correction { get; private set; }

    /// <summary>Returns the set of parameters and optimizer state with index 0 or 1.</summary>
    public StepState Side(int index) => _sides[index];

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
        _sides[Current].ClearSlots();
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
        foreach (var side in _sides)
        {
            side.Dispose();
        }

        Anchor?.Dispose();
        Correction?.Dispose();
    }
}
