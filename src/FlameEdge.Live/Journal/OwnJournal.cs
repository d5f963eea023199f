using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Live.Journal;

/// <summary>Writes an agent's alarms about itself to its journal, and stores those that are on. Not thread-safe.</summary>
/// <param name="agent">The agent's name.</param>
internal sealed class OwnJournal(string agent, AgentJournal journal, IStateStore state, TimeProvider time)
{
    /// <summary>The collection of the alarms that are on, by kind.</summary>
    public const string Collection = "live_own";

    private readonly Dictionary<string, LiveAlarm?> _stored = new(StringComparer.Ordinal);
    private readonly Dictionary<string, StateChange> _unsaved = new(StringComparer.Ordinal);
    private readonly List<JournalEntry> _entries = [];

    /// <summary>The alarm of this kind that was on when the last run ended; null for none.</summary>
    public LiveAlarm? Find(string kind) => _stored.GetValueOrDefault(kind);

    /// <summary>Reads the alarms of the last run.</summary>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        try
        {
            foreach (var (kind, json) in await state.ListAsync(Collection, cancellationToken))
            {
                _stored[kind] = LiveJson.Default.LiveAlarm.TryRead(json);
            }
        }
        catch (StateException)
        {
            // The store reports its own fault, and the alarms must work without it.
        }
    }

    /// <summary>Adds a step to the next <see cref="SaveAsync"/> that succeeds.</summary>
    public void Add(AlarmEvent step)
    {
        Keep(step.Cause.Kind, step.Step == AlarmStep.Ended ? null : step.Cause);
        if (_entries.Count < AgentJournal.MaxWaiting)
        {
            new DeviceJournal(agent, (_, entry) => _entries.Add(entry with { Time = time.GetUtcNow() })).Add(step);
        }
    }

    /// <summary>Adds the present alarm of a kind to the next <see cref="SaveAsync"/> that succeeds; null for none.</summary>
    public void Keep(string kind, LiveAlarm? alarm) =>
        _unsaved[kind] = alarm is null
            ? new(Collection, kind, null)
            : new(Collection, kind, JsonSerializer.SerializeToUtf8Bytes(alarm, LiveJson.Default.LiveAlarm));

    /// <summary>Adds an entry about lost state to the next <see cref="SaveAsync"/> that succeeds.</summary>
    public void AddLoss(string text) => _entries.Add(new("lost", text) { Time = time.GetUtcNow() });

    /// <summary>Stores the added steps. If the disk refuses them, they wait for the next call.</summary>
    public async Task SaveAsync(CancellationToken cancellationToken)
    {
        if (_unsaved.Count + _entries.Count == 0)
        {
            return;
        }

        try
        {
            await journal.WriteAsync(_entries, [.. _unsaved.Values], cancellationToken);
            _entries.Clear();
            _unsaved.Clear();
            await journal.TidyAsync(cancellationToken);
        }
        catch (StateException)
        {
            // The store reports its own fault.
        }
    }
}
