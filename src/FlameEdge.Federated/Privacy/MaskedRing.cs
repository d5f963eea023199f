namespace FlameEdge.Federated.Privacy;

/// <summary>
/// The integers modulo 2^32 or 2^64, in which masked updates are added. A value is encoded as round(value · 2^f), ties to even, in two's
/// complement.
/// </summary>
/// <seealso href="https://doi.org/10.1145/3133956.3133982">Bonawitz et al. 2017, section 4: values in Z_R</seealso>
internal sealed class MaskedRing
{
    /// <param name="modulusBits">32 or 64.</param>
    /// <param name="fractionBits">f, in 0..modulusBits − 2.</param>
    public MaskedRing(int modulusBits, int fractionBits)
    {
        if (modulusBits is not (32 or 64))
        {
            throw new ArgumentOutOfRangeException(nameof(modulusBits), modulusBits, "must be 32 or 64");
        }

        if (fractionBits < 0 || fractionBits > modulusBits - 2)
        {
            throw new ArgumentOutOfRangeException(nameof(fractionBits), fractionBits, $"must be in 0..{modulusBits - 2}");
        }

        ModulusBits = modulusBits;
        FractionBits = fractionBits;
    }

    /// <summary>The number of bits of the modulus: 32 or 64.</summary>
    public int ModulusBits { get; }

    /// <summary>The number of fraction bits f.</summary>
    public int FractionBits { get; }

    private ulong Mask => ModulusBits == 64 ? ulong.MaxValue : uint.MaxValue;

    /// <summary>The largest magnitude that each of this many clients may send without their sum wrapping around.</summary>
    public double LargestValue(int clients)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(clients);

        // One step is reserved for the rounding of each value.
        return Math.ScaleB((Math.ScaleB(1, ModulusBits - 1) / clients) - 1, -FractionBits);
    }

    /// <summary>Writes values as numbers of the ring.</summary>
    /// <param name="values">Finite values. Their magnitude must not exceed <see cref="LargestValue"/> for this number of clients.</param>
    /// <param name="clients">The number of clients whose values are added.</param>
    /// <param name="encoded">Receives the numbers. It must have the same length as the values.</param>
    /// <exception cref="ArgumentException">A value is not finite, or so large that the sum could wrap around.</exception>
    public void Encode(ReadOnlySpan<float> values, int clients, Span<ulong> encoded)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(encoded.Length, values.Length, nameof(encoded));
        var limit = LargestValue(clients);
        if (!(Parameters.ParameterMath.LargestMagnitude(values) <= limit))
        {
            throw new ArgumentException(
                $"a value is not finite or beyond ±{limit:G4}, "
                    + $"the largest that {clients} workers can add with {FractionBits} fraction bits; clip it, or use fewer bits",
                nameof(values)
            );
        }

        for (var i = 0; i < values.Length; i++)
        {
            encoded[i] = (ulong)(long)Math.Round(Math.ScaleB(values[i], FractionBits), MidpointRounding.ToEven) & Mask;
        }
    }

    /// <summary>Reads a sum as signed values.</summary>
    public void Decode(ReadOnlySpan<ulong> sum, Span<double> values)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(values.Length, sum.Length, nameof(values));
        for (var i = 0; i < sum.Length; i++)
        {
            var signed = ModulusBits == 64 ? (long)sum[i] : (int)(uint)sum[i];
            values[i] = Math.ScaleB((double)signed, -FractionBits);
        }
    }

    /// <summary>target += values.</summary>
    public void Add(ReadOnlySpan<ulong> values, Span<ulong> target)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(values.Length, target.Length, nameof(values));
        for (var i = 0; i < target.Length; i++)
        {
            target[i] = (target[i] + values[i]) & Mask;
        }
    }

    /// <summary>target −= values.</summary>
    public void Subtract(ReadOnlySpan<ulong> values, Span<ulong> target)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(values.Length, target.Length, nameof(values));
        for (var i = 0; i < target.Length; i++)
        {
            target[i] = (target[i] - values[i]) & Mask;
        }
    }

    /// <summary>
    /// Applies the mask that client <paramref name="own"/> shares with <paramref name="other"/>. The lower index adds it, and the higher
    /// index subtracts it.
    /// </summary>
    public void ApplyPair(int own, int other, ReadOnlySpan<ulong> mask, Span<ulong> target)
    {
        ArgumentOutOfRangeException.ThrowIfEqual(own, other);
        if (own < other)
        {
            Add(mask, target);
        }
        else
        {
            Subtract(mask, target);
        }
    }
}
