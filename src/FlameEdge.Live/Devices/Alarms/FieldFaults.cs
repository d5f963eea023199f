using FlameEdge.Live.Journal;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>A cause that consists of faults of single fields, as states and fixed limits have them.</summary>
/// <remarks>A fault is shown for one turn at least, also if the next message has already ended it.</remarks>
/// <param name="shown">The device's name in messages.</param>
/// <param name="stored">The text of each fault of an earlier run, by field; null for none.</param>
internal sealed class FieldFaults(CauseKind kind, ShownName shown, IReadOnlyDictionary<string, string>? stored) : ICauseSource
{
    private readonly List<Fault> _faults = [.. stored?.Select(static one => new Fault(one.Key, one.Value)) ?? []];
    private bool _isRemoved;

    /// <summary>True if the next turn changes the cause.</summary>
    public bool IsChanged { get; private set; }

    /// <summary>The fields that have a fault.</summary>
    public IReadOnlyList<string> Fields => [.. _faults.Select(static fault => fault.Field)];

    /// <summary>True if a field's fault has begun or ended since the last turn.</summary>
    public bool IsWaiting(string field) => IsChanged && _faults.Exists(fault => fault.Field == field && (fault.IsNew || fault.IsOver));

    /// <summary>True if a field has a fault that no turn has shown.</summary>
    public bool IsNew(string field) => _faults.Exists(fault => fault.Field == field && fault.IsNew);

    /// <summary>Begins a field's fault, or changes its text.</summary>
    public void Set(string field, string text)
    {
        var known = _faults.Find(fault => fault.Field == field);
        if (known?.Text == text)
        {
            known.IsOver = false;
            return;
        }

        _faults.RemoveAll(fault => fault.Field == field);
        _faults.Insert(0, new(field, text) { IsNew = true });
        IsChanged = true;
    }

    /// <summary>Ends a field's fault, if it has one.</summary>
    /// <param name="isRemoved">True if its rule is gone; false if the field was found normal.</param>
    public void Clear(string field, bool isRemoved = false)
    {
        foreach (var fault in _faults)
        {
            if (fault.Field == field)
            {
                fault.IsOver = true;
                _isRemoved |= isRemoved;
                IsChanged = true;
            }
        }
    }

    /// <summary>Writes new faults only to the journal, and drops those that are over, because the device is paused.</summary>
    public void Pause(DeviceJournal journal)
    {
        foreach (var fault in _faults.Where(static fault => fault.IsNew))
        {
            journal.Mute(kind, fault.Text);
            fault.IsNew = false;
        }

        _faults.RemoveAll(static fault => fault.IsOver);
        _isRemoved = false;
        IsChanged = false;
    }

    /// <summary>The state to restore after a restart; null without a fault.</summary>
    public Dictionary<string, string>? Save() =>
        _faults.FindAll(static fault => !fault.IsOver) is [_, ..] on
            ? on.ToDictionary(static fault => fault.Field, static fault => fault.Text, StringComparer.Ordinal)
            : null;

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time)
    {
        _faults.RemoveAll(static fault => fault is { IsOver: true, IsNew: false });
        _isRemoved &= cause is not null;
        IsChanged &= _faults.Count > 0;
        return _faults.Count > 0 ? Verdict.Present : Verdict.Absent;
    }

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        if (cause is not null && !IsChanged)
        {
            return cause;
        }

        var text = new CauseText(
            AlarmWords.Some(_faults.ConvertAll(static fault => fault.IsOver ? $"{fault.Text} (already over)" : fault.Text))
        );
        var renewed = _faults.Exists(static fault => fault.IsNew) ? time.Utc : cause?.Renewed;
        _faults.ForEach(static fault => fault.IsNew = false);
        IsChanged = _faults.Exists(static fault => fault.IsOver);
        return cause is null
            ? LiveAlarm.Of(kind, shown.Text, text, AlarmWords.Major, time.Utc)
            : cause.With(shown.Text, text) with
            {
                Renewed = renewed,
            };
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) =>
        _isRemoved ? LiveAlarmEnd.Removed(kind == CauseKind.Limit ? "its limit was removed" : "its rule was removed") : null;

    private sealed record Fault(string Field, string Text)
    {
        public bool IsNew { get; set; }

        public bool IsOver { get; set; }
    }
}
