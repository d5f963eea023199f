namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The signals that are derived from each value and compared with earlier days.</summary>
internal enum BandSignal
{
    /// <summary>The value itself.</summary>
    Record,

    /// <summary>The value minus its moving mean.</summary>
    Jump,

    /// <summary>The value minus what it usually is at this time of day.</summary>
    Clock,

    /// <summary>Its moving mean of the last hour. It shows a lasting change that is small beside the noise.</summary>
    Level,
}
