using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Collects the state that one device needs after a restart, and knows when it must be stored again.</summary>
/// <param name="start">The monitor's clock when the device was created.</param>
internal sealed class DeviceCheckpoint(WatchedDevice device, ChangeWatch changes, TimeSpan start)
{
    private readonly PendingAlarms _pending = new(device.Detectors, device.Classes, start);
    private OpenQuestion? _savedQuestion = device.Question;
    private int _savedVersion = device.Causes.Version;

    /// <summary>True if the alarm, the incident or the question differs from the stored one.</summary>
    public bool IsOutdated => _savedVersion != device.Causes.Version || device.Question != _savedQuestion;

    /// <summary>True if a kill would lose too much of the device's timers, or of what it has learned.</summary>
    public bool IsDue(TimeSpan now) =>
        device.Silence.IsSaveDue(now) || _pending.IsSaveDue(device.Clock.Seen(now)) || device.Detectors.Checks.IsSaveDue;

    /// <summary>Returns the state to restore after a restart, which then counts as stored.</summary>
    public DeviceMemory Save(TimeSpan now, DateTimeOffset utc, bool isLast)
    {
        var (terms, detectors, seen) = (device.Terms, device.Detectors, device.Clock.Seen(now));
        var (sight, habit) = device.Silence.Save(now);
        _pending.NoteSave(seen);
        _savedQuestion = device.Question;
        _savedVersion = device.Causes.Version;
        var memory = new DeviceMemory
        {
            Name = device.Name,
            GivenName = device.Naming.Given,
            DescribedName = device.Naming.Described,
            Predecessor = terms.Predecessor,
            GivenPlace = device.Captions.GivenPlace,
            GivenFields = device.Captions.GivenFields,
            Scope = terms.Scope?.Only,
            OwnLevel = device.Level == DeviceName.LevelOf(device.Name) ? null : device.Level,
            Dataset = terms.Dataset,
            IsAnnounced = terms.IsAnnounced,
            WatchedSeconds = device.Clock.Age(now).TotalSeconds,
            SilentSeconds = device.IsSilent ? sight.QuietSeconds : 0,
            Sight = sight,
            Silence = habit,
            ClockBehind = device.Record.ClockBehind,
            Usual = detectors.Baseline.Save(seen),
            Unusual = detectors.Save(seen) with { Time = device.Targets.Newest?.Time },
            Checks = isLast || detectors.Checks.IsSaveDue ? detectors.Checks.Save() : null,
            Lessons = device.Lessons.Count,
            FitSeconds = device.Lessons.Fits.SecondsLeft(now),
            Classes = device.Classes.Save(seen),
            CorrectedClass = device.Classes.Corrected,
            Question = device.Question,
            Change = changes.Last,
            Bearing = device.Bearing?.Save(),
            Heard = device.LastValueTime(now, utc),
            Since = device.Transitions.Since,
            Paused = utc + (device.PausedUntil - now),
            PausedSeconds = (device.PausedUntil - now)?.TotalSeconds,
        };
        return device.Sources.Save(memory);
    }
}
