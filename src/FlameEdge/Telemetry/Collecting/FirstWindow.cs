using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Words for a dataset that has no window yet.</summary>
internal static class FirstWindow
{
    /// <summary>How far the first window is; null if none has begun.</summary>
    /// <param name="settings">The dataset.</param>
    /// <param name="filled">How full the fullest open window is, from 0 to 1.</param>
    public static string? Progress(TelemetrySettings settings, double filled)
    {
        if (filled <= 0)
        {
            return null;
        }

        var samples = WindowBuffer.LengthsOf(settings).Samples;
        return WindowBuffer.IsByTime(settings) && settings.Window.Seconds is { } seconds
            ? $"the first window has {TimeSpent.Text(filled * seconds)} of {TimeSpent.Text(seconds)}"
            : $"the first window has {(int)Math.Round(filled * samples)} of {samples} samples";
    }
}
