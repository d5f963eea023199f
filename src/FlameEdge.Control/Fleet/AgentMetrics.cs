namespace FlameEdge.Control.Fleet;

/// <summary>The metrics of an agent. It publishes them every 10 s, or more often if a job has a short <c>fleet.lease</c>.</summary>
internal sealed record AgentMetrics
{
    /// <summary>Name of the agent.</summary>
    public required string Agent { get; init; }

    /// <summary>Number of this run of the agent.</summary>
    public required long Incarnation { get; init; }

    /// <summary>Bytes that the agent has sent and received since midnight by its own clock.</summary>
    public required long BytesToday { get; init; }

    /// <summary>Memory of the process, in bytes.</summary>
    public long? MemoryBytes { get; init; }

    /// <summary>Share of all processor cores that the process used since the last metrics, from 0 to 1.</summary>
    public double? Processor { get; init; }

    /// <summary>Temperature of the processor, in degrees Celsius.</summary>
    public double? TemperatureCelsius { get; init; }

    /// <summary>Number of workers by phase.</summary>
    public required IReadOnlyDictionary<string, int> Workers { get; init; }

    /// <summary>Figures of the telemetry that the agent has collected, by dataset. Sent at most once a minute.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures>? Telemetry { get; init; }

    /// <summary>
    /// Number of watched devices by condition: <c>normal</c>, <c>alarm</c>, <c>silent</c> or <c>paused</c>. Missing without monitors.
    /// </summary>
    public IReadOnlyDictionary<string, int>? Devices { get; init; }

    /// <summary>
    /// Number of devices with an alarm, by kind, such as <c>silent</c> or <c>state</c>. Missing without alarms.
    /// </summary>
    public IReadOnlyDictionary<string, int>? Alarms { get; init; }

    /// <summary>Number of open incidents, by state: <c>new</c>, <c>taken</c> or <c>resting</c>. Missing without any.</summary>
    public IReadOnlyDictionary<string, int>? Incidents { get; init; }

    /// <summary>Windows that the monitors have evaluated since the agent's start, by dataset. Missing without monitors.</summary>
    public IReadOnlyDictionary<string, long>? Windows { get; init; }

    /// <summary>Items that full queues of the agent's process have dropped since its start, by queue. Missing without drops.</summary>
    public IReadOnlyDictionary<string, long>? QueueDrops { get; init; }
}
