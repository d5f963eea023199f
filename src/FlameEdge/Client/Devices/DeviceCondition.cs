namespace FlameEdge.Client.Devices;

/// <summary>The condition of a watched device, ordered with the most urgent first.</summary>
internal enum DeviceCondition
{
    /// <summary>There is an alarm.</summary>
    Alarm,

    /// <summary>The device's agent is lost, or has not reported since a reconnect.</summary>
    Unknown,

    /// <summary>The device sends no values.</summary>
    Silent,

    /// <summary>A person has paused the monitoring.</summary>
    Paused,

    /// <summary>The device sends values and has no alarm.</summary>
    Ok,

    /// <summary>The device is no longer watched.</summary>
    Gone,
}
