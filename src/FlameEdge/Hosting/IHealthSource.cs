namespace FlameEdge.Hosting;

/// <summary>A part of a host that the health checks ask, from any thread. Each text begins with the part's name.</summary>
internal interface IHealthSource
{
    /// <summary>What the part waits for, such as <c>the client: waiting for the broker</c>; null if it is ready.</summary>
    string? WhyNotReady { get; }

    /// <summary>Why only a restart helps; null while the part works or waits. A lost broker is no such reason.</summary>
    string? WhyNotLive => null;
}
