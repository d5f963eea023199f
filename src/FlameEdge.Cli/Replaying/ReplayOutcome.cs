using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Cli.Replaying;

/// <summary>The result of a replay.</summary>
/// <param name="Setup">The recording and its settings.</param>
/// <param name="Alarms">All alarms, in the order in which they were published.</param>
/// <param name="Windows">The windows of all devices.</param>
/// <param name="Score">How the alarms fit the known faults; null if none were given.</param>
internal sealed record ReplayOutcome(ReplaySetup Setup, IReadOnlyList<PlayedAlarm> Alarms, long Windows, ReplayScore? Score)
{
    private const double DaysOfWeek = 7;

    /// <summary>The files that were written: the picture, the table, perhaps the scores, and the page.</summary>
    public List<string> Files { get; } = [];

    /// <summary>The devices whose learned state was stored for an agent.</summary>
    public List<string> Kept { get; } = [];

    /// <inheritdoc cref="Replay.Incidents"/>
    public IReadOnlyList<PlayedIncident> Incidents { get; init; } = [];

    /// <inheritdoc cref="Replay.Covered"/>
    public IReadOnlyList<CoveredAlarm> Covered { get; init; } = [];

    /// <summary>The number of answers of <c>--answer-after</c>; null without that option.</summary>
    public int? Answers { get; init; }

    /// <summary>The number of incidents with unusual behaviour, per device and week.</summary>
    public double IncidentsPerWeek => Days > 0 ? Incidents.Count(static incident => incident.IsUnusual) * DaysOfWeek / Days : 0;

    /// <summary>The share of the devices' time in which an alarm for unusual behaviour rested.</summary>
    public double ShareResting => Days > 0 ? Unusual.Sum(static alarm => alarm.Rested.TotalDays) / Days : 0;

    /// <summary>The alarms for unusual behaviour.</summary>
    public IEnumerable<PlayedAlarm> Unusual => Alarms.Where(static alarm => alarm.IsUnusual);

    /// <summary>The number of alarms for unusual behaviour, per device and week.</summary>
    public double AlarmsPerWeek => Days > 0 ? Unusual.Count() * DaysOfWeek / Days : 0;

    /// <summary>The share of the devices' time with an alarm for unusual behaviour that did not rest.</summary>
    public double ShareInAlarm => Days > 0 ? Unusual.Sum(static alarm => (alarm.To - alarm.From - alarm.Rested).TotalDays) / Days : 0;

    private double Days => Setup.Rows.Devices.Sum(static device => (device.Last - device.First).TotalDays);
}
