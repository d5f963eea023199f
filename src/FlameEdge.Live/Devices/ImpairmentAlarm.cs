using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Journal;

namespace FlameEdge.Live.Devices;

/// <summary>The alarm for a dataset that the agent cannot see as a whole, and its place in the messages of <c>all</c>.</summary>
internal sealed class ImpairmentAlarm
{
    private readonly string _dataset;
    private readonly ImpairmentCause _cause;
    private readonly CauseLife _life;
    private DatasetMemory _stored = DatasetMemory.Empty;

    /// <param name="dataset">The telemetry dataset.</param>
    /// <param name="journal">The dataset's own part of the journal.</param>
    public ImpairmentAlarm(string dataset, DeviceJournal journal)
    {
        _dataset = dataset;
        _cause = new(dataset);
        _life = new(new(dataset), _cause, journal.Add);
        Journal = journal;
    }

    /// <summary>True while there is an alarm.</summary>
    public bool IsOn => _cause.Why is not null;

    public DeviceJournal Journal { get; }

    /// <summary>Restores the state of an earlier run; null for none.</summary>
    public void Restore(DatasetMemory? memory)
    {
        _life.Restore(memory?.Alarm);
        Journal.LastNote = memory?.Note;
        Journal.AcknowledgedBy = memory?.AcknowledgedBy;
        _stored = new(_life.Present, Journal.LastNote, Journal.AcknowledgedBy);
    }

    /// <summary>The state to store; null if it is unchanged.</summary>
    public DatasetMemory? TakeMemory()
    {
        if (_stored.Alarm == _life.Present && _stored.Note == Journal.LastNote)
        {
            return null;
        }

        _stored = new(_life.Present, Journal.LastNote, Journal.AcknowledgedBy);
        return _stored;
    }

    /// <summary>Sets the present cause; null for none.</summary>
    /// <param name="isPaused">True if all devices are paused.</param>
    /// <param name="now">The time since the monitor's start.</param>
    public void Update(string? why, bool isPaused, TimeSpan now, DateTimeOffset utc)
    {
        _cause.Set(why, isPaused);
        _life.Update(new(now, now, utc));
    }

    /// <summary>Marks the alarm as seen by a person. Returns false if there is none.</summary>
    public bool Acknowledge(LiveNote? note, DateTimeOffset utc)
    {
        if (_life.Present is not { } alarm)
        {
            return false;
        }

        _life.Acknowledge(utc);
        Journal.Add(new(AlarmStep.Acknowledged, alarm) { Note = note });
        return true;
    }

    /// <summary>The alarm to publish under <c>all</c>. If an alarm exists already, the cause is appended to its text.</summary>
    public LiveAlarm? AddTo(LiveAlarm? alarm) =>
        (_cause.Why, _life.Present, alarm) switch
        {
            (null, _, _) or (_, null, _) => alarm,
            ({ } why, { } own, null or { Kind: "test" }) => own.With(_dataset, new(why)),
            ({ } why, { } own, { } other) => other.WithPlain($"{other.Text}; {why}") with
            {
                Severity = AlarmWords.Major,
                Renewed = own.Time > (other.Renewed ?? other.Time) ? own.Time : other.Renewed,
                Acknowledged = LiveAlarm.AcknowledgementOf([own, other]),
            },
        };

    /// <summary>The state to publish under <c>all</c>.</summary>
    public LiveState AddTo(LiveState state)
    {
        state = state with { Note = Journal.LastNote ?? state.Note };
        return (_cause.Why, _life.Present) switch
        {
            (null, _) or (_, null) => state,
            ({ } why, { } own) when state.Alarm => state with
            {
                Text = $"{state.Text}; {why}",
                Causes = [.. state.Causes ?? [], new(own.Kind, why)],
                Acknowledged = own.Acknowledged is null ? null : state.Acknowledged,
                AcknowledgedBy = own.Acknowledged is null ? null : state.AcknowledgedBy,
            },
            ({ } why, { } own) => state with
            {
                Alarm = true,
                Text = why,
                Causes = [new(own.Kind, why)],
                Since = own.Time,
                Acknowledged = own.Acknowledged,
                AcknowledgedBy = own.Acknowledged is null ? null : Journal.AcknowledgedBy,
            },
        };
    }
}
