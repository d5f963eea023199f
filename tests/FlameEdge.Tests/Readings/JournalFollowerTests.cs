using FlameEdge.Client.Devices;
using FlameEdge.Feeding;
using FlameEdge.Live.Journal;
using FlameEdge.State;
using FlameEdge.Testing;
using static FlameEdge.AlarmChangeType;

namespace FlameEdge.Tests.Readings;

/// <summary>Both streams of alarms report what a journal cannot give them.</summary>
public class JournalFollowerTests
{
    private readonly TestClock _clock = new();
    private List<JournalEntry> _journal = [];
    private bool _isAway;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_follower_begins_at_its_time_and_reports_an_outage_once_and_each_gap()
    {
        Add(0, "old");
        _clock.Advance(TimeSpan.FromMinutes(1));
        var follower = new JournalFollower("hall", _clock.GetUtcNow(), ReadAsync, _clock);
        Add(1, "a");
        Assert.Equal([(Began, "a")], await NextAsync(follower));

        _isAway = true;
        Add(2, "b");
        Assert.Equal([(Delayed, null)], await NextAsync(follower));
        Assert.Empty(await NextAsync(follower));

        _isAway = false;
        Assert.Equal([(Began, "b")], await NextAsync(follower));
        Assert.Empty(await NextAsync(follower));

        Add(7, "c");
        Assert.Equal([(Missed, null), (Began, "c")], await NextAsync(follower));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task A_follower_notices_a_new_journal_that_is_shorter_or_longer_than_the_old_one(int entries)
    {
        var follower = new JournalFollower("hall", _clock.GetUtcNow(), ReadAsync, _clock);
        Assert.Empty(await NextAsync(follower));
        Add(0, "a");
        Add(1, "b");
        Assert.Equal([(Began, "a"), (Began, "b")], await NextAsync(follower));

        _journal = [];
        for (var number = 0; number < entries; number++)
        {
            Add(number, "new");
        }

        var changes = await NextAsync(follower);
        Assert.Equal([(Missed, null), .. Enumerable.Repeat((Began, (string?)"new"), entries)], changes);
    }

    [Fact]
    public async Task A_reader_that_is_far_behind_when_its_agent_stops_is_told_how_much_it_misses()
    {
        await using var state = new MemoryStateStore();
        var journal = new AgentJournal(state, _clock);
        var alarms = new LocalAlarms().Open("hall", journal);
        var entry = new JournalEntry("alarm", "hot")
        {
            Dataset = "presses",
            Device = "a",
            Time = _clock.GetUtcNow(),
        };
        await journal.WriteAsync([.. Enumerable.Repeat(entry, LocalAlarms.Kept + 5)], [], Token);
        await journal.TidyAsync(Token);
        await alarms.DisposeAsync();

        var changes = await alarms.WatchAsync(since: null, static _ => true, _clock, Token).ToListAsync(Token);

        Assert.Equal(Missed, changes[0].Type);
        Assert.StartsWith("5 entries", changes[0].Text, StringComparison.Ordinal);
        Assert.Equal(LocalAlarms.Kept, changes.Count(static change => change.Type == Began));
    }

    [Fact]
    public async Task Both_streams_resume_with_later_entries_that_have_earlier_times()
    {
        var since = _clock.GetUtcNow();
        Add(0, "before", minutesAgo: 90);
        Add(1, "live");
        Add(2, "backlog", minutesAgo: 60);
        Add(3, "recent", minutesAgo: 0.5);
        await using var state = new MemoryStateStore();
        var journal = new AgentJournal(state, _clock);
        await journal.WriteAsync([.. _journal.AsEnumerable().Reverse()], [], Token);
        var alarms = new LocalAlarms().Open("hall", journal);
        await alarms.DisposeAsync();
        var follower = new JournalFollower("hall", since, ReadAsync, _clock);

        var local = await alarms.WatchAsync(since, static _ => true, _clock, Token).ToListAsync(Token);

        Assert.Equal(["live", "backlog", "recent"], local.Select(static change => change.Device));
        Assert.Equal([(Began, "live"), (Began, "backlog"), (Began, "recent")], await NextAsync(follower));
        Assert.Empty(await NextAsync(follower));
    }

    private static async Task<(AlarmChangeType, string?)[]> NextAsync(JournalFollower follower) =>
        [.. (await follower.ReadAsync(isLost: false, Token)).Select(static change => (change.Type, change.Device))];

    private void Add(long number, string device, double minutesAgo = 0) =>
        _journal.Insert(
            0,
            new("alarm", "hot")
            {
                Number = number,
                Time = _clock.GetUtcNow().AddMinutes(-minutesAgo),
                Dataset = "presses",
                Device = device,
            }
        );

    private Task<JournalReading> ReadAsync(TimeSpan length, int most, long? known, CancellationToken cancellationToken)
    {
        var entries = _journal.Where(entry => entry.Time >= _clock.GetUtcNow() - length).Take(most);
        return Task.FromResult(_isAway ? new("hall", []) : new JournalReading("hall", [.. entries]) { IsAnswered = true });
    }
}
