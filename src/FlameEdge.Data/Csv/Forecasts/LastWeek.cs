using FlameEdge.Data.Csv.Times;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Forecasts;

/// <summary>Finds the values that a forecast is compared with: the newest known ones at the same weekday and hour.</summary>
internal static class LastWeek
{
    /// <summary>For each row, the row with that value, or -1. Null without a forecast, and if it is the row's own value.</summary>
    public static int[]? RowsOf(TimeLine? times, TimeSpan? ahead) =>
        times is not null && ahead is { } later && ChangeFeatures.AgeOfLastWeek(later) is { Ticks: > 0 } age ? times.Before(age) : null;
}
