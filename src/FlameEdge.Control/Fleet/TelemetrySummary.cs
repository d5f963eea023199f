namespace FlameEdge.Control.Fleet;

/// <summary>The telemetry of an agent that has too many datasets to report each one.</summary>
public sealed record TelemetrySummary
{
    /// <summary>Number of datasets.</summary>
    public required int Count { get; init; }

    /// <summary>Number of datasets that get no messages, drop most of them, or have another fault.</summary>
    public required int Faulty { get; init; }

    /// <summary>Figures of the faulty datasets, as many as fit.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures>? Worst { get; init; }
}
