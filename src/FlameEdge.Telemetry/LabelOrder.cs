namespace FlameEdge.Telemetry;

/// <summary>An answer or a correction. They share a queue, because their order matters.</summary>
/// <param name="Level">The device as a topic level.</param>
internal abstract record LabelOrder(string Level)
{
    /// <summary>The name that the sender has given; null for none.</summary>
    public string? By { get; init; }
}
