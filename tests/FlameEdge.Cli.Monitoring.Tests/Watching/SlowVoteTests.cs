using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>A candidate whose subscription takes longer than a usual vote.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class SlowVoteTests
{
    private readonly VirtualClock _clock = new();

    [Theory]
    [InlineData(4)]
    [InlineData(20)]
    public async Task It_does_not_become_a_second_winner(int seconds)
    {
        var token = TestContext.Current.CancellationToken;
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new TcpProxy(() => broker.Uri.Port) { HidesKeepAlive = true };
        await using var first = await VisitAsync(line, "a");
        await using var second = await VisitAsync(line, "b");
        var quick = new ControllerVote(first.Bulletin, first.Agent, _clock);

        var slow = SlowVote(second, TimeSpan.FromSeconds(seconds)).WinsAsync(token);
        Assert.True(await _clock.RunAsync(quick.WinsAsync(token)));
        await using var announcement = quick.AnnounceWinner();

        Assert.False(await _clock.RunAsync(slow));
    }

    [Fact]
    public async Task It_wins_alone_even_if_it_never_receives_a_message()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new TcpProxy(() => broker.Uri.Port) { HidesKeepAlive = true };
        await using var session = await VisitAsync(line, "a");

        Assert.True(await _clock.RunAsync(SlowVote(session, Timeout.InfiniteTimeSpan).WinsAsync(TestContext.Current.CancellationToken)));
    }

    private ControllerVote SlowVote(MqttSession session, TimeSpan delay) =>
        new(new LateSubscriber(session.Bulletin, delay, _clock), session.Agent, _clock);

    private Task<MqttSession> VisitAsync(TcpProxy line, string name) =>
        OperatorSession.VisitAsync(
            new() { Broker = new($"mqtt://127.0.0.1:{line.Port}") },
            name,
            Eventually.Limit,
            _clock,
            loggers: null,
            TestContext.Current.CancellationToken
        );

    private sealed class LateSubscriber(IBulletin inner, TimeSpan delay, TimeProvider time) : IBulletin
    {
        public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken) =>
            inner.PostAsync(topic, json, cancellationToken);

        public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken) => inner.ClearAsync(topic, cancellationToken);

        public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
            inner.ReadAsync(topic, bound, cancellationToken);

        public async IAsyncEnumerable<Bulletin> WatchAsync(
            BulletinTopic topic,
            [EnumeratorCancellation] CancellationToken cancellationToken
        )
        {
            await Task.Delay(delay, time, cancellationToken);
            await foreach (var notice in inner.WatchAsync(topic, cancellationToken))
            {
                yield return notice;
            }
        }
    }
}
