using System.Runtime.InteropServices;

namespace FlameEdge.Models.Description;

/// <summary>Adds up a feature's values to <see cref="ExactMoments"/>. Not thread-safe.</summary>
internal sealed class MomentsCounter
{
    private const int MantissaBits = 52;

    // The square of a mantissa has 106 bits: 2^20 of them fit an Int128.
    private const int MaxBeforeFolding = 1 << 20;

    // The sums of the mantissas for each exponent. Real data has a few dozen exponents.
    private readonly Dictionary<int, (Int128 Sum, Int128 Squares)> _byExponent = [];
    private ExactMoments _folded = ExactMoments.None;
    private int _added;

    /// <summary>Adds a value; a missing one (NaN) does not count.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is infinite.</exception>
    public void Add(double value)
    {
        if (double.IsNaN(value))
        {
            return;
        }

        if (double.IsInfinity(value))
        {
            throw new ArgumentOutOfRangeException(nameof(value), value, "an infinite value has no moments");
        }

        var bits = BitConverter.DoubleToInt64Bits(value);
        var stored = (int)(bits >> MantissaBits) & 0x7FF;
        var mantissa = bits & ((1L << MantissaBits) - 1) | (stored == 0 ? 0 : 1L << MantissaBits);
        ref var sums = ref CollectionsMarshal.GetValueRefOrAddDefault(_byExponent, Math.Max(stored, 1) + Dyadic.LowestExponent - 1, out _);
        sums.Sum += bits < 0 ? -mantissa : mantissa;
        sums.Squares += (Int128)mantissa * mantissa;
        if (++_added == MaxBeforeFolding)
        {
            Fold();
        }
    }

    /// <summary>The moments of all values so far.</summary>
    public ExactMoments ToMoments()
    {
        Fold();
        return _folded;
    }

    private void Fold()
    {
        var sum = _folded.Sum;
        var squares = _folded.Squares;
        foreach (var (exponent, sums) in _byExponent)
        {
            sum += Dyadic.Of(sums.Sum, exponent);
            squares += Dyadic.Of(sums.Squares, 2 * exponent);
        }

        _folded = new(_folded.Count + _added, sum, squares);
        _byExponent.Clear();
        _added = 0;
    }
}
