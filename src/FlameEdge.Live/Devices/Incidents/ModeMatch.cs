namespace FlameEdge.Live.Devices.Incidents;

/// <summary>How the machine's operating mode compares with the one in which an alarm began.</summary>
internal enum ModeMatch
{
    Same,
    Other,

    /// <summary>The machine is in another mode, and a check has gone on there.</summary>
    OtherWithAnomaly,

    /// <summary>The machine sends nothing, and that raises no alarm.</summary>
    Standstill,

    /// <summary>The alarm's mode has not come back for days.</summary>
    Overdue,
}
