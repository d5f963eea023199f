using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Workers meet at a single broker that lacks retained messages or loses their notes, and then send nothing more.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class PresenceQuestionTests : IAsyncLifetime
{
    private static readonly TimeSpan s_longestPause = TimeSpan.FromSeconds(70);
    private static readonly TimeSpan s_timeout = TimeSpan.FromHours(2);
    private readonly HostedBroker _broker = new();
    private readonly TestClock _clock = new();
    private readonly Fleet _fleet = new(1);

    private int Notes => _broker.Published.Count(IsNote);

    public async ValueTask InitializeAsync() => await _broker.StartAsync();

    public ValueTask DisposeAsync() => _broker.DisposeAsync();

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task Workers_meet_without_retained_messages(int lostNotes)
    {
        _broker.SendsRetained = false;
        _broker.Loses = topic => IsNote(topic) && Notes < lostNotes;
        await using var hub = await ConnectAsync(_fleet.AggregatorAgent);
        await using var device = await ConnectAsync(_fleet.TrainerAgent(0));
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), _fleet.AggregatorEnd());
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), _fleet.TrainerEnd(0));

        await _clock.SkipPausesAsync(s_longestPause, () => trainer.Channel.Peers.Count + aggregator.Channel.Peers.Count == 2);

        Assert.InRange(_clock.Elapsed.TotalSeconds, lostNotes == 0 ? 0 : 5, lostNotes == 0 ? 10 : 60);
    }

    [Fact]
    public async Task A_worker_keeps_its_peer_after_a_reconnect_without_retained_messages()
    {
        await using var line = new LineProxy(() => _broker.Port);
        await using var hub = await ConnectAsync(_fleet.AggregatorAgent);
        await using var device = await ConnectAsync(_fleet.TrainerAgent(0), line.Port);
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), _fleet.AggregatorEnd());
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), _fleet.TrainerEnd(0));
        await PassUntilAsync(minutes: 2);

        var before = Notes;
        _broker.SendsRetained = false;
        line.End(withReset: true);
        await PassUntilAsync(minutes: 4);

        Assert.Single(trainer.Events);
        Assert.Equal(before + 2, Notes);
    }

    [Fact]
    public async Task Workers_that_see_each_other_repeat_nothing()
    {
        await using var hub = await ConnectAsync(_fleet.AggregatorAgent);
        await using var device = await ConnectAsync(_fleet.TrainerAgent(0));
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), _fleet.AggregatorEnd());
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), _fleet.TrainerEnd(0));

        await PassUntilAsync(minutes: 5);

        // Two heartbeats, two records, two questions, and the answer to the second.
        Assert.Equal(7, _broker.Published.Count);
    }

    [Fact]
    public async Task A_peer_that_stays_away_is_asked_ever_less_often()
    {
        await using var hub = await ConnectAsync(_fleet.AggregatorAgent);
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), _fleet.AggregatorEnd());

        await PassUntilAsync(minutes: 30);

        // One question at the start. The pauses of 5, 10 … 640 s take 21 minutes, and the next one takes as long.
        Assert.Equal(1 + 8, Notes);
    }

    // A worker's record ends with its name, which has an underscore.
    private static bool IsNote(string topic) =>
        topic.StartsWith("flameedge/here/", StringComparison.Ordinal) && !topic.Contains('_', StringComparison.Ordinal);

    private Task PassUntilAsync(int minutes) => _clock.SkipPausesAsync(s_longestPause, () => _clock.Elapsed.TotalMinutes >= minutes);

    private Task<MqttSession> ConnectAsync(AgentId agent, int? port = null)
    {
        var options = new MqttOptions
        {
            Broker = new($"mqtt://127.0.0.1:{port ?? _broker.Port}"),
            ConnectTimeout = s_timeout,
            StartTimeout = s_timeout,
            KeepAlive = s_timeout,
        };
        return MqttSession.ConnectAsync(options, agent, _clock, cancellationToken: TestContext.Current.CancellationToken);
    }
}
