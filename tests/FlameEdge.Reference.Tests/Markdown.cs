using System.Text;
using System.Text.RegularExpressions;

namespace FlameEdge.Reference.Tests;

/// <summary>A page as it is written.</summary>
internal sealed partial class Markdown
{
    private readonly StringBuilder _text = new();

    /// <param name="title">The page's title.</param>
    /// <param name="source">What its texts are made of, for whoever wants to change them.</param>
    public Markdown(string title, string source) =>
        Lines(
            $"# {title}",
            string.Empty,
            $"<!-- This page is generated. Change its texts in {source}; tests/FlameEdge.Reference.Tests writes it. -->",
            string.Empty
        );

    /// <summary>The place of a heading in its page.</summary>
    public static string Anchor(string heading) => $"#{NotInAnchor().Replace(heading.ToLowerInvariant(), string.Empty).Replace(' ', '-')}";

    /// <summary>Words of code, as a list: <c>`a`, `b`</c>.</summary>
    public static string Words(IEnumerable<string> words) => string.Join(", ", words.Select(word => $"`{word}`"));

    /// <summary>A heading of a level from 2.</summary>
    public void Heading(int level, string heading) => Lines($"{new string('#', level)} {heading}", string.Empty);

    /// <summary>A paragraph, or several with empty lines between them.</summary>
    public void Paragraph(string paragraph) => Lines(paragraph, string.Empty);

    /// <summary>A table; nothing where it has no rows. A column without any text is left out.</summary>
    public void Table(IReadOnlyList<string> head, IReadOnlyList<IReadOnlyList<string>> rows)
    {
        int[] used = [.. Enumerable.Range(0, head.Count).Where(column => rows.Any(row => row[column].Length > 0))];
        if (used.Length > 0)
        {
            Lines([
                Row([.. used.Select(column => head[column])]),
                $"|{string.Concat(Enumerable.Repeat("---|", used.Length))}",
                .. rows.Select(row => Row([.. used.Select(column => row[column])])),
                string.Empty,
            ]);
        }
    }

    /// <summary>A block of code.</summary>
    public void Code(string language, string code) => Lines($"```{language}", code, "```", string.Empty);

    /// <inheritdoc/>
    public override string ToString() => $"{_text.ToString().TrimEnd('\n')}\n";

    private static string Row(IReadOnlyList<string> cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal)))} |";

    private void Lines(params IReadOnlyList<string> lines)
    {
        foreach (var line in lines)
        {
            _text.Append(line).Append('\n');
        }
    }

    [GeneratedRegex(@"[^\w\- ]", RegexOptions.None, 60_000)]
    private static partial Regex NotInAnchor();
}
