using System.Buffers;
using System.Text;
using FlameEdge.Models.Description;

namespace FlameEdge.Cli.Output;

/// <summary>Formats a text as a CSV cell that every program reads as the same text.</summary>
/// <remarks>The rule is that of the page's export, in <c>charts/table.js</c>: change both together.</remarks>
internal static class CsvCell
{
    private static readonly SearchValues<char> s_signs = SearchValues.Create("=+-@＝＋－＠");
    private static readonly SearchValues<char> s_separators = SearchValues.Create(",;\t\r\n");

    /// <summary>Returns the cell, quoted if necessary. Text that a spreadsheet would run as a formula gets a leading apostrophe.</summary>
    public static string Of(string text, char separator)
    {
        var isPlain = !text.Contains(separator) && !text.Contains('"') && text.Length == text.AsSpan().Trim().Length;
        var hasParts = text.AsSpan().ContainsAny(s_separators);
        if (isPlain && ((!hasParts && (text.Length == 0 || !s_signs.Contains(text[0]))) || IsValue(text)))
        {
            return text;
        }

        var safe = IsValue(text) ? text : Harmless(text, separator);
        return isPlain && !hasParts ? safe : $"\"{safe.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }

    /// <summary>Returns the cell of a name or a note in a file with commas. A number with a sign stays text too.</summary>
    public static string OfText(string text) => Of(Harmless(text, ','), ',');

    // True for a number, with or without a unit, and for a lone sign that marks a missing number.
    private static bool IsValue(string text) =>
        text is "-" or "+"
        || (
            !text.AsSpan().ContainsAny("\t\r\n;")
            && (NumberText.TryRead(text, '.', out _, out _) || NumberText.TryRead(text, ',', out _, out _))
        );

    // A spreadsheet that expects another separator ignores our quotes, and starts a new cell after its own separator.
    private static string Harmless(string text, char separator)
    {
        var safe = new StringBuilder(text.Length + 1);
        var isStart = true;
        foreach (var next in text)
        {
            safe.Append(isStart && s_signs.Contains(next) ? "'" : string.Empty).Append(next);
            isStart = (s_separators.Contains(next) && !(next == ',' && separator == ',')) || (isStart && char.IsWhiteSpace(next));
        }

        return safe.ToString();
    }
}
