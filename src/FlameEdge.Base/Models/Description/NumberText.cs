using System.Globalization;
using System.Runtime.CompilerServices;

namespace FlameEdge.Models.Description;

/// <summary>
/// Reads a number as people and spreadsheets write it: <c>1,234.5</c>, <c>1 234,5</c>, <c>12%</c>, <c>21.5 °C</c>, a typographic minus.
/// </summary>
internal static class NumberText
{
    // Enough for any double in full, with groups and a unit.
    private const int MaxLength = 64;

    private const int MaxUnitLength = 12;

    // Any number with this many digits fits a long. It is also below 2^53, so a double holds it exactly.
    private const int MaxPlainDigits = 15;

    // The full-width forms of the characters '!' to '~'.
    private const char FirstWide = '\uFF01',
        LastWide = '\uFF5E';

    /// <summary>
    /// Reads the common form, without groups, exponent or unit. The value is <paramref name="digits"/> / 10^<paramref name="decimals"/>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool TryReadPlain(ReadOnlySpan<char> text, char mark, out long digits, out int decimals)
    {
        digits = 0;
        decimals = 0;
        var isNegative = text.Length > 0 && text[0] == '-';
        var at = isNegative ? 1 : 0;
        var markAt = -1;
        if (text.Length - at is < 1 or > MaxPlainDigits)
        {
            return false;
        }

        for (var i = at; i < text.Length; i++)
        {
            var digit = (uint)(text[i] - '0');
            if (digit <= 9)
            {
                digits = (digits * 10) + digit;
            }
            else if (text[i] == mark && markAt < 0)
            {
                markAt = i;
            }
            else
            {
                return false;
            }
        }

        if (markAt >= 0)
        {
            decimals = text.Length - markAt - 1;
            if (text.Length - at == 1)
            {
                return false; // The text is only a decimal mark.
            }
        }

        if (isNegative)
        {
            digits = -digits;
            return digits != 0; // An integer cannot represent -0.
        }

        return true;
    }

    /// <summary>Reads a number that may have groups, an exponent or a unit.</summary>
    /// <param name="text">The trimmed text.</param>
    /// <param name="mark">The decimal mark, <c>.</c> or <c>,</c>; the other one groups thousands.</param>
    /// <param name="value">The number, which is always finite.</param>
    /// <param name="unit">The text after the number.</param>
    public static bool TryRead(ReadOnlySpan<char> text, char mark, out double value, out ReadOnlySpan<char> unit)
    {
        value = 0;
        unit = default;
        text = WithoutWide(text is ['\'', .. var marked] ? marked : text); // '21.5 is what Excel shows for a number that was typed as text.
        Span<char> plain = stackalloc char[MaxLength];
        if (text.IsEmpty || text.Length > MaxLength)
        {
            return false;
        }

        var length = 0;
        if (text is ['(', >= '0' and <= '9', .., ')'] || (text is [>= '0' and <= '9', .., '-'] && text.Contains(mark)))
        {
            // Accounting programs write negative numbers as (12.5) or 12.5-. Without decimals, the text may be a grade or a list number.
            plain[length++] = '-';
            text = text.Trim("(-)");
        }
        else if (text[0] is '-' or '+' or '\u2212' or '\u2013')
        {
            plain[length++] = text[0] == '+' ? '+' : '-';
            text = text[1..].TrimStart();
        }

        if (!TryReadDigits(text, mark, plain, ref length, out var end))
        {
            return false;
        }

        unit = text[end..].Trim();
        return (unit.IsEmpty || IsUnit(unit))
            && double.TryParse(plain[..length], NumberStyles.Float, CultureInfo.InvariantCulture, out value)
            && double.IsFinite(value);
    }

    /// <summary>Replaces the full-width letters and digits of Japanese and Chinese keyboards: <c>５９．３</c> becomes 59.3.</summary>
    public static ReadOnlySpan<char> WithoutWide(ReadOnlySpan<char> text)
    {
        if (!text.ContainsAnyInRange(FirstWide, LastWide))
        {
            return text;
        }

        var plain = text.ToArray();
        foreach (ref var next in plain.AsSpan())
        {
            next = WithoutWide(next);
        }

        return plain;
    }

    /// <summary>Replaces one full-width character with its ASCII form.</summary>
    public static char WithoutWide(char text) => text is >= FirstWide and <= LastWide ? (char)(text - FirstWide + '!') : text;

    private static bool TryReadDigits(ReadOnlySpan<char> text, char mark, Span<char> plain, ref int length, out int end)
    {
        var hasDigit = false;
        var hasMark = false;
        var group = '\0';
        for (end = 0; end < text.Length; end++)
        {
            var next = text[end];
            if (char.IsAsciiDigit(next))
            {
                hasDigit = true;
                plain[length++] = next;
            }
            else if (next == mark && !hasMark)
            {
                hasMark = true;
                plain[length++] = '.';
            }
            else if (
                !hasMark
                && hasDigit
                && IsGroup(next, mark)
                && (group == '\0' ? IsFirstGroup(text[..end]) : next == group)
                && IsThreeDigits(text[(end + 1)..])
            )
            {
                group = next;
            }
            else if (hasDigit && next is 'e' or 'E' && ExponentLength(text[end..]) is > 0 and var exponent)
            {
                text.Slice(end, exponent).CopyTo(plain[length..]);
                length = length + exponent;
                end = end + exponent;
                break;
            }
            else
            {
                break;
            }
        }

        return hasDigit;
    }

    private static bool IsGroup(char next, char mark) =>
        next is '\'' or '\u2019' or ' ' or '\u00A0' or '\u202F' or '\u2009' || (next is ',' or '.' && next != mark);

    private static bool IsFirstGroup(ReadOnlySpan<char> digits) => digits.Length is >= 1 and <= 3 && digits[0] != '0';

    private static bool IsThreeDigits(ReadOnlySpan<char> text) =>
        text.Length >= 3 && !text[..3].ContainsAnyExceptInRange('0', '9') && (text.Length == 3 || !char.IsAsciiDigit(text[3]));

    private static int ExponentLength(ReadOnlySpan<char> text)
    {
        var start = text.Length > 1 && text[1] is '-' or '+' ? 2 : 1;
        var digits = text[start..].IndexOfAnyExceptInRange('0', '9');
        var end = digits < 0 ? text.Length : start + digits;
        return end > start ? end : 0;
    }

    // A k or an M is a factor, not a unit. A digit indicates a name, a date or a time. The text 1/min is a unit as a whole.
    private static bool IsUnit(ReadOnlySpan<char> unit)
    {
        if (unit.Length > MaxUnitLength || unit[0] is '/' or '^' or '*' || unit is "k" or "M" or "AM" or "PM" or "am" or "pm")
        {
            return false;
        }

        foreach (var next in unit)
        {
            if (
                !char.IsLetter(next)
                && next
                    is not (
                        '%'
                        or '\u2030'
                        or '\u00B0'
                        or '/'
                        or '\u00B2'
                        or '\u00B3'
                        or '\u00B7'
                        or '^'
                        or '*'
                        or ' '
                        or '$'
                        or '\u20AC'
                        or '"'
                        or '\''
                    )
            )
            {
                return false;
            }
        }

        return true;
    }
}
