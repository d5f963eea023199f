using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>The long tests are the rows of <c>tests/long/table.sh</c>.</summary>
public sealed partial class LongTestTableTests
{
    private static readonly string s_tests = Path.Combine(SharedData.RepositoryRoot, "tests");

    private static readonly Dictionary<string, string> s_filesByRow = File.ReadLines(Path.Combine(s_tests, "long", "table.sh"))
        .SkipWhile(line => line != "rows='")
        .Skip(1)
        .TakeWhile(line => line != "'")
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .ToDictionary(words => words[0], words => words[1], StringComparer.Ordinal);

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

    [Fact]
    public void Each_explicit_test_is_selected_by_a_row()
    {
        var scripts = string.Concat(Directory.EnumerateFiles(Path.Combine(s_tests, "long"), "*.sh").Select(File.ReadAllText));
        var tests = SourceTree.Files(s_tests, "*.cs").SelectMany(ExplicitTests).ToList();

        Assert.NotEmpty(tests);
        Assert.All(tests, filters => Assert.Contains(filters, filter => scripts.Contains(filter, StringComparison.Ordinal)));
    }

    // For each such test, the texts by which a script can select it: its class, its whole project, or a trait.
    private static IEnumerable<string[]> ExplicitTests(string path)
    {
        var source = File.ReadAllText(path);
        var project = Path.GetRelativePath(s_tests, path).Split(Path.DirectorySeparatorChar)[0]["FlameEdge.".Length..];
        var head = source.Split("\n{")[0];
        foreach (Match test in ExplicitAttributes().Matches(source))
        {
            var traits = Trait().Matches(head + test.Value).Select(static trait => $"{trait.Groups["name"]}={trait.Groups["value"]}");
            yield return [$".{Path.GetFileNameWithoutExtension(path)}", $"run_explicit {project}\n", .. traits];
        }
    }

    [GeneratedRegex(@"Explicit = true\)\](\s+\[.*)*", RegexOptions.ExplicitCapture, SourceTree.RegexBoundMilliseconds)]
    private static partial Regex ExplicitAttributes();

    [GeneratedRegex("""Trait\("(?<name>.+)", "(?<value>.+)"\)""", RegexOptions.ExplicitCapture, SourceTree.RegexBoundMilliseconds)]
    private static partial Regex Trait();

    private static IEnumerable<string> SourceFiles(string folder) =>
        Directory
            .EnumerateDirectories(folder)
            .Where(inner => Path.GetFileName(inner) is not ("bin" or "obj"))
            .SelectMany(SourceFiles)
            .Concat(Directory.EnumerateFiles(folder));

    [GeneratedRegex(@"\./test long (?<name>[a-z][a-z0-9-]*)", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex LongTest();
}
