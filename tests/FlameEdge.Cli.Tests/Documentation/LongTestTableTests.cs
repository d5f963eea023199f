using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>The long tests are the rows of <c>tests/long/table.sh</c>.</summary>
public sealed partial class LongTestTableTests
{
    private const int MostScripts = 14;

    private static readonly string s_tests = Path.Combine(SharedData.RepositoryRoot, "tests");

    private static readonly Dictionary<string, string> s_filesByRow = File.ReadLines(Path.Combine(s_tests, "long", "table.sh"))
        .SkipWhile(line => line != "rows='")
        .Skip(1)
        .TakeWhile(line => line != "'")
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .ToDictionary(words => words[0], words => words[1], StringComparer.Ordinal);

    [Fact]
    public void Tests_have_few_scripts()
    {
        string[] scripts = [.. SourceFiles(s_tests).Where(path => Path.GetExtension(path) is ".sh" or ".py")];

        Assert.True(scripts.Length <= MostScripts, $"Add a row to tests/long/table.sh, not a script:\n{string.Join('\n', scripts)}");
    }

    [Fact]
    public void Each_row_has_a_function_and_its_help()
    {
        Assert.NotEmpty(s_filesByRow);
        foreach (var (row, file) in s_filesByRow)
        {
            var lines = File.ReadAllLines(Path.Combine(s_tests, "long", file + ".sh"));
            Assert.Contains(row.Replace('-', '_') + "() {", lines);
            Assert.Contains(lines, line => line.StartsWith($"# ./test long {row}", StringComparison.Ordinal));
        }
    }

    [Fact]
    public void Each_long_test_that_a_page_or_a_comment_names_exists()
    {
        var pages = DocumentationPage.Names.Append("CONTRIBUTING.md").Select(name => Path.Combine(SharedData.RepositoryRoot, name));
        var code = SourceFiles(s_tests).Where(path => Path.GetExtension(path) is ".cs" or ".md" or ".sh" or ".py");
        var unknown =
            from path in pages.Concat(code)
            from match in LongTest().Matches(File.ReadAllText(path))
            where !s_filesByRow.ContainsKey(match.Groups["name"].Value)
            select $"{path}: {match.Value}";

        Assert.Empty(unknown);
    }

    private static IEnumerable<string> SourceFiles(string folder) =>
        Directory
            .EnumerateDirectories(folder)
            .Where(inner => Path.GetFileName(inner) is not ("bin" or "obj"))
            .SelectMany(SourceFiles)
            .Concat(Directory.EnumerateFiles(folder));

    [GeneratedRegex(@"\./test long (?<name>[a-z][a-z0-9-]*)", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex LongTest();
}
