namespace FlameEdge.Telemetry;

/// <summary>The meaning of an answer for one class at one device.</summary>
internal enum ClassJudgement
{
    /// <summary>The device shows this class.</summary>
    Right,

    /// <summary>The alarm was false: the device behaves as usual.</summary>
    Usual,

    /// <summary>The alarm named the wrong fault.</summary>
    OtherFault,

    /// <summary>People have taken back their answer that the alarm was false.</summary>
    TakenBack,
}
