using System.Text;
using FlameEdge.Diagnostics;

namespace FlameEdge.Telemetry;

/// <summary>Makes text from a device safe to show in a log.</summary>
internal static class ReceivedText
{
    private const int LongestKey = 200;

    /// <summary>The text in quotes, cut to 40 characters, without control characters.</summary>
    public static string Quote(string text) => $"'{PlainText.Short(text)}'";

    /// <summary>Quotes UTF-8 bytes like a text.</summary>
    public static string Quote(ReadOnlySpan<byte> utf8) =>
        Quote(Encoding.UTF8.GetString(utf8[..Math.Min(utf8.Length, 4 * PlainText.ShortLength)]));

    /// <summary>The text in quotes, cut only after 200 characters: two topics may differ at their end.</summary>
    public static string QuoteWhole(string text) => $"'{PlainText.Of(Key(text))}'";

    /// <summary>The text cut to 200 characters, without control characters, for names that are remembered.</summary>
    /// <remarks>Labels and names of fields are stored in this form, so its rule must not change.</remarks>
    public static string Key(string text) =>
        text.Length <= LongestKey && !text.Any(char.IsControl)
            ? text
            : string.Concat(text.Take(LongestKey).Select(static one => char.IsControl(one) || char.IsSurrogate(one) ? '·' : one))
                + (text.Length > LongestKey ? "…" : "");

    /// <summary>Names with commas between them.</summary>
    public static string List(IEnumerable<string> names) =>
        string.Join(", ", names.Select(static name => PlainText.Short(name))) is { Length: > 0 } list ? list : "none";
}
