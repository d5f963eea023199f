namespace FlameEdge.Control.Fleet;

/// <summary>What an agent has collected for a telemetry dataset.</summary>
public sealed record TelemetryFigures
{
    /// <summary>Messages since the agent's start.</summary>
    public required long Messages { get; init; }

    /// <summary>Stored rows by class. Above 20 classes, <c>others</c> is the sum of the smallest.</summary>
    public required IReadOnlyDictionary<string, int> Rows { get; init; }

    /// <summary>Windows since the agent's start, for a dataset without labels.</summary>
    public long? Windows { get; init; }

    /// <summary>What was dropped since the agent's start, by reason and field, such as <c>malformed temperature</c>.</summary>
    public required IReadOnlyDictionary<string, long> Dropped { get; init; }

    /// <summary>A device whose values its monitor misses, and how many more there are. Missing if there is none.</summary>
    public string? Blind { get; init; }

    /// <summary>Why its messages are not read or mostly dropped, or its rows not stored. Missing without such a fault.</summary>
    public string? Fault { get; init; }

    /// <summary>The share of its recent messages that were lost, from 0 to 100. Older agents do not report it.</summary>
    public int? DroppedPercent { get; init; }

    /// <summary>The progress towards the dataset's first window or row. Missing if it does not wait for time or samples.</summary>
    public string? Waiting { get; init; }
}
