using System.Text;

namespace FlameEdge.Telemetry;

/// <summary>Shows in a log what a device has sent, whatever characters it holds.</summary>
internal static class ReceivedText
{
    private const int Longest = 40;

    /// <summary>The text in quotes, cut to 40 characters, without control characters.</summary>
    public static string Quote(string text) => $"'{Plain(text)}'";

    /// <summary>The same of bytes.</summary>
    public static string Quote(ReadOnlySpan<byte> utf8) => Quote(Encoding.UTF8.GetString(utf8[..Math.Min(utf8.Length, 4 * Longest)]));

    /// <summary>Names with commas between them.</summary>
    public static string List(IEnumerable<string> names) => string.Join(", ", names.Select(Plain)) is { Length: > 0 } list ? list : "none";

    private static string Plain(string text)
    {
        var shown = string.Concat(text.Take(Longest).Select(static character => char.IsControl(character) || char.IsSurrogate(character) ? '·' : character));
        return text.Length > Longest ? $"{shown}…" : shown;
    }
}
