using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace FlameEdge.Parameters;

/// <summary>The values of a model in one buffer, with the layout that names its tensors.</summary>
/// <remarks>Not thread-safe while written.</remarks>
public sealed class ParameterSet
{
    private readonly float[] _values;

    /// <summary>Creates a set whose values are all zero.</summary>
    public ParameterSet(ParameterLayout layout)
        : this(layout, new float[layout.Length]) { }

    /// <summary>Takes over a buffer of exactly the layout's length.</summary>
    /// <exception cref="ArgumentException">The length differs.</exception>
    public ParameterSet(ParameterLayout layout, float[] values)
    {
        layout.RequireLength(values);
        Layout = layout;
        _values = values;
    }

    /// <summary>Names, shapes and offsets.</summary>
    public ParameterLayout Layout { get; }

    /// <summary>All values, in layout order.</summary>
    public Span<float> Values => _values;

    /// <summary>The values, for code that cannot hold a span.</summary>
    internal Memory<float> Memory => _values;

    /// <summary>The array of the values, for a later set of the same length.</summary>
    internal float[] Buffer => _values;

    /// <summary>The values of one tensor, row-major.</summary>
    public Span<float> this[ParameterEntry entry] => _values.AsSpan(entry.Offset, entry.Length);

    /// <summary>A copy with a buffer of its own.</summary>
    public ParameterSet Clone() => new(Layout, [.. _values]);

    /// <summary>The SHA-256 of the little-endian bytes. Sets with the same hash are identical bit for bit.</summary>
    public string ContentHash() => Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes<float>(_values)));
}
