using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Builds the status text of a dataset that has no complete window yet.</summary>
internal static class FirstWindow
{
    /// <summary>Describes the progress of the first window; null if none has begun.</summary>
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
