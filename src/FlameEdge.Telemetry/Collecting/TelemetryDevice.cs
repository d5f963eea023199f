using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>The readings of one device that are not in a row yet.</summary>
/// <param name="name">Its name; empty if all messages are of one device.</param>
internal sealed class TelemetryDevice(string name)
{
    public string Name { get; } = name;

    /// <summary>Its name as a topic level, for datasets without a monitor.</summary>
    public string Level { get; } = DeviceName.LevelOf(name);

    /// <summary>The device name from the topic. It differs from the full name if messages name their devices.</summary>
    public string TopicName { get; set; } = name;

    /// <summary>When its last message came, in seconds on the clock of arrivals.</summary>
    public double LastMessageAt { get; set; }

    /// <summary>The number of consecutive recent messages that had none of the fields.</summary>
    public long WithoutFields { get; set; }

    /// <summary>True while its open window has only readings from before the agent's start.</summary>
    public bool IsRestored { get; set; }

    /// <summary>Orders its readings; null if messages bring no time.</summary>
    public required ReadingOrder? Order { get; init; }

    /// <summary>The last value of each field.</summary>
    public required LatestValues Latest { get; init; }

    /// <summary>The observer that needs no more single readings of this device.</summary>
    public IWindowObserver? Previewed { get; set; }

    /// <summary>The rate of each counter: [fields]. Null for a field that is not a counter.</summary>
    public required CounterRate?[] Counters { get; init; }

    /// <summary>Detects fields that only rise: [fields]. Null for a counter, and for a field that only labels need.</summary>
    public required RisingField?[] Rising { get; init; }

    /// <summary>Recognises failed reads: [fields].</summary>
    public required FailedReads[] Failed { get; init; }

    /// <summary>Its open window.</summary>
    public required IWindowCutter Windows { get; init; }

    /// <summary>The readings of its open window that the history lacks; null before the first.</summary>
    public OpenReadings? Open { get; set; }

    /// <summary>A second open window, for readings that are too late for the main one, with its last reading; null for none.</summary>
    public (IWindowCutter Windows, TimedReading Last)? Backlog { get; set; }
}
