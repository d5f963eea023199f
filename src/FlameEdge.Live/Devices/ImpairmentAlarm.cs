using FlameEdge.Live.Journal;

namespace FlameEdge.Live.Devices;

/// <summary>The alarm for a dataset that the agent cannot see as a whole.</summary>
/// <remarks>Each run detects the cause again. If it does so soon, the stored alarm goes on with its time and acknowledgement.</remarks>
/// <param name="dataset">The telemetry dataset.</param>
/// <param name="journal">The dataset's own part of the journal.</param>
internal sealed class ImpairmentAlarm(string dataset, DeviceJournal journal)
{
    // Even with six bytes for each character, the text fits a retained message.
    private const int LongestText = 400;

    private static readonly TimeSpan s_foundAgainWithin = TimeSpan.FromMinutes(5);

    private string? _why;
    private LiveAlarm? _alarm;
    private DatasetMemory _stored = DatasetMemory.Empty;

    /// <summary>True while there is an alarm.</summary>
    public bool IsOn => _why is not null;

    public DeviceJournal Journal => journal;

    /// <summary>Restores the state of an earlier run; null for none.</summary>
    public void Restore(DatasetMemory? memory)
    {
        _stored = memory ?? DatasetMemory.Empty;
        _alarm = _stored.Alarm;
        journal.LastNote = _stored.Note;
    }

    /// <summary>The state to store; null if it is unchanged.</summary>
    public DatasetMemory? TakeMemory()
    {
        if (_stored.Alarm == _alarm && _stored.Note == journal.LastNote)
        {
            return null;
        }

        _stored = new(_alarm, journal.LastNote);
        return _stored;
    }

    /// <summary>Sets the present cause; null for none. A changed text does not start a new alarm.</summary>
    /// <param name="isPaused">True if all devices are paused.</param>
    /// <param name="now">The time since the monitor's start.</param>
    public void Update(string? why, bool isPaused, TimeSpan now, DateTimeOffset utc)
    {
        var wasOn = IsOn;
        _why = isPaused ? null : why?[..Math.Min(why.Length, LongestText)];
        if (IsOn && _alarm is null)
        {
            // Released tools and dashboards know this kind, and it means the same to people: values are missing.
            _alarm = LiveAlarm.Of(CauseKind.Silence, $"{dataset}: {_why}", AlarmWords.Major, utc);
            journal.Alarm(null, _alarm);
        }
        else if (!IsOn && _alarm is not null && (wasOn || now > s_foundAgainWithin))
        {
            journal.End(_alarm, isPaused ? LiveAlarmEnd.Paused : null);
            _alarm = null;
        }
    }

    /// <summary>Marks the alarm as seen by a person. Returns false if there is none.</summary>
    public bool Acknowledge(LiveNote? note, DateTimeOffset utc)
    {
        if (_alarm is null)
        {
            return false;
        }

        _alarm = _alarm with { Acknowledged = utc };
        journal.Acknowledge(_alarm, note);
        return true;
    }

    /// <summary>The alarm to publish under <c>all</c>. If an alarm exists already, the cause is appended to its text.</summary>
    public LiveAlarm? AddTo(LiveAlarm? alarm) =>
        (IsOn ? _alarm : null, alarm) switch
        {
            (null, _) => alarm,
            ({ } own, null or { Kind: "test" }) => own with { Text = $"{dataset}: {_why}" },
            ({ } own, { } other) => other with
            {
                Text = $"{other.Text}; {_why}",
                Severity = AlarmWords.Major,
                Renewed = own.Time > (other.Renewed ?? other.Time) ? own.Time : other.Renewed,
                Acknowledged = LiveAlarm.AcknowledgementOf([own, other]),
            },
        };

    /// <summary>The state to publish under <c>all</c>.</summary>
    public LiveState AddTo(LiveState state)
    {
        state = state with { Note = journal.LastNote ?? state.Note };
        return (_why, _alarm) switch
        {
            (null, _) or (_, null) => state,
            (_, { } own) when state.Alarm => state with
            {
                Text = $"{state.Text}; {_why}",
                Acknowledged = own.Acknowledged is null ? null : state.Acknowledged,
            },
            ({ } why, { } own) => state with { Alarm = true, Text = why, Since = own.Time, Acknowledged = own.Acknowledged },
        };
    }
}
