using FlameEdge.Agent.Serving;
using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>Three gateways without jobs start together, as after a power cut.</summary>
[Trait("group", "broker")]
[Trait("group", "all")]
[Collection(VirtualClock.Alone)]
public sealed class CommonStartTests
{
    private const string Here = "The controller runs here.";

    // The controller connects within a minute, and the other gateways check once a minute.
    private static readonly TimeSpan s_afterNextCheck = TimeSpan.FromSeconds(150);

    private readonly VirtualClock _clock = new();

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    [InlineData(90)]
    [InlineData(200)]
    public Task Only_the_winner_starts_a_controller_although_that_takes_long(int seconds) =>
        _clock.RunAsync(StartTogetherAsync(TimeSpan.FromSeconds(seconds)));

    private async Task StartTogetherAsync(TimeSpan delay)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new TcpProxy(() => broker.Uri.Port) { HidesKeepAlive = true };
        await using var slow = new TcpProxy(() => broker.Uri.Port) { HidesKeepAlive = true };
        await using var winner = new TestOutput();
        await using var others = new TestOutput();
        slow.Cut(staysDown: true);

        await using var first = new BackgroundLoop(token => KeepAsync("a", line, slow, winner, token));
        await using var second = new BackgroundLoop(token => KeepAsync("b", line, line, others, token));
        await using var third = new BackgroundLoop(token => KeepAsync("c", line, line, others, token));
        await PassAsync(delay);
        Assert.DoesNotContain(Here, $"{others}", StringComparison.Ordinal);
        slow.Restore();
        await PassAsync(s_afterNextCheck);

        Assert.Equal([ControllerChoice.Elsewhere, ControllerChoice.Elsewhere], NewsOf(others));
        Assert.Equal(Here, NewsOf(winner)[^1]);
        await using var person = await VisitAsync("person", line, TestContext.Current.CancellationToken);
        await person.RequireControllerAsync(TestContext.Current.CancellationToken);
    }

    private static string[] NewsOf(TestOutput output) =>
        Array.ConvertAll($"{output}".Split('\n', StringSplitOptions.RemoveEmptyEntries), static line => line["12:00:00".Length..].Trim());

    private static MqttOptions Through(TcpProxy line) => new() { Broker = new($"mqtt://127.0.0.1:{line.Port}") };

    private Task PassAsync(TimeSpan time) => Task.Delay(time, _clock, TestContext.Current.CancellationToken);

    private async Task<OperatorSession> VisitAsync(string name, TcpProxy line, CancellationToken token)
    {
        var session = await OperatorSession.VisitAsync(Through(line), name, Eventually.Limit, _clock, loggers: null, token);
        return new(session, new("controller"), Eventually.Limit) { Time = _clock };
    }

    private async Task KeepAsync(string name, TcpProxy line, TcpProxy ofController, TestOutput output, CancellationToken token)
    {
        using var folder = new TemporaryFolder();
        await using var session = await VisitAsync(name, line, token);
        var screen = new WatchScreen(new() { Output = output, Error = TextWriter.Null }, _clock);
        var keeper = new ControllerKeeper(new(folder.Path), Through(ofController), screen, _clock);
        await keeper.RunAsync(session, JobFolders.In(folder["state"], NullLogger.Instance), token);
    }
}
