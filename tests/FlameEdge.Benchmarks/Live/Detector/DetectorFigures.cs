using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry.Finding;
using static System.FormattableString;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>
/// How many faults of recorded machines the monitor finds, and how often it is wrong: the figures of docs/reports/detector.md.
/// </summary>
internal static class DetectorFigures
{
    // Beyond these the report names a set: so many times the false alarms that were asked for, and this share of sound time in alarm.
    private const double MostFalse = 2,
        MostInAlarm = 0.05;

    // Fewer found faults than so many times those of chance show little.
    private const double LeastGain = 1.5;

    /// <summary>Writes the tables. False if a set is unknown, or its folder is missing.</summary>
    /// <param name="output">Where to.</param>
    /// <param name="error">Receives what is wrong.</param>
    /// <param name="data">The folder with the folders <c>machines</c>, <c>nab</c>, <c>real-faults</c> and <c>skab</c>.</param>
    /// <param name="names">The sets; empty for all.</param>
    /// <param name="isBrief">True to leave out the table with <c>acceptAfter</c>, which plays each set again.</param>
    public static async Task<bool> RunAsync(TextWriter output, TextWriter error, string data, string[] names, bool isBrief)
    {
        if (await ChooseAsync(error, data, names) is not { } sets)
        {
            return false;
        }

        await RealFaultFigures.WriteAsync(output, sets.FindAll(static set => set.IsOfWatch), data);
        sets.RemoveAll(static set => set.IsOfWatch);
        if (sets.Count == 0)
        {
            return true;
        }

        var remarks = new List<string>();
        var own = new List<string>();
        await output.WriteLineAsync(
            "| set | faults | found | by chance | goal | false alarms | asked for | goal | false incidents | sound time in alarm | resting "
                + "| average precision | by chance | goal | goals |\n"
                + "|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---|"
        );
        foreach (var set in sets)
        {
            var (score, asked, nab) = await PlayAsync(set, Path.Combine(data, set.Folder));
            await output.WriteLineAsync(RowOf(set, score, asked));
            remarks.AddRange(RemarksOf(set, score, asked));
            own.AddRange(await OwnScoresAsync(set, score, nab, Path.Combine(data, set.Folder)));
        }

        await output.WriteLineAsync(string.Concat(remarks.Select(static remark => $"\n- {remark}")));
        if (!isBrief)
        {
            await WriteAcceptingAsync(output, sets, data);
        }

        if (own.Count > 0)
        {
            await output.WriteLineAsync($"\n| set | the benchmark's own score |\n|---|---|\n{string.Join('\n', own)}");
        }

        return true;
    }

    /// <summary>The sets with these names, or all. Null if one is unknown, or its folder is missing.</summary>
    public static async Task<List<DetectorSet>?> ChooseAsync(TextWriter error, string data, string[] names)
    {
        var sets = DetectorSet.All.Where(set => names.Length == 0 || names.Contains(set.Name)).ToList();
        if (names.Except(sets.Select(static set => set.Name)).FirstOrDefault() is { } unknown)
        {
            await error.WriteLineAsync(
                $"There is no set '{unknown}'. Choose from {string.Join(", ", DetectorSet.All.Select(set => set.Name))}."
            );
            return null;
        }

        if (sets.Find(set => !Directory.Exists(Path.Combine(data, set.Folder))) is { } lacking)
        {
            await error.WriteLineAsync(
                $"The set '{lacking.Name}' needs the folder {lacking.Folder} in {data}. Name another folder with --data."
            );
            return null;
        }

        return sets;
    }

    // SKAB lasts hours in its own time, so nothing is accepted there.
    private static async Task WriteAcceptingAsync(TextWriter output, List<DetectorSet> sets, string data)
    {
        await output.WriteLineAsync(
            $"\nThe same with `acceptAfter: {DatasetList.AcceptAfter}`, as `watch` writes it. "
                + "A fault that lasts longer is then accepted, which lowers the precision.\n\n"
                + "| set | found | by chance | false alarms | sound time in alarm | average precision |\n|---|---:|---:|---:|---:|---:|"
        );
        foreach (var set in sets.Where(static set => set.Folder != "skab"))
        {
            var (score, _, _) = await PlayAsync(set, Path.Combine(data, set.Folder), DatasetList.AcceptAfter);
            await output.WriteLineAsync(
                Invariant($"| `{set.Name}` | {score.Found} | {score.Chance:0.0} | {score.FalseAlarmsPerWeek:0.00} ")
                    + Invariant($"| {score.SoundInAlarm:0.0 %} | {score.Precision:0.000} |")
            );
        }
    }

