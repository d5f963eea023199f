namespace FlameEdge.Telemetry;

/// <summary>What a report on <c>offlineTopic</c> means.</summary>
internal enum Availability
{
    /// <summary>The device is connected.</summary>
    Online,

    /// <summary>The device's gateway no longer reports it as offline. That does not show that the device works.</summary>
    Reachable,

    /// <summary>The device has gone offline within a minute of waking up.</summary>
    Asleep,

    /// <summary>The device is offline, and it is not known for how long it was awake.</summary>
    Offline,

    /// <summary>The device has gone offline after a longer time awake.</summary>
    Lost,
}
