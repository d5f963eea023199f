using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>A page of the documentation, read for its code.</summary>
internal sealed partial class DocumentationPage
{
    private static readonly string[] s_folders = ["docs", "samples", "brokers", "firmware-profiles"];

    private DocumentationPage(string name, string[] lines)
    {
        Name = name;
        LineCount = lines.Length;
        (Blocks, Mentions) = Read(name, lines);
        Unseen =
        [
            .. lines
                .Index()
                .Select(static line => (Line: line.Index + 1, Command: Hidden().Match(line.Item).Groups["command"].Value))
                .Where(static step => step.Command.Length > 0),
        ];
    }

    /// <summary>
    /// All pages, from the repository's root; with <c>FLAMEEDGE_PAGE=docs/x.md</c> that one alone, for people who write it.
    /// </summary>
    public static IReadOnlyList<string> Names { get; } =
        Environment.GetEnvironmentVariable("FLAMEEDGE_PAGE") is { Length: > 0 } page
            ? [page]
            :
            [
                "README.md",
                "CHANGELOG.md",
                "SECURITY.md",
                "src/README.md",
                .. s_folders
                    .SelectMany(folder =>
                        Directory.EnumerateFiles(Path.Combine(SharedData.RepositoryRoot, folder), "*.md", SearchOption.AllDirectories)
                    )
                    .Select(path => Path.GetRelativePath(SharedData.RepositoryRoot, path).Replace('\\', '/'))
                    .Where(path => !path.Contains("/bin/", StringComparison.Ordinal) && !path.Contains("/obj/", StringComparison.Ordinal))
                    .Order(StringComparer.Ordinal),
            ];

    /// <summary>Its path from the repository's root.</summary>
    public string Name { get; }

    /// <summary>How many lines it has.</summary>
    public int LineCount { get; }

    /// <summary>Its code blocks.</summary>
    public IReadOnlyList<CodeBlock> Blocks { get; }

    /// <summary>Commands of ours in the running text, each with its line.</summary>
    public IReadOnlyList<(int Line, string Command)> Mentions { get; }

    /// <summary>Commands in comments, each with its line: they prepare what the slow blocks behind them need and readers have.</summary>
    public IReadOnlyList<(int Line, string Command)> Unseen { get; }

    /// <summary>Reads a page.</summary>
    public static DocumentationPage Read(string name) => new(name, File.ReadAllLines(Path.Combine(SharedData.RepositoryRoot, name)));

    private static (List<CodeBlock> Blocks, List<(int Line, string Command)> Mentions) Read(string name, string[] lines)
    {
        List<CodeBlock> blocks = [];
        List<(int Line, string Command)> mentions = [];
        for (var index = 0; index < lines.Length; index++)
        {
            var fence = Fence().Match(lines[index]);
            if (!fence.Success)
            {
                var line = index + 1;
                mentions.AddRange(
                    Mention()
                        .Matches(lines[index])
                        .Select(match => (line, match.Groups["command"].Value.Replace("\\|", "|", StringComparison.Ordinal)))
                );
                continue;
            }

            var start = index + 1;
            var indent = fence.Groups["indent"].Length;
            for (index++; index < lines.Length && lines[index].Trim() != "```"; index++) { }

            var text = lines[start..index].Select(line => line.Length >= indent ? line[indent..] : line.TrimStart());
            blocks.Add(
                new(
                    name,
                    start + 1,
                    fence.Groups["language"].Value,
                    start < 2 ? string.Empty : Comment().Match(lines[start - 2]).Groups["mark"].Value,
                    [.. text]
                )
            );
        }

        return (blocks, mentions);
    }

    [GeneratedRegex(@"^(?<indent>\s*)```(?<language>[\w-]*)\s*$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Fence();

    [GeneratedRegex(@"^\s*<!--\s*(?<mark>.*?)\s*-->\s*$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Comment();

    [GeneratedRegex(@"^<!-- prepare: (?<command>.+) -->$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Hidden();

    [GeneratedRegex("`(?<command>flame-edge(-agent)? [^`]+)`", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Mention();
}
