using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>
/// Compares what a page shows with what a program wrote. An ellipsis stands for anything; times, durations and ports may differ.
/// </summary>
internal static partial class ShownOutput
{
    /// <summary>The first line of the page that the output lacks, by its place from 0; null where it has all.</summary>
    public static int? Missing(IReadOnlyList<string> shown, string output)
    {
        var written = output.Split('\n').Select(Plain).ToList();
        for (var index = 0; index < shown.Count; index++)
        {
            var line = Plain(shown[index]);
            if (line.Trim('…', ' ').Length > 0 && !written.Exists(Pattern(line).IsMatch))
            {
                return index;
            }
        }

        return null;
    }

    private static Regex Pattern(string line) =>
        new($"^{Regex.Escape(line).Replace("…", ".*", StringComparison.Ordinal)}$", RegexOptions.CultureInvariant, SourceTree.RegexBound);

    /// <summary>
    /// Without what differs from run to run: blanks between columns, the length of lines under headings, times, durations and ports.
    /// </summary>
    private static string Plain(string line) =>
        Port()
            .Replace(
                Duration().Replace(Time().Replace(Rule().Replace(Blanks().Replace(line, " ").Trim(), "─"), "TIME"), "DURATION"),
                "PORT"
            );

    [GeneratedRegex(@"\s+", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Blanks();

    [GeneratedRegex("─+", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Rule();

    [GeneratedRegex(@"\b(\d{4}-\d\d-\d\d[T ])?\d\d:\d\d(:\d\d(\.\d+)?)?Z?\b", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Time();

    [GeneratedRegex(@"\b\d+(\.\d+)? (ms|s|min|h)\b", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Duration();

    [GeneratedRegex(@"(?<=:|-p |port )\d{4,5}\b", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Port();
}