    private static async Task<(ReplayScore Score, double Asked, NabScore? Nab)> PlayAsync(
        DetectorSet set,
        string folder,
        string acceptAfter = MonitorSettings.Never
    )
    {
        var devices = new List<DeviceScore>();
        var asked = 0.0;
        var faults = 0;
        var nab = set.Folder == "nab" ? new NabScore() : null;
        foreach (var fleet in set.Read(folder).Select(one => one with { Settings = one.Settings with { AcceptAfter = acceptAfter } }))
        {
            var windows = new List<PlayedWindow>();
            devices.AddRange((await fleet.PlayAsync(nab is null ? null : windows.Add)).Scores);
            nab?.Add(fleet, windows);
            asked = fleet.Settings.FalseAlarmsPerWeek;
            faults += fleet.Faults.Count;
        }

        var score = new ReplayScore(devices);
        return score.Faults.Count == faults
            ? (score, asked, nab)
            : throw new InvalidDataException($"a fault of {set.Name} names no device");
    }

    private static string RowOf(DetectorSet set, ReplayScore score, double asked)
    {
        var verdict =
            set.Goal is not { } goal ? string.Empty
            : string.Join(", ", Missed(score, goal)) is { Length: > 0 } missed ? $"**missed**: {missed}"
            : "met";
        return Invariant($"| `{set.Name}` | {score.Faults.Count} | {score.Found} | {score.Chance:0.0} | {set.Goal?.Found} ")
            + Invariant($"| {set.Shown(score.FalseAlarmsPerWeek ?? 0):0.00} | {set.Shown(asked):0.##} | {set.Goal?.FalseAlarms} ")
            + Invariant($"| {set.Shown(score.FalseIncidentsPerWeek ?? 0):0.00} | {score.SoundInAlarm:0.0 %} | {score.SoundResting:0.0 %} ")
            + Invariant($"| {score.Precision:0.000} | {score.PrecisionByChance:0.00} | {set.Goal?.Precision} ")
            + $"| {verdict} |";
    }

    private static IEnumerable<string> Missed(ReplayScore score, (int Found, double FalseAlarms, double Precision) goal)
    {
        (string Name, bool IsMet)[] parts =
        [
            ("found", score.Found >= goal.Found),
            ("false alarms", score.FalseAlarmsPerWeek <= goal.FalseAlarms),
            ("precision", score.Precision >= goal.Precision),
        ];
        return parts.Where(static part => !part.IsMet).Select(static part => part.Name);
    }

    private static IEnumerable<string> RemarksOf(DetectorSet set, ReplayScore score, double asked)
    {
        if (score.FalseAlarmsPerWeek / asked is > MostFalse and var times)
        {
            yield return Invariant($"`{set.Name}` has {times:0.0} times the false alarms that were asked for.");
        }

        if (score.SoundInAlarm > MostInAlarm)
        {
            yield return Invariant($"`{set.Name}` is in alarm for {score.SoundInAlarm:0.0 %} of its sound time.");
        }

        if (score.Found < LeastGain * score.Chance)
        {
            yield return Invariant(
                $"On `{set.Name}` the alarms find {score.Found} faults, and chance finds {score.Chance:0.0}: this shows little."
            );
        }

        if (score.Faults.Count(static fault => fault.Windows == 0) is > 0 and var unseen)
        {
            yield return Invariant($"Faults of `{set.Name}` without a window that counts: {unseen}. They count as missed.");
        }
    }

    private static async Task<string[]> OwnScoresAsync(DetectorSet set, ReplayScore score, NabScore? nab, string folder)
    {
        if (set.Name is not ("skab" or "skab-range"))
        {
            return nab is null
                ? []
                : [Invariant($"| `{set.Name}` | {nab.Value:0.0}, with {score.SoundInAlarm:0.0 %} of the sound time in alarm |")];
        }

        var skab = await SkabScore.OfAsync(folder, isRangeAlone: set.Name == "skab-range");
        return
        [
            Invariant($"| `{set.Name}` | F1 {skab.F1:0.00}, with {skab.False:0.0 %} of the sound rows in alarm and {skab.Missed:0.0 %} ")
                + Invariant($"of the faulty ones missed. An alarm that never ends has F1 {skab.F1OfAlways:0.00} |"),
        ];
    }
}
