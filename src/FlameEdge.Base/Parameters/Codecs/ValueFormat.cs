using FlameEdge.Diagnostics;

namespace FlameEdge.Parameters.Codecs;

/// <summary>Defines how a sequence of values is encoded in a payload. Stateless and thread-safe.</summary>
/// <remarks>
/// Values that are not finite are written too. The reader rejects the payload with a reason, so a diverged update gets a verdict like any
/// other.
/// </remarks>
public abstract class ValueFormat
{
    /// <summary>The format's name in job files.</summary>
    public abstract string Name { get; }

    /// <summary>The low byte of the payload's codec number.</summary>
    public abstract byte Id { get; }

    /// <summary>The number of values that share a scale and must be read together; 1 if each value is independent.</summary>
    public virtual int Block => 1;

    /// <summary>The encoded size of <paramref name="count"/> values, in bytes.</summary>
    public abstract long BytesOf(int count);

    /// <summary>
    /// Writes values to <paramref name="bytes"/>, which has exactly their size. Only the last part of a payload may end with an incomplete
    /// block.
    /// </summary>
    public abstract void Write(ReadOnlySpan<float> values, Span<byte> bytes);

    /// <summary>
    /// Reads as many values as <paramref name="buffer"/> holds. Returns the buffer, or the bytes themselves if they need no decoding.
    /// </summary>
    /// <exception cref="PayloadException">The bytes are not what <see cref="Write"/> writes.</exception>
    public abstract ReadOnlySpan<float> Read(ReadOnlySpan<byte> bytes, Span<float> buffer);

    /// <summary>
    /// Adds the decoded values to <paramref name="target"/>, rounding each sum once, and returns the largest magnitude of the sums.
    /// <paramref name="buffer"/> has room for the decoded values.
    /// </summary>
    /// <exception cref="PayloadException">The bytes are not what <see cref="Write"/> writes.</exception>
    public virtual float AddTo(ReadOnlySpan<byte> bytes, Span<float> target, Span<float> buffer) =>
        ParameterMath.AddAndMeasure(Read(bytes, buffer[..target.Length]), target);

    /// <inheritdoc/>
    public override string ToString() => Name;
}
