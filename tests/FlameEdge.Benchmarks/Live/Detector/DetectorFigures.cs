using System.Globalization;
using FlameEdge.Live.Detecting;

namespace FlameEdge.Benchmarks.Live;

/// <summary>How many faults of recorded machines the agent's detector finds, and how often it is wrong: the tables of docs/reports/live.md.</summary>
internal static class DetectorFigures
{
    // Parts of a joined recording whose faults are cut out: a machine is sound when it is first watched.
    private const int SoundParts = 6;

    // As many times the false alarms that were asked for may come. When settings are chosen, each one beyond weighs as much as a fault that is missed.
    private const double Tolerated = 1.5;

    private static readonly DetectorSettings Shipped = new();

    private static readonly DetectorSettings[] Choices =
        [.. from part in (double[])[0.9, 0.94, 0.96, 0.98] from spread in (double[])[0.25, 0.5, 0.75] select new DetectorSettings { UsualPart = part, AssumedSpread = spread }];

    /// <summary>Writes the tables.</summary>
    /// <param name="output">Where to.</param>
    /// <param name="data">The folder with the folders <c>skab</c> and <c>nab</c>; one of them is enough.</param>
    public static void Run(TextWriter output, string data)
    {
        var trials = Trials(data).ToArray();
        var results = Choices.Append(Shipped).Distinct().ToDictionary(settings => settings, settings => trials.Select(trial => trial.Run(settings)).ToArray());

        // What does best on one half is judged on the other one.
        var forEven = results.MaxBy(result => result.Value.Sum(machines => Worth(machines.Select(machine => machine.Odd)))).Key;
        var forOdd = results.MaxBy(result => result.Value.Sum(machines => Worth(machines.Select(machine => machine.Even)))).Key;

        output.WriteLine("| recordings | faults found | false alarms | goal | | found by chance | settings of the other half: found | false alarms |");
        output.WriteLine("|---|---:|---:|---:|---|---:|---:|---:|");
        foreach (var (place, trial) in trials.Index())
        {
            var shipped = results[Shipped][place].Aggregate(default(Outcome), (sum, machine) => sum + machine.Even + machine.Odd);
            var chosen = Sum(results[forEven][place].Select(machine => machine.Even)) + Sum(results[forOdd][place].Select(machine => machine.Odd));
            var isMet = shipped.Rate <= Tolerated && shipped.Found >= (trial.Goal ?? 0) * shipped.Faults;
            output.WriteLine(Text($"| {trial.Name} | {Found(shipped)} | {shipped.Rate:0.00} per {trial.Unit} | {(trial.Goal is { } part ? Text($"{part:0%}, ") : string.Empty)}{Tolerated:0.0} per {trial.Unit} | {(isMet ? "met" : "missed")} | {shipped.FoundByChance:0.0} | {Found(chosen)} | {chosen.Rate:0.00} per {trial.Unit} |"));
        }

        output.WriteLine();
        output.WriteLine("| machine | faults found | false alarms | time without a fault |");
        output.WriteLine("|---|---:|---:|---:|");
        foreach (var (place, trial) in trials.Index())
        {
            foreach (var (recording, (even, odd)) in trial.Recordings.Zip(results[Shipped][place]))
            {
                var all = even + odd;
                output.WriteLine(Text($"| {recording.Name} | {Found(all)} | {all.False:0.#} | {all.SoundTime:0.0} {trial.Unit}s |"));
            }
        }
    }

    private static IEnumerable<DetectorTrial> Trials(string data)
    {
        if (Directory.Exists(Path.Combine(data, "skab")))
        {
            // Records of a few hours have no days: five minutes take their place.
            var rules = (TimeSpan.FromMinutes(5), TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(100));
            var hour = ("hour", TimeSpan.FromHours(1));
            var (faulty, sound) = RecordingFolders.Skab(Path.Combine(data, "skab"));
            Recording[] machines = [.. faulty.Select(machine => RecordingFolders.SoundAtFirst(machine, SoundParts))];
            yield return new("SKAB, one mode", machines, _ => (20, 1), rules, hour, 0.9);
            if (sound.Count > 0)
            {
                yield return new("SKAB, two modes that alternate", [.. machines.Select(machine => RecordingFolders.Alternating(machine, sound[0]))], _ => (20, 1), rules, hour, 0.75);
                yield return new("SKAB without faults", sound, _ => (20, 1), rules, hour, null);
            }
        }

        if (Directory.Exists(Path.Combine(data, "nab")))
        {
            yield return new("NAB", RecordingFolders.Nab(Path.Combine(data, "nab")), recording => ((int)Math.Round(6 * 3600 / recording.SampleSeconds), 1),
                (TimeSpan.FromDays(1), TimeSpan.FromMinutes(1), TimeSpan.FromHours(8)), ("week", TimeSpan.FromDays(7)), 0.9);
        }
    }

    private static double Worth(IEnumerable<Outcome> machines) => Sum(machines) is var all ? all.Found - Math.Max(0, all.False - (Tolerated * all.SoundTime)) : 0;

    private static Outcome Sum(IEnumerable<Outcome> machines) => machines.Aggregate(default(Outcome), (sum, machine) => sum + machine);

    private static string Found(Outcome outcome) => outcome.Faults == 0 ? "–" : Text($"{outcome.Found:0.#} of {outcome.Faults:0}");

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
