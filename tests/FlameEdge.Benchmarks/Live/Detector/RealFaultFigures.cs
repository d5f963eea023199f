using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Telemetry.Finding;
using static System.FormattableString;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>The figures of the defaults of <c>flame-edge watch --file</c>, beside those of three simple rules.</summary>
internal static class RealFaultFigures
{
    // A simple rule may always be in alarm for this share of the sound time.
    private const double LeastInAlarm = 0.03;
    private static readonly TimeSpan s_lastDays = TimeSpan.FromDays(2);

    /// <summary>Writes the table, and what became of the slow faults.</summary>
    public static async Task WriteAsync(TextWriter output, List<DetectorSet> sets, string data)
    {
        if (sets.Count == 0)
        {
            return;
        }

        var remarks = new List<string>();
        await output.WriteLineAsync(
            "| set | faults | detector | found | by chance | false alarms | false incidents | sound time in alarm | incidents | messages |\n"
                + "|---|---:|---|---:|---:|---:|---:|---:|---:|---:|"
        );
        foreach (var set in sets)
        {
            var fleet = set.Read(Path.Combine(data, set.Folder)).Single();
            var (scores, all) = await (fleet with { Settings = fleet.Settings with { AcceptAfter = DatasetList.AcceptAfter } }).PlayAsync();
            var score = new ReplayScore(scores);
            var alarms = all.Where(static alarm => alarm.IsUnusual).ToList();
            var incidents = alarms.DistinctBy(static alarm => (alarm.Device, alarm.IncidentId)).Count();
            await output.WriteLineAsync(
                $"| `{set.Name}` | {score.Faults.Count} {CellsOf("**FlameEdge**", score, incidents, alarms.Count)}"
            );
            var far = new SimpleRule(fleet, FarRule.Of(fleet)).Play(1);
            await output.WriteLineAsync($"| | {CellsOf("`far` alone", far.Score, far.Alarms, far.Alarms)}");
            var (z, mahalanobis) = SimpleDistances.Of(fleet);
            foreach (var (name, distances) in new[] { ("z-score", z), ("Mahalanobis distance", mahalanobis) })
            {
                var best = new SimpleRule(fleet, distances).Best(
                    score.FalseAlarmsPerWeek ?? 0,
                    Math.Max(score.SoundInAlarm ?? 0, LeastInAlarm)
                );
                await output.WriteLineAsync($"| | {CellsOf(name, best.Score, best.Alarms, best.Alarms)}");
            }

            remarks.AddRange(RemarksOf(set.Name, fleet, alarms));
        }

        await output.WriteLineAsync(string.Concat(remarks.Select(static remark => $"\n- {remark}")) + "\n");
    }

    /// <summary>What became of the faults of <c>slow</c> and <c>wear</c>; nothing for other sets.</summary>
    public static IEnumerable<string> RemarksOf(string set, RecordedFleet fleet, IReadOnlyList<PlayedAlarm> alarms)
    {
        if (set == "slow")
        {
            var named = fleet.Faults.Count(fault => NamedIn(fault).Any(alarm => alarm.To > fault.To - s_lastDays));
            yield return $"`slow`: in their last two days, {named} of {fleet.Faults.Count} faults have an alarm that names their temperature.";
        }
        else if (set == "wear")
        {
            var known = fleet.Faults.Count(fault => NamedIn(fault).LastOrDefault() is { IsOpen: true } or { End.IsAcceptance: true });
            yield return $"`wear`: {known} of {fleet.Faults.Count} pumps end in alarm, or with the question about a new level.";
        }

        IEnumerable<PlayedAlarm> NamedIn(KnownFault fault) =>
            alarms.Where(alarm =>
                alarm.Device == fault.Device
                && alarm.From <= fault.To
                && alarm
                    .Alarm.Because.Where(static (reason, place) => place == 0 || reason.Check == "drift")
                    .Any(reason => reason.Value == $"{fault.What} mean")
            );
    }

    private static string CellsOf(string detector, ReplayScore score, int incidents, int messages) =>
        Invariant(
            $"| {detector} | {score.Found} | {score.Chance:0.0} | {score.FalseAlarmsPerWeek:0.00} | {score.FalseIncidentsPerWeek:0.00} "
        ) + Invariant($"| {score.SoundInAlarm:0.0 %} | {incidents} | {messages} |");
}
