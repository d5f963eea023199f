namespace FlameEdge.Live;

/// <summary>The causes of a device's alarm, in the order of <see cref="LiveAlarm.Kinds"/>.</summary>
internal enum CauseKind
{
    /// <summary>The device itself reports a fault.</summary>
    State,

    /// <summary>A reading is beyond a fixed limit.</summary>
    Limit,

    /// <summary>Values are missing.</summary>
    Silence,

    /// <summary>A model names a fault.</summary>
    Class,

    /// <summary>A check finds unusual behaviour.</summary>
    Behaviour,

    /// <summary>A person has asked for a test.</summary>
    Test,
}
