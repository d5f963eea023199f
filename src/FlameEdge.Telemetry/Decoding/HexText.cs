namespace FlameEdge.Telemetry.Decoding;

/// <summary>Recognises hexadecimal numbers in texts.</summary>
internal static class HexText
{
    /// <summary>The digits without <c>0x</c> and spaces; null if the text is no hexadecimal number.</summary>
    public static string? DigitsOf(string text)
    {
        var digits = text.Trim().Replace(" ", string.Empty, StringComparison.Ordinal);
        digits = digits.StartsWith("0x", StringComparison.OrdinalIgnoreCase) ? digits[2..] : digits;
        return digits.Length > 0 && digits.All(char.IsAsciiHexDigit) ? digits : null;
    }

    /// <summary>True for a text such as <c>01E9</c>. It can be read as a decimal number, but no program writes one like this.</summary>
    public static bool IsMisread(string text) =>
        text is ['0', _, _, ..] && text.All(char.IsAsciiHexDigit) && text.AsSpan().ContainsAny('E', 'e');

    /// <summary>True if the different texts of one field show that it is hexadecimal. One text such as <c>1E3</c> cannot.</summary>
    public static bool AreHex(IReadOnlyCollection<string> texts)
    {
        var digits = texts.Select(DigitsOf).OfType<string>().ToList();
        if (digits.Count == 0 || digits.Count < texts.Count || !texts.Any(static text => text.Any(char.IsAsciiDigit)))
        {
            return false;
        }

        var areBytes = digits.TrueForAll(one => one.Length == digits[0].Length && one.Length % 2 == 0);
        var hasLetters = texts.Any(static text => !text.All(char.IsAsciiDigit));
        return texts.Any(IsMisread) || (hasLetters && texts.Count > 1 && (areBytes || texts.Any(HasPrefix) || AreMixed(texts)));
    }

    private static bool HasPrefix(string text) => text.StartsWith("0x", StringComparison.OrdinalIgnoreCase);

    // Digits without leading zeros, such as 1E3, 1DF and 200. Names such as A1 and B2 never have a decimal reading.
    private static bool AreMixed(IReadOnlyCollection<string> texts) =>
        texts.Any(static text => ReadingValue.Of(text) is null) && texts.Any(static text => ReadingValue.Of(text) is not null);
}
