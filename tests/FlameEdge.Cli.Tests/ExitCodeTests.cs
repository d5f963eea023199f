using System.Reflection;
using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests;

public partial class ExitCodeTests
{
    [Fact]
    public void The_page_has_a_cause_and_a_remedy_for_every_code_and_no_other()
    {
        var codes = typeof(ExitCode)
            .GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(field => $"{field.GetRawConstantValue()} {field.Name}")
            .ToArray();

        var page = File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "exit-codes.md"));

        Assert.Equal(codes, Row().Matches(page).Select(match => $"{match.Groups["code"].Value} {match.Groups["name"].Value}"));
    }

    [GeneratedRegex(
        @"^\| (?<code>\d+) \| (?<name>\w+) \| [^|]+ \| [^|]+ \|",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        60_000
    )]
    private static partial Regex Row();
}
