using System.Numerics;
using System.Text.Json.Serialization;

namespace FlameEdge.Models.Description;

/// <summary>The exact count, sum and sum of squares of a feature's values. The order of addition does not affect the result.</summary>
/// <remarks>
/// Workers use them to agree on a common mean and deviation without sending rows. Unlike a sum of doubles, they lose no digits if the mean
/// is large.
/// </remarks>
[JsonConverter(typeof(ExactMomentsJson))]
public sealed record ExactMoments
{
    // Quotients are computed to this many bits, plus one that marks a remainder. A double holds 53.
    private const int WorkingBits = 64;

    internal ExactMoments(long count, Dyadic sum, Dyadic squares)
    {
        Count = count;
        Sum = sum;
        Squares = squares;
    }

    /// <summary>The moments of an empty set of values.</summary>
    public static ExactMoments None { get; } = new(0, default, default);

    /// <summary>The number of values, not counting missing ones.</summary>
    public long Count { get; }

    /// <summary>The mean, rounded once; 0 without values.</summary>
    [JsonIgnore]
    public double Mean => Count == 0 ? 0 : Quotient(Sum, Count);

    /// <summary>
    /// The population standard deviation, rounded once. A deviation of 0 is returned as 1, so that it is safe as a divisor.
    /// </summary>
    [JsonIgnore]
    public double Deviation
    {
        get
        {
            // (n Σx² − (Σx)²) / n², in whole numbers until the root.
            var spread = (Squares * Count) - (Sum * Sum);
            return spread.Mantissa.IsZero ? 1 : Root(spread, Count);
        }
    }

    /// <summary>True if the values are not all equal.</summary>
    internal bool Varies => !((Squares * Count) - (Sum * Sum)).Mantissa.IsZero;

    /// <summary>The root mean square of the values, rounded once; 0 without values.</summary>
    internal double RootMeanSquare => Squares.Mantissa.IsZero ? 0 : Root(Squares * Count, Count);

    internal Dyadic Sum { get; }

    internal Dyadic Squares { get; }

    /// <summary>The moments of both sets of values together.</summary>
    public ExactMoments Plus(ExactMoments other) => new(checked(Count + other.Count), Sum + other.Sum, Squares + other.Squares);

    /// <summary>The moments of the values if each occurs so many times.</summary>
    internal ExactMoments Times(long times) => new(checked(Count * times), Sum * times, Squares * times);

    /// <summary>The explained share of the variance, 1 − n Σe² / (n Σy² − (Σy)²), rounded once; null if all values are equal.</summary>
    /// <param name="errors">The moments of the errors, with one error per value.</param>
    internal double? ExplainedBut(ExactMoments errors)
    {
        var spread = (Squares * Count) - (Sum * Sum);
        if (spread.Mantissa.IsZero)
        {
            return null;
        }

        var rest = spread - (errors.Squares * Count);
        if (rest.Mantissa.IsZero)
        {
            return 0;
        }

        var (whole, isCut, exponent) = Divide(BigInteger.Abs(rest.Mantissa), rest.Exponent - spread.Exponent, spread.Mantissa, WorkingBits);
        return rest.Mantissa.Sign * Round(whole, isCut, exponent);
    }

    private static double Quotient(Dyadic dividend, long divisor)
    {
        if (dividend.Mantissa.IsZero)
        {
            return 0;
        }

        var (whole, isCut, exponent) = Divide(BigInteger.Abs(dividend.Mantissa), dividend.Exponent, divisor, WorkingBits);
        return dividend.Mantissa.Sign * Round(whole, isCut, exponent);
    }

    private static double Root(Dyadic spread, long count)
    {
        var (whole, isCut, exponent) = Divide(spread.Mantissa, spread.Exponent, (BigInteger)count * count, 2 * WorkingBits);
        if ((exponent & 1) != 0)
        {
            whole = whole << 1;
            exponent = exponent - 1;
        }

        var root = FloorRoot(whole);
        return Round(root, isCut || root * root != whole, exponent / 2);
    }

    // Returns the quotient with at least the given number of bits, whether there is a remainder, and the quotient's power of two.
    private static (BigInteger Whole, bool IsCut, int Exponent) Divide(BigInteger dividend, int exponent, BigInteger divisor, int bits)
    {
        var shift = (int)(bits + 1 + divisor.GetBitLength() - dividend.GetBitLength());
        var whole = BigInteger.DivRem(shift > 0 ? dividend << shift : dividend, shift > 0 ? divisor : divisor << -shift, out var rest);
        return (whole, !rest.IsZero, exponent - shift);
    }

    // Newton's method from above.
    private static BigInteger FloorRoot(BigInteger square)
    {
        var root = BigInteger.One << (int)((square.GetBitLength() + 1) / 2);
        while ((root + (square / root)) >> 1 is var next && next < root)
        {
            root = next;
        }

        return root;
    }

    // Rounds to the nearest double, ties to even.
    private static double Round(BigInteger whole, bool isCut, int exponent)
    {
        var exact = (whole << 1) | (isCut ? 1 : 0);
        exponent--;
        var cut = Math.Max((int)exact.GetBitLength() - 53, Dyadic.LowestExponent - exponent);
        var kept = exact >> cut;
        var rest = exact & ((BigInteger.One << cut) - 1);
        var half = BigInteger.One << (cut - 1);
        kept += rest > half || (rest == half && !kept.IsEven) ? 1 : 0;
        return Math.ScaleB((double)(long)kept, exponent + cut);
    }
}
