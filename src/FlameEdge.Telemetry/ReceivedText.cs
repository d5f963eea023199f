using System.Text;

namespace FlameEdge.Telemetry;

/// <summary>Makes text from a device safe to show in a log.</summary>
internal static class ReceivedText
{
    private const int Longest = 40;
    private const int LongestKey = 200;

    /// <summary>The text in quotes, cut to 40 characters, without control characters.</summary>
    public static string Quote(string text) => $"'{Plain(text)}'";

    /// <summary>Quotes UTF-8 bytes like a text.</summary>
    public static string Quote(ReadOnlySpan<byte> utf8) => Quote(Encoding.UTF8.GetString(utf8[..Math.Min(utf8.Length, 4 * Longest)]));

    /// <summary>The text in quotes, cut only after 200 characters: two topics may differ at their end.</summary>
    public static string QuoteWhole(string text) => $"'{Key(text)}'";

    /// <summary>The text cut to 200 characters, without control characters, for names that are remembered.</summary>
    public static string Key(string text) => text.Length <= LongestKey && !text.Any(char.IsControl) ? text : Plain(text, LongestKey);

    /// <summary>Names with commas between them.</summary>
    public static string List(IEnumerable<string> names) =>
        string.Join(", ", names.Select(static name => Plain(name))) is { Length: > 0 } list ? list : "none";

    private static string Plain(string text, int longest = Longest)
    {
        var shown = string.Concat(
            text.Take(longest).Select(static character => char.IsControl(character) || char.IsSurrogate(character) ? '·' : character)
        );
        return text.Length > longest ? $"{shown}…" : shown;
    }
}
