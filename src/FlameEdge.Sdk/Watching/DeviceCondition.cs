namespace FlameEdge.Watching;

/// <summary>How a watched device is. What needs attention comes first.</summary>
internal enum DeviceCondition
{
    /// <summary>There is an alarm.</summary>
    Alarm,

    /// <summary>Its agent is lost.</summary>
    Unknown,

    /// <summary>It sends no values.</summary>
    Silent,

    /// <summary>People have paused it.</summary>
    Paused,

    /// <summary>It sends, and there is no alarm.</summary>
    Ok,

    /// <summary>It is watched no longer.</summary>
    Gone,
}
