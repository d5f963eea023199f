using FlameEdge.Cli.Tests.Documentation;
using FlameEdge.Cli.Watching;
using FlameEdge.Cli.Watching.Demo;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary><c>watch --demo</c>. <see cref="DocumentationTests"/> plays its whole story, and compares it with the README.</summary>
[Trait("group", "broker")]
public sealed class DemoTests : IDisposable
{
    private readonly TestOutput _output = new();
    private readonly TestOutput _error = new();

    public void Dispose()
    {
        _output.Dispose();
        _error.Dispose();
    }

    [Fact]
    public void The_readme_runs_the_demo_and_shows_the_borrowed_fault()
    {
        var blocks = DocumentationPage
            .Read("README.md")
            .Blocks.SkipWhile(static block => !block.Lines.Contains("./flame-edge watch --demo"))
            .ToList();

        Assert.True(blocks is [{ Runs: true, IsSlow: false }, { Mark: "shows" }, ..]);
        Assert.Contains("ALARM  cnc-2: looks like bearing, known from gw-1", blocks[1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_story_that_does_not_come_true_fails_and_names_what_is_missing()
    {
        var error = await Assert.ThrowsAsync<JobFailedException>(() => PlayAsync(patience: TimeSpan.Zero));

        Assert.True(error.IsTimeout);
        Assert.Contains("while waiting for the gateways", error.Message, StringComparison.Ordinal);
    }

    private Task PlayAsync(TimeSpan patience)
    {
        var screen = new WatchScreen(new() { Output = _output, Error = _error }, TimeProvider.System);
        var demo = new DemoCommand(FlameEdgeHost.PartsOf(roles: null, engines: null), screen, TimeProvider.System) { Patience = patience };
        return demo.RunAsync(TestContext.Current.CancellationToken);
    }
}
