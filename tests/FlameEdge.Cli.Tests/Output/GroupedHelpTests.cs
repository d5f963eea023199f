namespace FlameEdge.Cli.Tests.Output;

/// <summary>Long lists of the help are split by what people want to do, and lose nothing.</summary>
public sealed class GroupedHelpTests
{
    [Fact]
    public async Task Each_verb_is_in_exactly_one_group()
    {
        var rows = await RowsAsync("--help");

        var verbs = FlameEdgeHost.Verbs(FlameEdgeHost.PartsOf(null, null)).Subcommands;
        Assert.All(verbs, verb => Assert.StartsWith("Commands ", Assert.Single(rows[verb.Name]), StringComparison.Ordinal));
        Assert.Equal(["Commands for federated learning on a fleet of agents:"], rows["job"]);
    }

    [Fact]
    public async Task Each_option_of_watch_is_in_the_group_of_its_use()
    {
        var rows = await RowsAsync("watch", "--help");

        var watch = FlameEdgeHost.Verbs(FlameEdgeHost.PartsOf(null, null)).Subcommands.Single(static verb => verb.Name == "watch");
        Assert.All(watch.Options, option => Assert.StartsWith("Options ", Assert.Single(rows[option.Name]), StringComparison.Ordinal));
        Assert.Equal(["Options to watch live sensors:"], rows["--broker"]);
        Assert.Equal(["Options to play recordings, with --file:"], rows["--faults"]);
        Assert.Equal(["Options for the demo, with --demo:"], rows["--stay"]);
    }

    // The titles under which each first word is listed.
    private static async Task<ILookup<string, string>> RowsAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        Assert.Equal(
            ExitCode.Ok,
            await FlameEdgeHost.RunAsync(arguments, null, null, output, output, TestContext.Current.CancellationToken)
        );
        return (
            from section in output.ToString().Split("\n\n")
            let lines = section.Split('\n')
            from row in lines.Skip(1)
            where row is [' ', ' ', not ' ', ..]
            select (Name: row[2..].Split(' ')[0], Title: lines[0])
        ).ToLookup(static row => row.Name, static row => row.Title, StringComparer.Ordinal);
    }
}
