using FlameEdge.Live;
using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Journal;

/// <summary>One run stores an hour. After 20 minutes the next begins with a wrong clock, which is set half an hour later.</summary>
public sealed class HistoryShiftTests
{
    private static readonly string[] s_values = ["heat"];
    private readonly TestClock _true = new(new(2026, 12, 30, 22, 30, 0, TimeSpan.Zero));

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(-20817 * 24 * 60)]
    [InlineData(-45)]
    [InlineData((-7 * 24 * 60) - 45)]
    [InlineData(-8 * 24 * 60)]
    [InlineData(-3)]
    [InlineData(13)]
    [InlineData(24 * 60)]
    public async Task Each_row_ends_at_its_true_time_and_those_of_the_earlier_run_stay(int wrongMinutes)
    {
        await using var state = new MemoryStateStore();
        await RecordAsync(state, _true, minutes: 60);
        _true.Advance(TimeSpan.FromMinutes(20));
        var system = new WrongClock(_true) { Error = TimeSpan.FromMinutes(wrongMinutes) };
        var clock = new RunClock(system, static () => null);
        await using var history = new HistoryBeforeRun(state, clock);
        await RecordAsync(history, clock, minutes: 30);
        system.Error = TimeSpan.Zero;

        await HistoryShift.MoveAsync(history, "pumps", s_values, ["a", "silent"], clock.TakeJump()!, Stop); // The clock has just jumped.

        // Each value is the true minute in which it was recorded.
        var (from, to) = (_true.Start.AddDays(-2), _true.Start.AddDays(2));
        int[] minutes = [.. Enumerable.Range(0, 60), .. Enumerable.Range(80, 30)];
        var rows = await new LiveHistory(state, "pumps", s_values).ReadAsync("a", from, to, Stop);
        Assert.Equal(minutes.Select(static minute => (minute, minute)), rows.Select(row => (MinuteOf(row.Time), (int)row.Values[0])));
        (int, string?)[] texts = [.. minutes.Where(static minute => minute % 10 == 0).Select(static minute => (minute, $"{minute}"))];
        var shown = await new StateHistory(state, "pumps").ReadAsync("a", from, to, Stop);
        Assert.Equal(texts, shown.Select(one => (MinuteOf(one.Time), one.Text)));
        var changes = await new ChangeHistory(state, "pumps").ReadAsync("a", from, to, Stop);
        Assert.Equal(texts, changes.Select(one => (MinuteOf(one.Time), one.Text)));
    }

    [Fact]
    public async Task The_notes_are_dropped_once_the_clock_is_trusted()
    {
        await using var state = new MemoryStateStore();
        await using var history = new HistoryBeforeRun(state, new(_true, static () => null));

        await RecordAsync(history, _true, minutes: 59);
        var wasEmpty = history.Documents.IsEmpty;
        await RecordAsync(history, _true, minutes: 2);

        Assert.Equal((false, true), (wasEmpty, history.Documents.IsEmpty));
    }

    private int MinuteOf(DateTimeOffset time) => (int)(time - _true.Start).TotalMinutes;

    private async Task RecordAsync(IStateStore state, TimeProvider clock, int minutes)
    {
        var windows = new LiveHistory(state, "pumps", s_values);
        var states = new StateHistory(state, "pumps");
        var changes = new ChangeHistory(state, "pumps");
        for (var count = 0; count < minutes; count++)
        {
            var (now, minute) = (clock.GetUtcNow(), MinuteOf(_true.GetUtcNow()));
            await windows.AddAsync([("a", new HistoryRow(now, [minute], IsUnusual: false))], Stop);
            if (minute % 10 == 0)
            {
                await states.AddAsync(
                    [
                        (
                            "a",
                            new LiveEarlierState
                            {
                                Time = now,
                                Kind = "limit",
                                Text = $"{minute}",
                            }
                        ),
                    ],
                    Stop
                );
                await changes.AddAsync([("a", new LiveStateChange(now, "door", $"{minute}"))], now, Stop);
            }

            _true.Advance(TimeSpan.FromMinutes(1));
        }
    }
}
