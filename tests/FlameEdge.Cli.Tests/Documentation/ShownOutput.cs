using System.Globalization;
using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>
/// Compares what a page shows with what a program wrote. An ellipsis stands for anything; times, durations and ports may differ.
/// "≥0.8" stands for a number that is at least 0.8.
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
            if (line.Trim('…', ' ').Length > 0 && !written.Exists(Fits(line)))
            {
                return index;
            }
        }

        return null;
    }

    private static Predicate<string> Fits(string shown)
    {
        var least = AtLeast().Matches(shown).Select(static bound => Number(bound.Value[1..])).ToList();
        var text = string.Join(@"(?<number>\d+(\.\d+)?)", AtLeast().Split(shown).Select(Regex.Escape));
        var pattern = new Regex(
            $"^{text.Replace("…", ".*", StringComparison.Ordinal)}$",
            RegexOptions.ExplicitCapture,
            SourceTree.RegexBound
        );
        return line =>
            pattern.Match(line) is { Success: true } match
            && match.Groups["number"].Captures.Zip(least).All(static pair => Number(pair.First.Value) >= pair.Second);

        static double Number(string digits) => double.Parse(digits, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"≥\d+(\.\d+)?", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex AtLeast();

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
