using System.Globalization;
using System.Numerics;

namespace FlameEdge.Models.Description;

/// <summary>An integer of any size times a power of two. It represents sums and products of doubles exactly.</summary>
internal readonly record struct Dyadic
{
    /// <summary>Every double is a multiple of two to this power.</summary>
    public const int LowestExponent = -1074;

    private Dyadic(BigInteger mantissa, int exponent)
    {
        Mantissa = mantissa;
        Exponent = exponent;
    }

    /// <summary>Always odd or 0, so that each number has one representation.</summary>
    public BigInteger Mantissa { get; }

    /// <summary>The power of two; 0 for 0.</summary>
    public int Exponent { get; }

    public static Dyadic Of(BigInteger mantissa, int exponent)
    {
        if (mantissa.IsZero)
        {
            return default;
        }

        var zeros = (int)BigInteger.TrailingZeroCount(mantissa);
        return new(mantissa >> zeros, exponent + zeros);
    }

    public static Dyadic operator +(Dyadic a, Dyadic b) =>
        a.Mantissa.IsZero ? b
        : b.Mantissa.IsZero ? a
        : a.Exponent <= b.Exponent ? Of(a.Mantissa + (b.Mantissa << (b.Exponent - a.Exponent)), a.Exponent)
        : b + a;

    public static Dyadic operator -(Dyadic a, Dyadic b) => a + new Dyadic(-b.Mantissa, b.Exponent);

    public static Dyadic operator *(Dyadic a, Dyadic b) => Of(a.Mantissa * b.Mantissa, a.Exponent + b.Exponent);

    public static implicit operator Dyadic(long value) => Of(value, 0);

    /// <summary>As text: <c>-1a3fp-12</c> is -0x1a3f · 2^-12.</summary>
    public override string ToString()
    {
        var digits = BigInteger.Abs(Mantissa).ToString("x", CultureInfo.InvariantCulture).TrimStart('0');
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{(Mantissa.Sign < 0 ? "-" : string.Empty)}{(digits.Length == 0 ? "0" : digits)}p{Exponent}"
        );
    }

    /// <summary>Reads what <see cref="ToString"/> wrote.</summary>
    /// <param name="largest">The number must be below 2^largest, and a multiple of 2^-largest.</param>
    /// <exception cref="FormatException">The text is not such a number.</exception>
    public static Dyadic Parse(ReadOnlySpan<char> text, int largest)
    {
        var isNegative = text.StartsWith('-');
        var digits = isNegative ? text[1..] : text;
        var end = digits.IndexOf('p');
        return
            end >= 1
            && end <= largest / 2
            && int.TryParse(digits[(end + 1)..], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var exponent)
            && exponent >= -largest
            && exponent <= largest - (4 * (end - 1))
            // Without the leading 0, the first digit would be read as the sign.
            && BigInteger.TryParse($"0{digits[..end]}", NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var mantissa)
            ? Of(isNegative ? -mantissa : mantissa, exponent)
            : throw new FormatException("a sum is not a whole number times a power of two");
    }
}
