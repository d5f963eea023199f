using System.Globalization;
using System.Text;

namespace FlameEdge.Diagnostics;

/// <summary>Makes text from devices, files and people safe for a terminal, a log or a notification.</summary>
/// <remarks>The results are for people to read. Never use one as a key: it depends on the runtime's version of Unicode.</remarks>
internal static class PlainText
{
    /// <summary>The number of characters that <see cref="Short"/> keeps.</summary>
    public const int ShortLength = 40;

    /// <summary>Replaces control codes, marks that turn the writing direction, other invisible marks and broken characters.</summary>
    /// <param name="shown">The replacement. A space suits sentences, which may have line ends and tabs.</param>
    public static string Of(string text, char shown = '·') =>
        text.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? string.Concat(text.EnumerateRunes().Select(rune => IsPlain(rune) ? rune.ToString() : shown.ToString()))
            : text;

    /// <summary>The plain start of a value, to quote it in a message.</summary>
    public static string Short(ReadOnlySpan<char> text) => Of(text.Length > ShortLength ? $"{text[..ShortLength]}…" : text.ToString());

    /// <summary>Cuts a text to the given length, which includes the ellipsis.</summary>
    public static string Cut(string text, int length) =>
        text.Length <= length ? text : string.Concat(text.AsSpan(0, char.IsHighSurrogate(text[length - 2]) ? length - 2 : length - 1), "…");

    private static bool IsPlain(Rune rune) =>
        Rune.GetUnicodeCategory(rune) switch
        {
            // Persian, Indian scripts and emoji need the two joiners.
            UnicodeCategory.Format => rune.Value is 0x200C or 0x200D,
            UnicodeCategory.Control or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator => false,
            UnicodeCategory.PrivateUse or UnicodeCategory.OtherNotAssigned => false,
            _ => rune != Rune.ReplacementChar,
        };
}
