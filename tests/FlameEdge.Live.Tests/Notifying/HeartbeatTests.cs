using FlameEdge.Live.Notifying;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

[Trait("group", "broker")]
public sealed class HeartbeatTests
{
    [Theory]
    [InlineData(true, 2L, 200, 2, 300)]
    [InlineData(true, null, 200, 2, 300)]
    [InlineData(true, 1L, 200, 1, 5)]
    [InlineData(false, 2L, 200, 1, 5)]
    [InlineData(true, 2L, 404, 2, 30)]
    public async Task The_agent_calls_only_with_its_broker_and_with_monitors_that_turn(
        bool hasBroker,
        long? turns,
        int status,
        int calls,
        int pause
    )
    {
        using var folder = new TemporaryFolder();
        using var log = new TestLog();
        await using var server = new WebhookServer();
        var token = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(folder["url"], server.Url.AbsoluteUri, token);
        var isFirst = true;
        var heartbeat = new Heartbeat(
            new(folder["url"], TimeSpan.FromMinutes(5)),
            () => isFirst || hasBroker,
            () => isFirst ? 1 : turns,
            new(log.CreateLogger("notify")),
            new TestClock()
        );
        await heartbeat.BeatAsync(token);
        isFirst = false;
        server.Respond = request => WebhookServer.Response(status, request.Path);

        Assert.Equal(TimeSpan.FromSeconds(pause), await heartbeat.BeatAsync(token));
        Assert.Equal(Enumerable.Repeat("GET", calls), server.Requests.Select(static request => request.Method));
        Assert.Equal(pause == 300, heartbeat.Status.IsWell);
        Assert.DoesNotContain(WebhookServer.Secret, $"{heartbeat.Status} {log}", StringComparison.Ordinal);
    }
}
