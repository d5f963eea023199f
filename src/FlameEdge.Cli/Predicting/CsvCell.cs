using System.Buffers;
using System.Text;
using FlameEdge.Models.Description;

namespace FlameEdge.Cli.Predicting;

/// <summary>A text as a cell of a CSV file that stays this text in every program.</summary>
/// <remarks>The rule is that of the page's export, in <c>charts/table.js</c>: change both together.</remarks>
internal static class CsvCell
{
    private static readonly SearchValues<char> s_signs = SearchValues.Create("=+-@＝＋－＠");
    private static readonly SearchValues<char> s_separators = SearchValues.Create(",;\t\r\n");

    /// <summary>The cell, quoted if it must be. What a spreadsheet would compute gets an apostrophe before it.</summary>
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

    // A number, also with its unit, or a dash for a missing one.
    private static bool IsValue(string text) =>
        text is "-" or "+"
        || (
            !text.AsSpan().ContainsAny("\t\r\n;")
            && (NumberText.TryRead(text, '.', out _, out _) || NumberText.TryRead(text, ',', out _, out _))
        );

    // A spreadsheet that expects another separator ignores our quotes, and begins a cell behind its own.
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
