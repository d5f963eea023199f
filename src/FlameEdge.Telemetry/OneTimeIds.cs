namespace FlameEdge.Telemetry;

/// <summary>Recognises topic levels that may be the id of one measurement.</summary>
internal static class OneTimeIds
{
    // A MAC address has 12 hexadecimal digits, and an EUI has 16.
    private const int LeastHexDigits = 20;

    // Shorter numbers are those of channels, or addresses on a bus.
    private const int LeastDigits = 10;

    /// <summary>True for a long hexadecimal text, such as a UUID.</summary>
    public static bool IsLongId(string level) =>
        level.Count(char.IsAsciiHexDigit) >= LeastHexDigits && level.All(static letter => char.IsAsciiHexDigit(letter) || letter == '-');

    /// <summary>True for such a text, and for a number as long as a time since 1970.</summary>
    public static bool MayBe(string level) => IsLongId(level) || (level.Length >= LeastDigits && level.All(char.IsAsciiDigit));
}
