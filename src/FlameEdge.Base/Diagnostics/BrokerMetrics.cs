using System.Collections.Immutable;
using System.Diagnostics.Metrics;

namespace FlameEdge.Diagnostics;

/// <summary>Reports whether a controller is connected to its broker, until it is disposed.</summary>
internal sealed class BrokerMetrics : IDisposable
{
    private static ImmutableList<BrokerMetrics> s_controllers = [];

    static BrokerMetrics() =>
        FlameEdgeMeter.Meter.CreateObservableGauge(
            "flameedge.broker.connected",
            Measure,
            "{connection}",
            "1 while the controller is connected to its broker, else 0."
        );

    public BrokerMetrics() => ImmutableInterlocked.Update(ref s_controllers, static (all, one) => all.Add(one), this);

    /// <summary>Returns true while the controller is connected. It may be called on any thread.</summary>
    public Func<bool> IsConnected { get; set; } = static () => false;

    public void Dispose() => ImmutableInterlocked.Update(ref s_controllers, static (all, one) => all.Remove(one), this);

    private static IEnumerable<Measurement<int>> Measure() =>
        s_controllers is { IsEmpty: false } all ? [new(all.TrueForAll(static one => one.IsConnected()) ? 1 : 0)] : [];
}
