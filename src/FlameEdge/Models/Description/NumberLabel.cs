namespace FlameEdge.Models;

/// <summary>A measured value that a model learns to give, and the scale in which it learns it.</summary>
/// <param name="Column">The column or field that holds it.</param>
/// <param name="Unit">Its unit, such as <c>kW</c>; null where none is named.</param>
/// <param name="Mean">The value that the model calls 0.</param>
/// <param name="Deviation">How much one step of the model is, above 0.</param>
public sealed record NumberLabel(string Column, string? Unit, double Mean, double Deviation)
{
    /// <summary>The value in its own unit that an output of the model stands for.</summary>
    public double Of(float output) => Mean + (output * Deviation);

    /// <summary>What a model should give for a value.</summary>
    public float Scaled(double value) => (float)((value - Mean) / Deviation);
}
