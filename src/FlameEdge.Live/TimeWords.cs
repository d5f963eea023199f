using System.Globalization;

namespace FlameEdge.Live;

/// <summary>Formats durations for people.</summary>
internal static class TimeWords
{
    /// <summary>Returns a text such as <c>30 s</c>, <c>5 min</c>, <c>8 h</c> or <c>3 days</c>.</summary>
    public static string Of(TimeSpan time) =>
        time switch
        {
            { TotalSeconds: < 120 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0} s"),
            { TotalMinutes: < 120 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalMinutes:0} min"),
            { TotalHours: < 48 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalHours:0} h"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{time.TotalDays:0} days"),
        };
}
