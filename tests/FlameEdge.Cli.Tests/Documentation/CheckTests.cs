namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>The checks of the documentation find what is wrong, and nothing else.</summary>
public sealed class CheckTests
{
    [Theory]
    [InlineData("flame-edge job validate job.yaml", null)]
    [InlineData("flame-edge job check job.yaml", "there is no command 'flame-edge job check'")]
    [InlineData("flame-edge run job.yaml --sett rounds.count=3", "'flame-edge run' has no option --sett")]
    [InlineData(
        "FLAMEEDGE_NAME=desk timeout 5 flame-edge job list --brocker=mqtt://x | head",
        "'flame-edge job list' has no option --brocker"
    )]
    [InlineData("(cd fleet && flame-edge-agent serv) &", "there is no command 'flame-edge-agent serv'")]
    [InlineData("dotnet run -c Release --project src/FlameEdge.Cli -- runn samples", "there is no command 'flame-edge runn'")]
    [InlineData("flame-edge run job.yaml --set 'a=[1; flame-edge x]'   # flame-edge nothing", null)]
    [InlineData("sudo systemctl restart flame-edge-agent", null)]
    public async Task Commands_are_compared_with_the_help(string line, string? fault)
    {
        List<string> found = [];
        foreach (var command in ShellCommand.In([line]))
        {
            if (command.Ours() is var (program, arguments) && await KnownCommands.FaultAsync(program, arguments) is { } problem)
            {
                found.Add(problem);
            }
        }

        Assert.Equal(fault, found.SingleOrDefault());
    }

    [Fact]
    public void Commands_keep_their_lines_beside_here_documents()
    {
        var commands = ShellCommand
            .In(["cat > x <<'END'", "flame-edge no command", "END", "flame-edge run \\", "  job.yaml"])
            .Where(command => command.Ours() is not null)
            .ToList();

        Assert.Equal((3, 3), (Assert.Single(commands).Line, commands[0].Words.Count));
    }

    [Theory]
    [InlineData("round 1/20  accuracy 0.64 … 0.26 s", null)]
    [InlineData("broker mqtt://127.0.0.1:1883/", null)]
    [InlineData("…", null)]
    [InlineData("round 2/20  accuracy 0.64 …", 0)]
    [InlineData("round 1/20", 0)]
    [InlineData("round 1/20  accuracy ≥0.6 …", null)]
    [InlineData("round 1/20  accuracy ≥0.8 …", 0)]
    public void Shown_lines_may_differ_in_times_and_ports_alone(string shown, int? missing) =>
        Assert.Equal(
            missing,
            ShownOutput.Missing([shown], "broker mqtt://127.0.0.1:42469/\nround 1/20  accuracy 0.64  loss 0.9  0.31 s\n")
        );

    [Theory]
    [InlineData("json", "", "\"a\": [1, …]", true)]
    [InlineData("json", "", "{\"a\": }", false)]
    [InlineData("yaml", "job", "rounds: { count: 3 }", true)]
    [InlineData("yaml", "job", "rounds: { cuont: 3 }", false)]
    [InlineData("json", "configuration", "{ \"limits\": { \"workers\": 2 }, \"policy\": \"/etc/flameedge/policy.json\" }", true)]
    [InlineData("json", "configuration", "{ \"limits\": { \"worker\": 2 } }", false)]
    [InlineData("json", "policy", "{ \"jobs\": [\"a\"] }", true)]
    [InlineData("json", "policy", "{ \"job\": [\"a\"] }", false)]
    [InlineData("yaml", "jop", "rounds: { count: 3 }", false)]
    public async Task Data_is_read_as_its_mark_says(string language, string mark, string text, bool isRight) =>
        Assert.Equal(isRight, await DataBlock.FaultAsync(new("page.md", 1, language, mark, [text])) is null);
}
