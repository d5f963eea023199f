using System.Numerics.Tensors;

namespace FlameEdge.Collaborative.Packets;

/// <summary>At the helper: the mean of a specialist's units or inputs for its class, minus their mean for another class.</summary>
/// <param name="LabelId">The other class.</param>
/// <param name="Scale">Value of one step.</param>
/// <param name="Steps">[units] or [inputs]</param>
internal sealed record MeanOffset(ulong LabelId, Half Scale, sbyte[] Steps)
{
    /// <summary>The most other classes in a packet.</summary>
    public const int MaxClasses = 32;

    /// <summary>The size of its scale and its steps in a packet.</summary>
    public int Bytes => sizeof(ushort) + Steps.Length;

    /// <summary>Quantizes an offset. Returns null if a value is not finite, or too large for a packet.</summary>
    public static MeanOffset? Of(ulong labelId, ReadOnlySpan<float> values)
    {
        var scale = QuantizedLayer.ScaleOf(Math.Abs(TensorPrimitives.MaxMagnitude(values)));
        if (!Half.IsFinite(scale))
        {
            return null;
        }

        var steps = new sbyte[values.Length];
        QuantizedLayer.QuantizeRow(values, scale, steps);
        return new(labelId, scale, steps);
    }

    /// <summary>The offset of each unit.</summary>
    public double[] Values() => [.. Steps.Select(step => (double)Scale * step)];
}
