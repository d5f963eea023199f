using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Playing;

/// <summary>An alarm in a recording, from the time it is published until it ends or is published again.</summary>
/// <param name="Device">The device's name.</param>
/// <param name="Alarm">The alarm that an agent would have published.</param>
/// <param name="To">When the alarm ended.</param>
/// <param name="IsOpen">True if it lasted until the device's last row.</param>
internal sealed record PlayedAlarm(string Device, LiveAlarm Alarm, DateTimeOffset To, bool IsOpen = false)
{
    /// <summary>The kind of the alarms that are scored.</summary>
    public const string Unusual = "unusual";

    /// <summary>When the alarm was published.</summary>
    public DateTimeOffset From => Alarm.Renewed ?? Alarm.Time;

    /// <summary>The alarm's reason: its text without the device's name and, for unusual behaviour, without the duration.</summary>
    public string Why =>
        IsUnusual && Alarm.Because.Count > 0 ? AlarmWords.Reasons(Alarm.Because) + Alarm.TextOf(Device).Race : Alarm.TextOf(Device).Words;

    /// <summary>Why the alarm has ended; null if the device was found normal, or the alarm went on.</summary>
    public LiveAlarmEnd? End { get; init; }

    /// <summary>The id of its incident.</summary>
    public string? IncidentId { get; init; }

    /// <summary>How long the cause has rested between <see cref="From"/> and <see cref="To"/>.</summary>
    public TimeSpan Rested { get; init; }

    /// <summary>True for missing values.</summary>
    public bool IsSilence => Alarm.Is(CauseKind.Silence);

    /// <summary>True for unusual behaviour.</summary>
    public bool IsUnusual => Alarm.Kind == Unusual;
}
