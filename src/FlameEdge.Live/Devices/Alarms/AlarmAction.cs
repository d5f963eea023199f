namespace FlameEdge.Live.Devices.Alarms;

/// <summary>What becomes of the alarm for unusual behaviour, and so of its incident.</summary>
internal enum AlarmAction
{
    /// <summary>The alarm ends, or none begins. The incident closes with its last cause.</summary>
    Clear,

    /// <summary>The alarm begins, goes on, or wakes from its rest.</summary>
    Raise,

    /// <summary>The incident stays open until the machine is checked in the mode in which the alarm began.</summary>
    Rest,

    /// <summary>The alarm stays as it is, because it cannot be checked.</summary>
    Keep,
}
