using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Hosting.Monitoring;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Live;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.Live.Running;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Live.Alarms;
using FlameEdge.Tests.Live.Notifying;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Live.Journal;

/// <summary>A gateway without a battery gets its time after the start.</summary>
[Collection(VirtualClock.Alone)]
public sealed class LateClockTests
{
    private static readonly TimeSpan s_turn = TimeSpan.FromSeconds(1);
    private readonly TestClock _true = new(new(2026, 12, 30, 8, 0, 0, TimeSpan.Zero));
    private volatile LiveAlarm? _alarm;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(20817)]
    [InlineData(2)]
    [InlineData(-1)]
    public async Task An_alarm_from_before_has_its_true_time_and_length_and_is_reported_once(int daysBehind)
    {
        var system = new WrongClock(_true) { Error = TimeSpan.FromDays(-daysBehind) };
        var clock = new RunClock(system, static () => null);
        var feed = new TestFeed();
        var board = new TestBoard { Posted = Note };
        await using var bench = new NotifyBench(_true, new MemoryStateStore());
        var journal = new AgentJournal(bench.State, clock);
        var notifier = await Notifier.StartAsync("gw", [new("missing")], bench.State, NullLogger.Instance, clock, Stop);
        await using var collector = new TelemetryCollector(feed, bench.State, system, static _ => { });
        await using var monitors = new LiveMonitors(
            collector,
            HostOf(board, bench.State, clock) with
            {
                Journal = journal,
                Notifier = notifier,
            }
        );
        var datasets = PlayedPlant.Datasets("'states':['leak']").Sources;
        Assert.Single(datasets);
        await collector.ApplyAsync(datasets, Stop);
        await monitors.ApplyAsync(PlayedPlant.Monitors("'alarm':{'when':{'leak':[true]}}").Monitors, datasets, isMetered: false, Stop);
        var began = default(DateTimeOffset);

        await TaskGroup.RunAsync(Stop, monitors.RunAsync, async token =>
        {
            feed.Publish("plant/a", """{"leak":true}""");
            await _true.SkipPausesAsync(s_turn, () => _alarm is not null);
            began = _alarm!.Time - system.Error; // It has just been raised.
            _true.Advance(TimeSpan.FromMinutes(2));
            system.Error = TimeSpan.Zero;
            await new ClockFollower(clock, notifier, journal, static _ => { }) { Monitors = monitors }.CheckAsync(token);
            await _true.SkipPausesAsync(s_turn, () => _alarm?.Time == began);
            feed.Publish("plant/a", """{"leak":false}""");
            await _true.SkipPausesAsync(s_turn, () => _alarm is null);
        });

        await notifier.DisposeAsync();
        var entries = (await journal.PagesAsync(days: 0.5)).Entries();
        Assert.Equal(["alarm", "ended"], entries.Select(static entry => entry.Event));
        Assert.InRange(entries[0].Time, began, entries[1].Time.AddMinutes(-1));
        Assert.Equal(began, entries[1].Since);
        var shown = await new StateHistory(bench.State, "plant").ReadAsync("a", _true.Start, _true.GetUtcNow(), Stop);
        Assert.InRange(shown.First(static one => one.Kind is not null).Time, began, entries[1].Time.AddMinutes(-1));
        var messages = await bench.StoredAsync();
        Assert.Equal(["began", "ended"], messages.Select(static message => message.State));
        Assert.Contains("This was 3 min ago.", NotificationText.Of(messages[0], began.AddSeconds(190)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Entries_in_files_are_corrected_too_and_those_of_earlier_runs_stay()
    {
        await using var state = new MemoryStateStore();
        await new AgentJournal(state, _true).WriteAsync([new("note", "earlier") { Time = _true.GetUtcNow() }], [], Stop);
        var system = new WrongClock(_true) { Error = DateTimeOffset.UnixEpoch - _true.Start };
        var clock = new RunClock(system, static () => null);
        var journal = new AgentJournal(state, clock);
        for (var day = 0; day < 3; day++)
        {
            _true.Advance(PlayedPlant.Day);
            await journal.WriteAsync(
                [new("paused", "for a week") { Time = clock.GetUtcNow(), Until = clock.GetUtcNow().AddDays(7) }],
                [],
                Stop
            );
            await journal.TidyAsync(Stop);
        }

        system.Error = TimeSpan.Zero;
        await journal.CorrectAsync(clock.TakeJump()!, Stop); // The clock has just jumped.

        var entries = (await new AgentJournal(state, _true).PagesAsync()).Entries();
        Assert.Equal([0, 1, 2, 3], entries.Select(entry => (entry.Time - _true.Start).TotalDays));
        Assert.Equal(_true.Start.AddDays(8), entries[1].Until);
    }

    [Theory]
    [InlineData(10, 0, true)]
    [InlineData(10, 8, false)]
    [InlineData(70, 0, false)]
    public void A_sleep_or_a_late_jump_of_a_plausible_clock_corrects_nothing(int minutes, int sleptHours, bool isCorrected)
    {
        var system = new WrongClock(_true);
        var slept = TimeSpan.Zero;
        var clock = new RunClock(system, () => _true.Elapsed + slept);
        _true.Advance(TimeSpan.FromMinutes(minutes));

        (system.Error, slept) = (TimeSpan.FromHours(8), TimeSpan.FromHours(sleptHours));

        Assert.Equal(isCorrected, clock.TakeJump() is not null);
        Assert.Equal(system.GetUtcNow(), clock.GetUtcNow());
    }

    private void Note(LiveTopic topic, string? json)
    {
        if (topic is { Kind: LiveKind.Alarm, Device: "a" })
        {
            _alarm = json is null ? null : JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm);
        }
    }

    private static MonitorHost HostOf(TestBoard board, IStateStore state, TimeProvider clock) =>
        new()
        {
            Agent = new("gw"),
            Board = board,
            State = state,
            DataFolder = ".",
            Open = static (_, _, _, _) => throw new InvalidOperationException("there is no model"),
            IsListening = static () => true,
            Refuse = static (_, _, _) => Task.CompletedTask,
            Tell = static _ => { },
            Time = clock,
        };
}
