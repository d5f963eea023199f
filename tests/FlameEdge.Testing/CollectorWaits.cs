using System.Runtime.CompilerServices;
using FlameEdge.Hosting.Telemetry;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>Waits for what a collector of telemetry reports.</summary>
internal static class CollectorWaits
{
    /// <summary>Waits until the figures of the first dataset fit, and returns them.</summary>
    public static Task<TelemetryStatus> UntilAsync(
        this TelemetryCollector collector,
        Func<TelemetryStatus, bool> fits,
        [CallerArgumentExpression(nameof(fits))] string what = ""
    ) => Eventually.ValueAsync(async () => (await collector.StatusAsync(TestContext.Current.CancellationToken))[0], fits, what);
}
