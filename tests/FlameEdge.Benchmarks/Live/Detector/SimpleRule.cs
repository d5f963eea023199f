using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>A rule that a user could run instead of the checks: an alarm is on while one distance is above a fixed limit.</summary>
/// <param name="fleet">The recordings. Each window must be one row.</param>
/// <param name="distances">The distance of each of the fleet's rows.</param>
internal sealed class SimpleRule(RecordedFleet fleet, double[] distances)
{
    private const int Limits = 40;

    // The limits are exceeded by between these shares of the rows.
    private const double FewestAbove = 1e-4;
    private const double MostAbove = 0.3;

    // An alarm ends after an hour below this part of the limit.
    private const double End = 0.8;
    private static readonly TimeSpan s_clear = TimeSpan.FromHours(1);

    /// <summary>Chooses the limit with hindsight: it finds most faults beyond chance, with no more false alarms than given.</summary>
    /// <param name="falseAlarms">The most false alarms a week.</param>
    /// <param name="inAlarm">The largest share of sound time in alarm.</param>
    public (ReplayScore Score, int Alarms) Best(double falseAlarms, double inAlarm)
    {
        double[] sorted = [.. distances.Where(static distance => distance > 0).OrderDescending()];
        var tried = Enumerable
            .Range(0, Limits)
            .Select(step => FewestAbove * Math.Pow(MostAbove / FewestAbove, step / (Limits - 1.0)))
            .Select(share => Play(sorted[(int)(share * sorted.Length)]))
            .ToList();
        return tried
            .Where(one => one.Score.FalseAlarmsPerWeek <= falseAlarms && one.Score.SoundInAlarm <= inAlarm)
            .DefaultIfEmpty(tried[0])
            .MaxBy(static one => one.Score.Found - one.Score.Chance);
    }

    /// <summary>The figures with one limit.</summary>
    public (ReplayScore Score, int Alarms) Play(double limit)
    {
        var scores = fleet.NewScores();
        var highAt = new DateTimeOffset?[scores.Length];
        var alarms = 0;
        foreach (var (place, row) in fleet.Rows.Index())
        {
            var wasOn = row.Time - highAt[row.Device] <= s_clear;
            var isHigh = distances[place] > (wasOn ? End : 1) * limit;
            var begins = isHigh && !wasOn;
            highAt[row.Device] = isHigh ? row.Time : highAt[row.Device];
            alarms += begins ? 1 : 0;
            var window = new PlayedWindow(row.Device, row.Time, null, isHigh || wasOn, begins ? row.Time : null);
            scores[row.Device].Add(window with { OpensIncident = begins });
        }

        return (new(scores), alarms);
    }
}
