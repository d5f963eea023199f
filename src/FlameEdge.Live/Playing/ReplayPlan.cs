using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Live.Playing;

/// <summary>How a recording is played.</summary>
/// <param name="Dataset">Makes the windows. A row has a value for each of its <see cref="TelemetrySettings.NumberFields"/>.</param>
/// <param name="Monitor">The settings of the monitor that judges the windows.</param>
/// <param name="Devices">The names of the recording's devices.</param>
internal sealed record ReplayPlan(TelemetrySettings Dataset, MonitorSettings Monitor, IReadOnlyList<string> Devices)
{
    /// <summary>True if each row is a finished window, with the values that <see cref="WindowFeatures.NamesOf"/> names.</summary>
    /// <remarks>All values of <see cref="WindowFeatures.BesideOf"/> may follow them.</remarks>
    public bool HasWindows { get; init; }

    /// <summary>True if the rows come in bursts, each of which fills a window.</summary>
    public bool HasBursts { get; init; }

    /// <summary>The time zone in which days and weeks repeat.</summary>
    public TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;
}
