using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace FlameEdge.Diagnostics;

/// <summary>
/// The metrics of live data. Monitors record them in their own process. A controller records them from the reports of agents in other
/// processes.
/// </summary>
internal static class LiveMetrics
{
    private static readonly Counter<long> s_windows = FlameEdgeMeter.Meter.CreateCounter<long>(
        "flameedge.live.windows",
        "{window}",
        "Windows of live data that monitors have checked."
    );
    private static readonly ConcurrentDictionary<string, Func<IEnumerable<KeyValuePair<string, int>>?>> s_here = new(
        StringComparer.Ordinal
    );

    /// <summary>Watched devices by condition.</summary>
    public static readonly ProcessFigures Devices = new(
        "flameedge.live.devices",
        "flameedge.live.device.count",
        "{device}",
        "Watched devices, by their condition.",
        "flameedge.device.condition",
        static () => s_here.Values.SelectMany(static agent => agent() ?? [])
    );

    /// <summary>Registers an agent whose monitors run in this process.</summary>
    /// <param name="devices">
    /// Counts the agent's devices by condition, or returns null if there are none. It may be called on any thread.
    /// </param>
    public static void Watch(string agent, Func<IEnumerable<KeyValuePair<string, int>>?> devices) => s_here[agent] = devices;

    /// <summary>Unregisters an agent whose monitors have ended.</summary>
    public static void Unwatch(string agent) => s_here.TryRemove(agent, out _);

    /// <summary>
    /// True if this agent's monitors run in this process. They record their own metrics, so a controller must not count them again.
    /// </summary>
    public static bool IsHere(string agent) => s_here.ContainsKey(agent);

    /// <summary>Counts windows of a dataset.</summary>
    public static void AddWindows(string dataset, long count) =>
        s_windows.Add(count, new KeyValuePair<string, object?>(FlameEdgeMeter.Dataset, dataset));
}
