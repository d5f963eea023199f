namespace FlameEdge.Control.Fleet;

/// <summary>Figures of the messages and rows that an agent has collected for a telemetry dataset.</summary>
public sealed record TelemetryFigures
{
    /// <summary>Messages since the agent's start.</summary>
    public required long Messages { get; init; }

    /// <summary>Stored rows by class. Above 20 classes, <c>others</c> is the sum of the smallest.</summary>
    public required IReadOnlyDictionary<string, int> Rows { get; init; }

    /// <summary>Windows since the agent's start, for a dataset without labels.</summary>
    public long? Windows { get; init; }

    /// <summary>Numbers of drops since the agent's start, by reason and field, such as <c>malformed temperature</c>.</summary>
    public required IReadOnlyDictionary<string, long> Dropped { get; init; }

    /// <summary>A device for which the monitor lacks values, and the number of other such devices. Missing if there is none.</summary>
    public string? Blind { get; init; }

    /// <summary>
    /// Why the dataset's messages are not read or are mostly dropped, or why its rows are not stored. Missing without such a fault.
    /// </summary>
    public string? Fault { get; init; }

    /// <summary>The percentage of the dataset's recent messages that were lost, from 0 to 100.</summary>
    public int? DroppedPercent { get; init; }

    /// <summary>The progress towards the dataset's first window or row. Missing if it does not wait for time or samples.</summary>
    public string? Waiting { get; init; }

    /// <summary>Rows that do not fit the present settings, and return with their own. Missing if there are none.</summary>
    public int? SetAside { get; init; }

    /// <summary><c>true</c> if the rows hold raw samples. Missing otherwise.</summary>
    public bool? Raw { get; init; }

    /// <summary><c>images</c> or <c>wav</c> if the messages are pictures or clips. Missing otherwise.</summary>
    public string? Format { get; init; }
}
