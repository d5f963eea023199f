using System.Text.RegularExpressions;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>What stands in README, docs and beside the samples works as it stands there.</summary>
[Collection(nameof(DocumentationTests))]
public sealed partial class DocumentationTests
{
    private static readonly TimeSpan s_fast = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_slow = TimeSpan.FromMinutes(15);

    // A theory must have data, also where the one page that is checked has nothing to run.
    private const string None = "";

    public static TheoryData<string> Pages => [.. DocumentationPage.Names];

    public static TheoryData<string> PagesThatRun =>
        [
            .. DocumentationPage
                .Names.Where(name => DocumentationPage.Read(name).Blocks.Any(block => block is { Runs: true, IsSlow: false }))
                .DefaultIfEmpty(None),
        ];

    public static TheoryData<string> PagesThatRunSlowly =>
        [.. DocumentationPage.Names.Where(name => DocumentationPage.Read(name).Blocks.Any(block => block.IsSlow)).DefaultIfEmpty(None)];

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task Commands_options_and_files_exist_and_data_can_be_read(string name)
    {
        var page = DocumentationPage.Read(name);
        List<string> faults = [];
        foreach (var block in page.Blocks)
        {
            if (block.IsShell)
            {
                foreach (var command in ShellCommand.In(block.Lines))
                {
                    faults.AddRange((await FaultsAsync(command)).Select(fault => $"{name}:{block.Line + command.Line}: {fault}"));
                }
            }

            if (await DataBlock.FaultAsync(block) is { } found)
            {
                faults.Add($"{name}:{block.Line}: {found}");
            }
        }

        foreach (var (line, mention) in page.Mentions)
        {
            foreach (var command in ShellCommand.In([mention]))
            {
                faults.AddRange((await FaultsAsync(command)).Select(fault => $"{name}:{line}: {fault}"));
            }
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    [Fact]
    public void Links_lead_to_files_and_headings_that_are_there()
    {
        string[] broken = [.. DocumentationPage.Names.SelectMany(PageLinks.Broken)];
        Assert.True(broken.Length == 0, string.Join('\n', broken));
    }

    [Theory]
    [MemberData(nameof(PagesThatRun))]
    [Trait("group", "all")]
    public Task Commands_do_what_the_page_shows(string name) => RunAsync(name, isSlow: false, s_fast);

    [Theory(Explicit = true)]
    [Trait("docs", "slow")]
    [MemberData(nameof(PagesThatRunSlowly))]
    public Task Slow_commands_do_what_the_page_shows(string name) => RunAsync(name, isSlow: true, s_slow);

    private static async Task RunAsync(string name, bool isSlow, TimeSpan bound)
    {
        if (name == None)
        {
            return;
        }

        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        var page = DocumentationPage.Read(name);
        var faults = await PageRun.FaultsAsync(page, [.. page.Blocks.Where(block => block.Runs && (isSlow || !block.IsSlow))], bound);
        Assert.True(faults.Count == 0, string.Join('\n', faults));
    }

    private static async Task<IReadOnlyList<string>> FaultsAsync(ShellCommand command)
    {
        var absent = command
            .Words.Where(word => RepositoryPath().IsMatch(word) && !Path.Exists(Path.Combine(SharedData.RepositoryRoot, word)))
            .Select(word => $"the repository has no {word}");
        return command.Ours() is var (program, arguments) && await KnownCommands.FaultAsync(program, arguments) is { } fault
            ? [fault, .. absent]
            : [.. absent];
    }

    // A path without variables, patterns and names to be filled in.
    [GeneratedRegex(
        @"^(samples|brokers|firmware-profiles|docs|src|tests)/(?!.*(/bin/|[A-Z]{4}))[\w./-]+$",
        RegexOptions.ExplicitCapture,
        60_000
    )]
    private static partial Regex RepositoryPath();
}

/// <summary>
/// Pages run one after the other, and beside no other test of this project: each starts programs of its own and expects answers within
/// seconds.
/// </summary>
[CollectionDefinition(nameof(DocumentationTests), DisableParallelization = true)]
public sealed class DocumentationCollection;
