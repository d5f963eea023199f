using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>
/// Thins windows so that each minute has equal weight. Memory holds every window of the last hours, but the history only one per minute.
/// </summary>
internal static class TimeSpread
{
    /// <summary>Chooses at most the given number of rows. The rows must be ordered by time, and keep that order.</summary>
    public static IReadOnlyList<HistoryRow> Of(IReadOnlyList<HistoryRow> rows, int most)
    {
        if (rows.Count <= most)
        {
            return rows;
        }

        var minutes = rows.GroupBy(static row => row.Time.ToUnixTimeSeconds() / 60).Select(static minute => minute.ToList()).ToList();
        var share = 1;
        while (minutes.Sum(minute => Math.Min(minute.Count, share)) < most)
        {
            share++;
        }

        return Evenly([.. minutes.SelectMany(minute => Evenly(minute, share))], most);
    }

    // Always chooses the last row. If two or more rows are chosen, it also chooses the first.
    private static List<HistoryRow> Evenly(List<HistoryRow> rows, int most)
    {
        if (rows.Count <= most)
        {
            return rows;
        }

        return most == 1
            ? [rows[^1]]
            : [.. Enumerable.Range(0, most).Select(index => rows[(int)((long)index * (rows.Count - 1) / (most - 1))])];
    }
}
