using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;

namespace FlameEdge.Live.Devices;

/// <summary>Knows when a tick can change a device that receives nothing. Each timer of a device must count here.</summary>
internal sealed class DeviceTimers(
    DeviceClock clock,
    SilenceWatch silence,
    DetectorEnsemble detectors,
    ClassWatch classes,
    AlarmSources sources,
    FitSchedule fits
)
{
    private (int Alarm, int Usual, TimeSpan ChangesAt, bool IsOn, ulong Joined) _ticked;
    private int _sameTicks;

    /// <summary>True if the device has nothing whose length its ticks count.</summary>
    public bool IsIdle => sources.Alarm.OfIncident is null && !detectors.IsOn;

    // One timer can start the next. So a device with a cause needs a tick that follows no news and changes nothing.
    private bool IsSettled => _sameTicks >= (IsIdle ? 1 : 2);

    // These timers run only briefly, or only on an agent.
    private bool NeedsEachTurn =>
        classes.FollowsFault || sources.States.HasTimer || sources.Limits.HasTimer || sources.Alarm[CauseKind.Test] is not null;

    /// <summary>Records that something else than time may change the device.</summary>
    public void Unsettle() => _sameTicks = 0;

    /// <summary>Records a tick.</summary>
    public void NoteTick()
    {
        var ticked = (sources.Alarm.Version, IsIdle ? 0 : detectors.Version, detectors.TicksAt, detectors.IsOn, detectors.Checks.Joined);
        _sameTicks = ticked == _ticked ? Math.Min(_sameTicks + 1, 2) : 0;
        _ticked = ticked;
    }

    /// <summary>The time until its next fit, its limit of silence or a change of its alarm. A replay takes a turn then.</summary>
    public TimeSpan UntilDue(TimeSpan now)
    {
        var seen = clock.Seen(now);
        var due = Soonest.Of(
            sources.States.Faults.IsChanged ? TimeSpan.Zero : null,
            silence.Left(now),
            sources.Acceptance.UntilDue(now),
            sources.Incident.Behaviour is { Mark: not null, IsResting: false } ? sources.Incident.UntilStanding(seen) : null,
            detectors.ChangesAt - seen
        );
        return fits.SecondsLeft(now) is > 0 and var fit && fit < due.TotalSeconds ? TimeSpan.FromSeconds(fit) : due;
    }

    /// <summary>The time until a tick can change the device, apart from <see cref="UntilDue"/>; zero if each one can.</summary>
    public TimeSpan UntilTick(TimeSpan now, DateTimeOffset utc)
    {
        if (!IsSettled || NeedsEachTurn)
        {
            return TimeSpan.Zero;
        }

        var seen = clock.Seen(now);
        return Soonest.Of(
            silence.UntilChange(now),
            silence.IsSilent ? DeviceTurns.ForgottenAfter - silence.Lasted(now) : null,
            _ticked.ChangesAt == TimeSpan.MaxValue ? null : _ticked.ChangesAt - seen,
            IsIdle ? null : sources.Incident.UntilStanding(seen),
            sources.Incident.Life.ExpiresAt - utc
        );
    }

    /// <summary>The time until the timers of the device may have to be stored.</summary>
    public TimeSpan UntilSave(TimeSpan now) => detectors.Checks.Alarms.ChangingSince is null ? silence.UntilSave(now) : TimeSpan.Zero;
}
