namespace FlameEdge.Live.Devices.Alarms;

/// <summary>What a source knows about its cause.</summary>
internal enum Verdict
{
    /// <summary>The cause is not there. Only this ends it.</summary>
    Absent,

    /// <summary>The cause is there.</summary>
    Present,

    /// <summary>The source lacks a value, a window or a model. The cause stays as it is.</summary>
    CannotTell,
}
