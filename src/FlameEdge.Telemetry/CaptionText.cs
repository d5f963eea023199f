using System.Globalization;
using System.Text;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry;

/// <summary>The names, places and units that people see. They are other people's text, so they are short and on one line.</summary>
internal static class CaptionText
{
    /// <summary>The maximum length of a name or a place, in characters.</summary>
    public const int LongestName = 60;

    /// <summary>The maximum length of a unit, in characters.</summary>
    public const int LongestUnit = 16;

    /// <summary>True for a text that can be shown as it is.</summary>
    public static bool IsFit(string text, int longest) => text.Length > 0 && text.Length <= longest && text.EnumerateRunes().All(IsShown);

    /// <summary>A received name, cut and without control characters; null if nothing is left.</summary>
    public static string? NameOf(string? received)
    {
        var text = new StringBuilder();
        foreach (var letter in (received ?? string.Empty).Trim().EnumerateRunes())
        {
            if (text.Length + letter.Utf16SequenceLength > LongestName)
            {
                break;
            }

            text.Append(IsShown(letter) ? letter.ToString() : " ");
        }

        return ComposedText.Of(text.ToString()).Trim() is var name && IsFit(name, LongestName) ? name : null;
    }

    /// <summary>A received unit; null if it is too long, because a part of a unit is another unit.</summary>
    public static string? UnitOf(string? received) => received?.Trim() is { } unit && IsFit(unit, LongestUnit) ? unit : null;

    /// <summary>Splits a column head such as <c>Oil (°C)</c> or <c>flow [l/min]</c>; null if it has no unit.</summary>
    public static (string Name, string Unit)? SplitHead(string head)
    {
        var start =
            head is [.., ')'] ? head.LastIndexOf('(')
            : head is [.., ']'] ? head.LastIndexOf('[')
            : -1;
        return
            start > 0
            && UnitOf(head[(start + 1)..^1]) is { } unit
            && KnownUnits.IsOne(unit)
            && NameOf(head[..start].TrimEnd('_', ' ')) is { } name
            ? (name, unit)
            : null;
    }

    // Marks of direction could make a name look like another one.
    private static bool IsShown(Rune letter) =>
        letter.Value is not ((>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069))
        && Rune.GetUnicodeCategory(letter)
            is not (UnicodeCategory.Control or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator);
}
