using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>The links of a page to other files of the repository, and to their headings.</summary>
internal static partial class PageLinks
{
    /// <summary>Links that lead nowhere, each with its page and line.</summary>
    public static IEnumerable<string> Broken(string page)
    {
        var isCode = false;
        foreach (var (index, line) in File.ReadLines(PathOf(page)).Index())
        {
            isCode ^= line.TrimStart().StartsWith("```", StringComparison.Ordinal);
            foreach (
                var target in isCode ? [] : Link().Matches(Code().Replace(line, string.Empty)).Select(match => match.Groups["target"].Value)
            )
            {
                if (FaultOf(page, target) is { } fault)
                {
                    yield return $"{page}:{index + 1}: {target}: {fault}";
                }
            }
        }
    }

    private static string? FaultOf(string page, string target)
    {
        var parts = target.Split('#', 2);
        // A page has a folder.
        var file = parts[0].Length == 0 ? PathOf(page) : Path.GetFullPath(Path.Combine(Path.GetDirectoryName(PathOf(page))!, parts[0]));
        return !Path.Exists(file) ? "there is no such file"
            : parts.Length == 2 && file.EndsWith(".md", StringComparison.Ordinal) && !Headings(file).Contains(parts[1])
                ? "there is no such heading"
            : null;
    }

    /// <summary>Headings as GitHub names them in links; the second of the same text ends with -1.</summary>
    private static HashSet<string> Headings(string file)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var heading in Heading().Matches(File.ReadAllText(file)).Select(match => match.Groups["text"].Value))
        {
            var name = NoLetter().Replace(LinkText().Replace(heading, "${text}").Trim(), string.Empty).Replace(' ', '-').ToLowerInvariant();
            for (var (number, next) = (1, name); !names.Add(next); number++)
            {
                next = $"{name}-{number}";
            }
        }

        return names;
    }

    private static string PathOf(string page) => Path.Combine(SharedData.RepositoryRoot, page);

    [GeneratedRegex(@"\]\((?![a-z]+:)(?<target>[^)\s]+)\)", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Link();

    [GeneratedRegex("`[^`]*`", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Code();

    [GeneratedRegex("^#+ +(?<text>.*)$", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Heading();

    [GeneratedRegex(@"\[(?<text>[^\]]*)\]\([^)]*\)", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex LinkText();

    [GeneratedRegex(@"[^\w\- ]", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex NoLetter();
}
