namespace FlameEdge.Live.Detecting.Daily;

/// <summary>What is made of each value before it is compared with earlier days.</summary>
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
