namespace FlameEdge.Telemetry;

/// <summary>What an answer says about a class at a device.</summary>
internal enum ClassJudgement
{
    /// <summary>The device shows this class.</summary>
    Right,

    /// <summary>Its alarm was false: the device behaves as usual.</summary>
    Usual,

    /// <summary>Its alarm has named the wrong fault.</summary>
    OtherFault,
}
