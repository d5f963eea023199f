using FlameEdge.Live.Devices.Anomalies;

namespace FlameEdge.Live.Devices;

/// <summary>Decides when to store an alarm that is about to begin or end, so that a kill loses at most a minute of its timer.</summary>
/// <param name="now">The clock of <see cref="DeviceClock.Seen"/>, like all other times here.</param>
internal sealed class PendingAlarms(DetectorEnsemble detectors, ClassWatch classes, TimeSpan now)
{
    // Single windows of a fast sensor pass the limit often. They are not worth a write.
    private static readonly TimeSpan s_shortest = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_savedEvery = TimeSpan.FromMinutes(1);
    private TimeSpan? _storedUsual = detectors.Checks.Alarms.ChangingSince;
    private TimeSpan? _storedClass = classes.ChangingSince;
    private TimeSpan _storedAt = now;

    /// <summary>True if a pending change has not been stored for a minute, or a stored change is no longer pending.</summary>
    public bool IsSaveDue(TimeSpan at) =>
        IsDue(detectors.Checks.Alarms.ChangingSince, _storedUsual, at) || IsDue(classes.ChangingSince, _storedClass, at);

    /// <summary>Records that the device's state is being stored.</summary>
    public void NoteSave(TimeSpan at)
    {
        _storedUsual = detectors.Checks.Alarms.ChangingSince;
        _storedClass = classes.ChangingSince;
        _storedAt = at;
    }

    private bool IsDue(TimeSpan? since, TimeSpan? stored, TimeSpan at) =>
        (stored is not null && stored != since) || (at - since >= s_shortest && at - _storedAt >= s_savedEvery);
}
