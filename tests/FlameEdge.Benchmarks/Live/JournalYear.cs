using FlameEdge.LiteDb;
using FlameEdge.Live;
using FlameEdge.Live.Journal;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Benchmarks.Live;

/// <summary>Writes the journal of 200 machines over the last 399 days into an agent's state.</summary>
internal static class JournalYear
{
    private const int Machines = 200;
    private const int EntriesOfAlarm = 4;
    private const int AlarmsOfCommit = 10;

    public static async Task WriteAsync(string folder, int count)
    {
        var length = TimeSpan.FromDays(399);
        var time = new TestClock(TimeProvider.System.GetUtcNow() - length);
        await using var state = LiteDbStateStore.Open(folder, NullLogger.Instance);
        var journal = new AgentJournal(state, time);
        var entries = new DatasetJournal("first", time);
        foreach (var alarms in Enumerable.Range(0, count / EntriesOfAlarm).Chunk(AlarmsOfCommit))
        {
            foreach (var name in alarms.Select(static number => $"injection-moulder-{number % Machines}"))
            {
                var device = entries.Of(name, name);
                var alarm = LiveAlarm.Of(
                    CauseKind.Behaviour,
                    name,
                    new("unusual", TimeSpan.FromSeconds(30), ": oil_temp is 84.2, usually 58.1 to 66.9"),
                    "major",
                    time.GetUtcNow()
                );
                device.Add(new(AlarmStep.Began, alarm));
                time.Advance(length * EntriesOfAlarm / count);
                device.Add(new(AlarmStep.Acknowledged, alarm) { Note = new("I am on it", time.GetUtcNow()) });
                device.Note(new("The cooler was blocked, and is clean now.", time.GetUtcNow()));
                device.Add(AlarmEvent.Ended(alarm, null));
            }

            journal.Add(entries.Take());
            await journal.CommitAsync([], CancellationToken.None);
            await journal.TidyAsync(CancellationToken.None);
        }
    }
}
