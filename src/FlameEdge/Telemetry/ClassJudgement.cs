namespace FlameEdge.Telemetry;

/// <summary>The meaning of an answer for one class at one device.</summary>
internal enum ClassJudgement
{
    /// <summary>The device shows this class.</summary>
    Right,

    /// <summary>Its alarm was false: the device behaves as usual.</summary>
    Usual,

    /// <summary>Its alarm has named the wrong fault.</summary>
    OtherFault,
}
