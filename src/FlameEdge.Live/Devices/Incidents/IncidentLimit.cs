using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;

namespace FlameEdge.Live.Devices.Incidents;

/// <summary>Keeps a broken limit in its incident until the machine is sound in the mode in which it broke. Not thread-safe.</summary>
/// <remarks>The fields of the limit do not count for that mode, because a lasting fault may have been learned as a mode itself.</remarks>
/// <param name="stored">The state of an earlier run; null for none.</param>
internal sealed class IncidentLimit(MonitorRules terms, DetectorEnsemble detectors, LimitWatch limits, AlarmMode mode, LimitMemory? stored)
{
    // Limits are checked at each reading, but the next window may still contain earlier readings.
    private readonly int _lag = terms.Window is { Samples: 1, Seconds: null } ? 0 : 2;
    private int _windowsOfCause = int.MaxValue;
    private int _windowsWithin;

    /// <summary>The state to store; null if the incident has no limit.</summary>
    public LimitMemory? Memory { get; private set; } = stored;

    public AlarmMode Mode => mode;

    /// <summary>The acknowledgement that holds for the limits that are broken at present; null if one is new.</summary>
    public DateTimeOffset? Acknowledged =>
        Memory is { HasRested: true } known && !limits.Faults.Fields.Except(known.Fields).Any() ? known.Cause.Acknowledged : null;

    private bool IsOver => mode.IsOver && (_windowsWithin >= _lag || !detectors.Baseline.Range.HasModes);

    /// <summary>Counts the time of a window.</summary>
    public void Take(float[] window, TimeSpan passed)
    {
        if (Memory is not { } known)
        {
            return;
        }

        _windowsWithin = Math.Min(_windowsWithin + 1, _lag);
        if (_windowsOfCause < _lag && limits.IsBroken)
        {
            mode.Begin(Without(window, known.Fields));
        }

        _windowsOfCause = Math.Min(_windowsOfCause, _lag) + 1;
        var others = Without(window, known.Fields);
        var hasValues = others.Index().Any(value => float.IsNaN(value.Item) && !float.IsNaN(window[value.Index]));
        mode.Take(others, passed, hasValues);
    }

    /// <summary>Records the present readings.</summary>
    public void Tick()
    {
        if (Memory is not null && limits.IsBroken)
        {
            _windowsWithin = 0;
            mode.NoteShown();
        }
    }

    /// <summary>Follows the cause while it is on. After a rest, only a further field renews it.</summary>
    /// <param name="window">The device's newest window; empty for none.</param>
    public void Follow(LiveAlarm cause, float[] window, DateTimeOffset utc)
    {
        var fields = limits.Faults.Fields;
        if (Memory is null)
        {
            _windowsOfCause = 0;
            mode.Begin(Without(window, fields));
        }

        Memory = Memory is { HasRested: true, Cause: var first } known
            ? known with
            {
                Cause = cause with { Time = first.Time, Renewed = fields.Except(known.Fields).Any() ? utc : first.Renewed },
                Fields = [.. known.Fields.Union(fields)],
            }
            : new(cause, [.. (Memory?.Fields ?? []).Union(fields)]);
    }

    /// <summary>Handles the end of the cause. Returns its reason, which is <c>resting</c> if the limit stays in the incident.</summary>
    public LiveAlarmEnd? End(LiveAlarmEnd? why)
    {
        if (why is null && Memory is not null && !IsOver)
        {
            Memory = Memory with { HasRested = true };
            return LiveAlarmEnd.Resting;
        }

        return Release(why ?? mode.Overdue)?.End ?? why;
    }

    /// <summary>Releases a limit whose cause has ended, if it is checked or gone. Returns that step; otherwise null.</summary>
    public AlarmEvent? TryRelease() =>
        Memory switch
        {
            null => null,
            { Fields: var fields } when Array.TrueForAll(fields, field => limits.Of(field).IsOff || !terms.Fields.Contains(field)) =>
                Release(LiveAlarmEnd.Removed("its limit was removed")),
            _ => IsOver ? Release(mode.Overdue) : null,
        };

    /// <summary>Removes the limit from the incident. Returns that step; null if there is no limit.</summary>
    public AlarmEvent? Release(LiveAlarmEnd? why)
    {
        var cause = Memory?.Cause;
        Memory = null;
        mode.Clear();
        return cause is null ? null : new(AlarmStep.Released, cause) { End = why };
    }

    /// <summary>Changes the cause that is kept, for an acknowledgement or another name.</summary>
    public void Change(Func<LiveAlarm, LiveAlarm> change) => Memory = Memory is null ? null : Memory with { Cause = change(Memory.Cause) };

    private float[] Without(float[] window, IReadOnlyList<string> fields) =>
        window.Length == 0
            ? window
            : terms.Without(
                window,
                terms
                    .Fields.Index()
                    .Where(field => fields.Contains(field.Item))
                    .Aggregate(0UL, static (bits, field) => bits | (1UL << field.Index))
            );
}
