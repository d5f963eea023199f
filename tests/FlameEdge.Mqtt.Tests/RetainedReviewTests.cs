using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Channels.Presence;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;
using FlameEdge.Waiting;
using Microsoft.Extensions.Time.Testing;
using MQTTnet;

namespace FlameEdge.Mqtt.Tests;

/// <summary>What a tool's readers hold after a reconnect, at a simulated broker that sends retained messages only by name.</summary>
public sealed class RetainedReviewTests : IAsyncDisposable
{
    private const string Own = "f/fleet/tool/alive";
    private const string Sign = "f/fleet/gw/alive";
    private const string Alarm = "f/live/gw/pumps/p1/alarm";
    private const string Job = "f/job/wear/gw/state";

    private readonly FakeTimeProvider _time = new();
    private readonly TopicScheme _topics = new("f");
    private readonly ConcurrentDictionary<string, string> _retained = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<ReceivedTopic, string> _shown = new();
    private readonly ConcurrentQueue<string> _signs = new();
    private readonly TaskGroup _tasks = new(static error => Assert.Fail($"{error}"));
    private readonly HeldFacts _facts;
    private readonly RetainedReview _review;
    private volatile bool _isClogged;
    private int _echoes;

    public RetainedReviewTests()
    {
        _facts = new(new("tool"), "t", Show);
        _review = new(_facts, ReadAsync, EchoAsync, _time) { IsConnected = static () => true };
        _tasks.Add(_review.RunAsync);
        _facts.Begin(1, wasAwayLong: false);
        _review.Connected();
        Post(Own, Note("t", 1));
        Post(Sign, Note("a", 1));
        Post(Alarm, "hot");
        Post(Job, "running");
    }

    [Fact]
    public async Task After_a_power_cut_a_sender_is_unknown_then_lost_and_its_last_messages_stay_until_it_is_back()
    {
        _retained.Clear();
        Reconnect();

        await PassUntilAsync(() => Shown(Sign) == "lost");
        Assert.Equal(["online", "unknown", "lost"], _signs);
        Assert.Equal(("hot", "running"), (Shown(Alarm), Shown(Job)));

        Post(Sign, Note("b", 1));
        await PassUntilAsync(() => Shown(Alarm).Length == 0);
        Assert.Equal(("online", "running"), (Shown(Sign), Shown(Job))); // A standby posts no jobs.
    }

    [Fact]
    public async Task What_was_changed_or_deleted_during_a_break_of_the_line_follows_and_nobody_is_lost()
    {
        _retained[Alarm] = "hotter";
        _retained[Own] = Note("t", 1, AliveNote.Lost);
        _retained.TryRemove(Job, out _);
        Reconnect();

        await PassUntilAsync(() => Shown(Job).Length == 0);

        Assert.Equal(("online", "hotter"), (Shown(Sign), Shown(Alarm)));
        Assert.DoesNotContain("lost", _signs);
    }

    [Fact]
    public async Task A_sender_stays_unknown_while_the_line_is_too_slow_to_bring_its_heartbeat()
    {
        _isClogged = true;
        Reconnect();

        await PassUntilAsync(() => Volatile.Read(ref _echoes) > 10);
        Assert.Equal(["online", "unknown"], _signs);

        _isClogged = false;
        await PassUntilAsync(() => Shown(Sign) == "online");
        Assert.DoesNotContain("lost", _signs);
    }

    [Fact]
    public async Task A_heartbeat_that_a_crashed_broker_has_stored_counts_only_when_its_sender_speaks()
    {
        _retained.TryRemove(Job, out _);
        Reconnect();

        await PassUntilAsync(() => Volatile.Read(ref _echoes) >= 3);
        Assert.Equal(("unknown", "running"), (Shown(Sign), Shown(Job)));

        Post(Alarm, "still hot");
        Assert.Equal("online", Shown(Sign));
    }

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    private static string Note(string session, int connection, string state = AliveNote.Online) =>
        $$"""{"session":"{{session}}","connection":{{connection}},"state":"{{state}}"}""";

    private void Reconnect()
    {
        _review.Connecting();
        _facts.Begin(2, wasAwayLong: true);
        SendRetained(Own);
        Post(Own, Note("t", 2));
        _review.Connected();
    }

    private Task PassUntilAsync(Func<bool> holds) =>
        Eventually.HoldsAsync(() =>
        {
            _time.Advance(RetainedReview.Patience / 3);
            return holds();
        });

    private string Shown(string topic) => _shown[_topics.Read(topic)!];

    private void Show(ReceivedTopic topic, MqttApplicationMessage message, bool isInDoubt)
    {
        var json = message.Payload.ToArray();
        _shown[topic] = isInDoubt ? "unknown" : PresenceJson.ReadAlive(json)?.State ?? Encoding.UTF8.GetString(json);
        if (topic is AliveTopic { Agent.Value: "gw" })
        {
            _signs.Enqueue(_shown[topic]);
        }
    }

    private void Post(string topic, string text) => Send(topic, _retained[topic] = text, isRetained: false);

    private void SendRetained(string topic)
    {
        if (!_isClogged && _retained.TryGetValue(topic, out var text))
        {
            Send(topic, text, isRetained: true);
        }
    }

    private void Send(string topic, string text, bool isRetained) =>
        _facts.Take(_topics.Read(topic)!, MqttLink.ToMessage(topic, new(Encoding.UTF8.GetBytes(text)), isRetained));

    private Task ReadAsync(IReadOnlyList<string> topics, CancellationToken cancellationToken)
    {
        topics.ToList().ForEach(SendRetained);
        return Task.CompletedTask;
    }

    private Task EchoAsync(CancellationToken cancellationToken)
    {
        SendRetained(Own);
        Interlocked.Increment(ref _echoes);
        return Task.CompletedTask;
    }
}
