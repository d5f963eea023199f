namespace FlameEdge.Live.Devices.Incidents;

/// <summary>The fixed limits that belong to a device's incident.</summary>
/// <param name="Cause">Their cause, with the times of its first start and of its last further field.</param>
/// <param name="Fields">The fields that have been beyond their limit.</param>
internal sealed record LimitMemory(LiveAlarm Cause, string[] Fields)
{
    /// <summary>True once the cause has ended during a rest.</summary>
    public bool HasRested { get; init; }
}
