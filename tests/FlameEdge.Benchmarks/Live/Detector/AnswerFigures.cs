using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Telemetry.Finding;
using static System.FormattableString;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>The defaults of <c>flame-edge watch --file</c>, without answers and with <c>--answer-after 8h</c>.</summary>
internal static class AnswerFigures
{
    private static readonly string[] s_sets = ["probes", "wells", "spacecraft", "asd", "smd", "chemical"];
    private static readonly TimeSpan s_answerAfter = TimeSpan.FromHours(8);

    /// <summary>Writes a row for each set, and their sums. False if a set is unknown, or its folder is missing.</summary>
    /// <param name="names">The sets; empty for six real ones.</param>
    public static async Task<bool> RunAsync(TextWriter output, TextWriter error, string data, string[] names)
    {
        if (await DetectorFigures.ChooseAsync(error, data, names.Length == 0 ? s_sets : names) is not { } sets)
        {
            return false;
        }

        await output.WriteLineAsync(
            "| set | faults | found | by chance | false alarms | sound time in alarm "
                + "| answered: found | answered: by chance | answered: false alarms | answered: sound time in alarm |\n"
                + "|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|"
        );
        List<(ReplayScore Alone, ReplayScore Answered, double Days)> all = [];
        foreach (var set in sets)
        {
            var fleets = set.Read(Path.Combine(data, set.Folder)).Select(WithDefaults).ToList();
            var alone = await PlayAsync(fleets, null);
            all.Add((new(alone), new(await PlayAsync(fleets, s_answerAfter)), alone.Sum(static device => device.SoundTime.TotalDays)));
            await output.WriteLineAsync(RowOf($"`{set.Name}`", all[^1..]));
        }

        await output.WriteLineAsync(RowOf("all", all));
        return true;
    }

    private static RecordedFleet WithDefaults(RecordedFleet fleet) =>
        fleet with
        {
            Settings = new()
            {
                ScoreFrom = fleet.Settings.ScoreFrom,
                SlackHours = fleet.Settings.SlackHours,
                AcceptAfter = DatasetList.AcceptAfter,
            },
        };

    private static async Task<List<DeviceScore>> PlayAsync(List<RecordedFleet> fleets, TimeSpan? answerAfter)
    {
        List<DeviceScore> scores = [];
        foreach (var fleet in fleets)
        {
            scores.AddRange((await (fleet with { AnswerAfter = answerAfter }).PlayAsync()).Scores);
        }

        return scores;
    }

    private static string RowOf(string name, List<(ReplayScore Alone, ReplayScore Answered, double Days)> sets) =>
        $"| {name} | {sets.Sum(static set => set.Alone.Faults.Count)} "
        + CellsOf(sets.ConvertAll(static set => (set.Alone, set.Days)))
        + CellsOf(sets.ConvertAll(static set => (set.Answered, set.Days)))
        + "|";

    // The sets have windows of different lengths, so their shares are weighted by time.
    private static string CellsOf(List<(ReplayScore Score, double Days)> sets)
    {
        var inAlarm = sets.Sum(static set => set.Score.SoundInAlarm * set.Days) / sets.Sum(static set => set.Days);
        return Invariant($"| {sets.Sum(static set => set.Score.Found)} | {sets.Sum(static set => set.Score.Chance):0.0} ")
            + Invariant($"| {sets.Sum(static set => set.Score.FalseAlarms)} | {inAlarm:0.0 %} ");
    }
}
