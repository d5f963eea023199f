namespace FlameEdge.Live.Playing;

/// <summary>The monitor's result for one window of a recording.</summary>
/// <param name="Device">The index of the window's device in the recording.</param>
/// <param name="Time">The time of its last row.</param>
/// <param name="Score">The value of <c>unusual</c> in the device's state; null while the monitor has no limit.</param>
/// <param name="IsInAlarm">True if the device had an alarm for unusual behaviour at this window, or got one before the next.</param>
/// <param name="Posted">When such an alarm was posted after this window and before the next; null if none was.</param>
internal readonly record struct PlayedWindow(int Device, DateTimeOffset Time, double? Score, bool IsInAlarm, DateTimeOffset? Posted)
{
    /// <summary>True if such an alarm rested at this window. It is then not in alarm.</summary>
    public bool IsResting { get; init; }

    /// <summary>True if the posted alarm is the first one for unusual behaviour in its incident.</summary>
    public bool OpensIncident { get; init; }
}
