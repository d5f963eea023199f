using FlameEdge.Cli.Tests.Documentation;
using FlameEdge.Cli.Watching;
using FlameEdge.Cli.Watching.Demo;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary><c>watch --demo</c>, with all the time that a busy machine needs.</summary>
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
    [Trait("group", "all")]
    public async Task The_demo_prints_what_the_readme_shows()
    {
        var blocks = DocumentationPage
            .Read("README.md")
            .Blocks.SkipWhile(static block => !block.Lines.Contains("./flame-edge watch --demo"));
        var shown = blocks.First(static block => block.Mark == "shows").Lines;

        await PlayAsync(patience: TimeSpan.FromMinutes(10));

        var missing = ShownOutput.Missing(shown, _output.ToString());
        Assert.True(missing is null, $"The demo has no line '{shown[missing ?? 0]}':\n{_output}{_error}");
        Assert.Contains(shown, static line => line.Contains("ALARM  cnc-2: looks like bearing, known from gw-1", StringComparison.Ordinal));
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
