using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests.Connecting;

public sealed class RetainedDeletionTests
{
    private readonly RetainedOriginals _originals = new();
    private readonly TestClock _clock = new();
    private readonly List<(string Topic, int Bytes)> _sent = [];
    private readonly RetainedDeletions _deletions;
    private Action? _sending;

    public RetainedDeletionTests() => _deletions = new(_originals, PublishAsync, _clock);

    [Fact]
    public async Task Only_the_newest_deletions_are_kept()
    {
        Enumerable.Range(0, RetainedDeletions.Capacity + 1).ToList().ForEach(number => _deletions.Add($"alarm-{number}"));

        Assert.Equal(RetainedDeletions.Capacity, await RepeatAsync());
        Assert.DoesNotContain(("alarm-0", 0), _sent);
    }

    [Fact]
    public async Task A_deletion_outlasts_a_long_outage_and_ends_an_hour_after_it()
    {
        _deletions.Add("alarm");
        _clock.Advance(TimeSpan.FromDays(3));
        Assert.Equal(1, await RepeatAsync());
        _clock.Advance(TimeSpan.FromHours(1));

        Assert.Equal(1, await RepeatAsync());
        Assert.Equal(0, await RepeatAsync());
    }

    [Fact]
    public async Task A_new_message_wins_even_if_it_overtakes_the_repeat()
    {
        byte[] alarm = [1];
        _deletions.Add("alarm");
        _sending = () => _originals.Keep("alarm", alarm);

        await RepeatAsync();

        Assert.Equal([("alarm", 0), ("alarm", 1)], _sent);
        Assert.Equal(0, await RepeatAsync());
    }

    [Fact]
    public async Task A_broker_that_refuses_by_closing_the_connection_gets_no_further_repeat()
    {
        _deletions.Add("alarm");
        _deletions.Add("question");
        _sending = static () => throw new ChannelException("closed");

        Assert.Equal(1, await RepeatAsync());
        Assert.Equal(0, await RepeatAsync());
    }

    private async Task<int> RepeatAsync()
    {
        _sent.Clear();
        await _deletions.RepeatAsync(TestContext.Current.CancellationToken);
        return _sent.Count;
    }

    private Task<bool> PublishAsync(string topic, byte[] payload, CancellationToken cancellationToken)
    {
        _sent.Add((topic, payload.Length));
        _sending?.Invoke();
        return Task.FromResult(true);
    }
}
