namespace FlameEdge.Control.Fleet;

/// <summary>The resources that an agent may use. A missing value means no limit.</summary>
public sealed record AgentLimits
{
    /// <summary>Memory for the agent with all its workers, in bytes.</summary>
    public long? MemoryBytes { get; init; }

    /// <summary>Disk space for state and data, in bytes.</summary>
    public long? StorageBytes { get; init; }

    /// <summary>Processor threads for training.</summary>
    public int? Threads { get; init; }

    /// <summary>Maximum number of rows in a training step.</summary>
    public int? LargestBatch { get; init; }

    /// <summary>Largest MQTT packet, in bytes.</summary>
    public int? LargestPacketBytes { get; init; }

    /// <summary>Maximum number of bytes of a transfer that are in transit at the same time.</summary>
    public int? WindowBytes { get; init; }

    /// <summary>Bytes a day that the agent sends and receives.</summary>
    public long? DailyBytes { get; init; }

    /// <summary><c>true</c> if traffic costs money.</summary>
    public bool? IsMetered { get; init; }

    /// <summary>Power supply: <c>mains</c>, <c>battery</c> or <c>solar</c>.</summary>
    public string? Power { get; init; }

    /// <summary>Charge below which training waits while the gateway runs on its battery, in percent.</summary>
    public int? LeastBatteryPercent { get; init; }

    /// <summary>Times of day at which training is allowed, by the gateway's clock, such as <c>22:00-06:00</c>. By default always.</summary>
    public IReadOnlyList<string>? TrainingWindows { get; init; }

    /// <summary>Temperature of the processor above which training waits, in degrees Celsius.</summary>
    public int? TemperatureLimitCelsius { get; init; }

    /// <summary>Maximum number of workers at the same time.</summary>
    public int? Workers { get; init; }

    /// <summary>
    /// Combines <paramref name="limits"/>. The result has the strictest value of each limit, and the training times that all of them allow.
    /// </summary>
    /// <exception cref="Diagnostics.TopologyException">A training window is invalid.</exception>
    public static AgentLimits Least(params ReadOnlySpan<AgentLimits> limits)
    {
        var least = new AgentLimits();
        foreach (var next in limits)
        {
            least = Stricter(least, next);
        }

        return least;
    }

    private static AgentLimits Stricter(AgentLimits one, AgentLimits other) =>
        new()
        {
            MemoryBytes = Lower(one.MemoryBytes, other.MemoryBytes),
            StorageBytes = Lower(one.StorageBytes, other.StorageBytes),
            Threads = Lower(one.Threads, other.Threads),
            LargestBatch = Lower(one.LargestBatch, other.LargestBatch),
            LargestPacketBytes = Lower(one.LargestPacketBytes, other.LargestPacketBytes),
            WindowBytes = Lower(one.WindowBytes, other.WindowBytes),
            DailyBytes = Lower(one.DailyBytes, other.DailyBytes),
            IsMetered = one.IsMetered is true || other.IsMetered is true ? true : one.IsMetered ?? other.IsMetered,
            Power = Weaker(one.Power, other.Power),
            LeastBatteryPercent =
                one.LeastBatteryPercent is { } charge && other.LeastBatteryPercent is { } needed
                    ? Math.Max(charge, needed)
                    : one.LeastBatteryPercent ?? other.LeastBatteryPercent,
            TrainingWindows = DailyWindows.Common(one.TrainingWindows, other.TrainingWindows),
            TemperatureLimitCelsius = Lower(one.TemperatureLimitCelsius, other.TemperatureLimitCelsius),
            Workers = Lower(one.Workers, other.Workers),
        };

    private static T? Lower<T>(T? one, T? other)
        where T : struct, IComparable<T> =>
        one is { } first && other is { } second ? (first.CompareTo(second) <= 0 ? first : second) : one ?? other;

    // If two sources differ, such as solar and mains, assume the supply that is more likely to run out.
    private static string? Weaker(string? one, string? other)
    {
        string[] order = ["solar", "battery", "mains"];
        return order.FirstOrDefault(power => power == one || power == other) ?? one ?? other;
    }
}
