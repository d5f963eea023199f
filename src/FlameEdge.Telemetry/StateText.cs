using System.Text;
using System.Text.Json;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry;

/// <summary>Interprets the value of a state, such as <c>true</c>, <c>ON</c>, <c>FAULT</c> or <c>17</c>.</summary>
internal static class StateText
{
    /// <summary>A longer value is cut to this many characters.</summary>
    public const int Longest = 60;

    private static readonly HashSet<string> s_missing = new(
        ["", "null", "nan", "n/a", "unavailable", "unknown"],
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>A received text as it is stored and compared: short, on one line, and without spaces or quotes around it.</summary>
    public static string Of(string received)
    {
        var text = received.Trim().Trim('"');
        return text.Length <= Longest && !text.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? text
            : ComposedText.Of(
                string.Concat(text.EnumerateRunes().Take(Longest).Select(static one => Rune.IsControl(one) ? " " : $"{one}"))
            );
    }

    /// <summary>The text of a JSON value.</summary>
    public static string Of(JsonElement value) => Of(value.ValueKind == JsonValueKind.String ? value.ToString() : value.GetRawText());

    /// <summary>True if the text means that the device does not know its state.</summary>
    public static bool IsMissing(string text) => s_missing.Contains(text);

    /// <summary>Compares without letter case. <c>true</c>, <c>on</c>, <c>yes</c> and 1 are one value, and so are their opposites.</summary>
    /// <remarks>Gateways send a contact as a list of one value, such as <c>[1]</c>. That is the same as the value.</remarks>
    public static bool AreSame(string one, string other) => AreEqual(Opened(one), Opened(other));

    private static bool AreEqual(string one, string other) =>
        one.Equals(other, StringComparison.OrdinalIgnoreCase) || (ReadingValue.Of(one) is { } number && number == ReadingValue.Of(other));

    private static string Opened(string text) =>
        text is ['[', _, .., ']'] && !text.Contains(',', StringComparison.Ordinal) ? text[1..^1].Trim().Trim('"') : text;
}
