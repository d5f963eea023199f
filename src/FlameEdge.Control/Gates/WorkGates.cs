using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Gates;

/// <summary>The gates that keep an agent to its limits.</summary>
internal static class WorkGates
{
    /// <summary>
    /// Creates one gate for each limit that is set. Permanent limits come first, so that a worker that can never fit is refused and does
    /// not wait.
    /// </summary>
    /// <param name="limits">The agent's limits.</param>
    /// <param name="budget">The day's byte count. Pass the same object with new limits, so that the count continues.</param>
    /// <param name="sources">The inputs of the gates.</param>
    /// <param name="time">The clock whose local time zone applies to windows and days.</param>
    /// <exception cref="Diagnostics.TopologyException">A training window is invalid.</exception>
    public static IReadOnlyList<IWorkGate> Of(AgentLimits limits, ByteBudget budget, GateSources sources, TimeProvider time)
    {
        IWorkGate?[] gates =
        [
            limits.LargestBatch is { } batch ? new BatchGate(batch) : null,
            limits.Threads is { } threads ? new ThreadGate(threads) : null,
            limits.StorageBytes is { } storage ? new StorageGate(storage, sources, time) : null,
            limits.MemoryBytes is { } memory ? new MemoryGate(memory, sources) : null,
            limits.Workers is { } workers ? new WorkerCountGate(workers, sources) : null,
            limits.DailyBytes is { } daily ? new ByteBudgetGate(daily, limits.IsMetered is true, budget, sources) : null,
            limits.TrainingWindows is { Count: > 0 } windows ? new WindowGate(windows, time) : null,
            limits.TemperatureLimitCelsius is { } celsius ? new TemperatureGate(celsius, sources) : null,
            limits.LeastBatteryPercent is { } percent ? new PowerGate(percent, sources) : null,
        ];
        return [.. gates.OfType<IWorkGate>()];
    }
}
