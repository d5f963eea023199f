namespace FlameEdge.Live.Playing;

/// <summary>An incident in a recording.</summary>
/// <param name="Device">The device's name.</param>
/// <param name="Id">Identifies it among those of its device.</param>
/// <param name="From">When its first cause began.</param>
/// <param name="To">When it closed, or the device's last row.</param>
internal sealed record PlayedIncident(string Device, string Id, DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>Its alarms, the oldest first.</summary>
    public IReadOnlyList<PlayedAlarm> Alarms { get; init; } = [];

    /// <summary>True if it lasted until the device's last row.</summary>
    public bool IsOpen { get; init; } = true;

    /// <summary>How long it has rested.</summary>
    public TimeSpan Rested { get; init; }

    /// <summary>Why it has closed; null if the device was found normal, or the incident went on.</summary>
    public LiveAlarmEnd? End { get; init; }

    /// <summary>True if it has unusual behaviour.</summary>
    public bool IsUnusual => Alarms.Any(static alarm => alarm.IsUnusual);

    /// <summary>The first alarm of each kind, apart from missing values.</summary>
    public IReadOnlyList<PlayedAlarm> Faults =>
        [.. Alarms.Where(static alarm => !alarm.IsSilence).DistinctBy(static alarm => alarm.Alarm.Kind)];

    /// <summary>The reasons of <see cref="Faults"/>.</summary>
    public string Why => string.Join("; also ", Faults.Select(static alarm => alarm.Why));
}
