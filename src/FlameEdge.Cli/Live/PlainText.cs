using System.Globalization;
using System.Text;

namespace FlameEdge.Cli.Live;

/// <summary>Makes text from devices and their users safe for a terminal.</summary>
internal static class PlainText
{
    /// <summary>
    /// Replaces the characters that a terminal would interpret: control codes, and marks that change the writing direction.
    /// </summary>
    public static string Of(string text) =>
        text.All(IsPlain) ? text : string.Concat(text.EnumerateRunes().Select(static rune => IsPlain(rune) ? rune.ToString() : "·"));

    /// <summary>Cuts a text to the given length.</summary>
    public static string Cut(string text, int length) =>
        text.Length <= length ? text : string.Concat(text.AsSpan(0, char.IsHighSurrogate(text[length - 2]) ? length - 2 : length - 1), "…");

    private static bool IsPlain(char letter) => letter is >= ' ' and <= '~';

    private static bool IsPlain(Rune rune) =>
        rune != Rune.ReplacementChar
        && Rune.GetUnicodeCategory(rune)
            is not (
                UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator
                or UnicodeCategory.PrivateUse
                or UnicodeCategory.OtherNotAssigned
            );
}
