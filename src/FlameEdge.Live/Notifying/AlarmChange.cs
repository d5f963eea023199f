namespace FlameEdge.Live.Notifying;

/// <summary>The alarm that a source has from now on. It may be the same as before.</summary>
/// <param name="Source">The device or agent.</param>
/// <param name="Alarm">Its alarm; null for none.</param>
internal sealed record AlarmChange(AlarmSource Source, LiveAlarm? Alarm)
{
    /// <inheritdoc cref="Notification.Ending"/>
    public string? Ending { get; init; }

    /// <inheritdoc cref="Notification.Reason"/>
    public string? Reason { get; init; }

    /// <summary>The cause that was accepted as a new level; null for none.</summary>
    public LiveAlarm? Accepted { get; init; }

    /// <summary>True if the alarm of all devices replaces the device's own alarm.</summary>
    public bool IsCovered { get; init; }

    /// <summary>True if the source is not watched any more.</summary>
    public bool IsGone { get; init; }
}
