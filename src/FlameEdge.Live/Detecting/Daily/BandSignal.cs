namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The signals that are derived from each value and compared with earlier days.</summary>
internal enum BandSignal
{
    /// <summary>The value itself.</summary>
    Record,

    /// <summary>The value minus its moving mean.</summary>
    Jump,

    /// <summary>The value minus its usual level at this time of day.</summary>
    Clock,

    /// <summary>The value's moving mean over the last hour. It shows a lasting change that is small compared with the noise.</summary>
    Level,
}
