using System.Net;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Live;

/// <summary><c>view</c> as people start and end it.</summary>
[Trait("group", "broker")]
public class ViewVerbTests
{
    private static readonly string s_program = Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");

    [Theory]
    [InlineData("TERM", ExitCode.Ok)]
    [InlineData("KILL", RunningProgram.Killed)]
    public async Task The_page_is_there_as_long_as_the_tool_runs(string signal, int code)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        await using var tool = RunningProgram.Start(s_program, ["view", "--broker", broker.Uri.OriginalString]);
        var address = new Uri(await tool.SaidAsync("/?key="));
        using var browser = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false });

        using var opened = await browser.GetAsync(address, TestContext.Current.CancellationToken);
        tool.Signal(signal);

        Assert.Equal(HttpStatusCode.Redirect, opened.StatusCode);
        Assert.Equal(code, (await tool.EndAsync()).Code);
        await UntilGoneAsync(browser, address);
    }

    [Fact]
    public async Task An_address_that_others_can_reach_is_refused()
    {
        await using var tool = RunningProgram.Start(s_program, ["view", "--broker", "mqtt://127.0.0.1:1", "--address", "0.0.0.0"]);

        var (code, output, error) = await tool.EndAsync();

        Assert.Equal((ExitCode.BadJob, string.Empty), (code, output));
        Assert.StartsWith(
            "other machines can reach --address 0.0.0.0, so the dashboard needs a password and TLS",
            error,
            StringComparison.Ordinal
        );
    }

    private static Task UntilGoneAsync(HttpClient browser, Uri address) =>
        Eventually.HoldsAsync(async () =>
            await Record.ExceptionAsync(async () => (await browser.GetAsync(address)).Dispose()) is HttpRequestException
        );
}
