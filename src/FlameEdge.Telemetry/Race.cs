namespace FlameEdge.Telemetry;

/// <summary>A ring of a rolling bearing. The numbers are stored, and sent in knowledge packets.</summary>
internal enum Race
{
    /// <summary>The lines show no race.</summary>
    None = 0,

    /// <summary>The ring in the housing.</summary>
    Outer = 1,

    /// <summary>The ring on the shaft.</summary>
    Inner = 2,
}
