namespace FlameEdge.Live.Detecting;

/// <summary>How far an anomaly has come, by <c>raiseAfter</c> and <c>clearAfter</c>.</summary>
internal enum Severity
{
    Normal,

    /// <summary>The anomaly has not lasted for <c>raiseAfter</c> yet.</summary>
    Pending,

    /// <summary>The anomaly has ended, but less than <c>clearAfter</c> ago.</summary>
    Clearing,

    /// <summary>The anomaly has lasted, and is still there.</summary>
    Alarm,
}
