using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Telemetry.Finding;
using static System.FormattableString;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>Faults found and false alarms on all real sets together, for several values of <c>falseAlarmsPerWeek</c>.</summary>
internal static class CurveFigures
{
    private static readonly string[] s_real = ["smd", "probes", "wells", "turbines", "asd", "spacecraft", "nab", "skab"];
    private static readonly double[] s_factors = [1, 0.5, 0.2];

    /// <summary>Writes a row for each factor on the sets' own values. False if a set's folder is missing.</summary>
    public static async Task<bool> RunAsync(TextWriter output, TextWriter error, string data)
    {
        if (await DetectorFigures.ChooseAsync(error, data, s_real) is not { } chosen)
        {
            return false;
        }

        var fleets = chosen
            .SelectMany(set => set.Read(Path.Combine(data, set.Folder)).Select(fleet => (set.Folder, Fleet: fleet)))
            .ToList();
        await output.WriteLineAsync(
            "| `falseAlarmsPerWeek` times | faults found | false alarms | false incidents |\n|---:|---:|---:|---:|"
        );
        foreach (var factor in s_factors)
        {
            var played = await Task.WhenAll(fleets.Select(one => Task.Run(() => PlayAsync(one.Fleet, one.Folder == "skab", factor))));
            var all = played.SelectMany(static scores => scores).ToList();
            var score = new ReplayScore(all);
            await output.WriteLineAsync(
                Invariant($"| {factor} | {score.Found} of {score.Faults.Count} | {score.FalseAlarms} | {score.FalseIncidents} |")
            );
        }

        return true;
    }

    // SKAB lasts hours in its own time, so nothing is accepted there.
    private static async Task<DeviceScore[]> PlayAsync(RecordedFleet fleet, bool isSkab, double factor)
    {
        var settings = fleet.Settings with
        {
            FalseAlarmsPerWeek = Math.Max(0.05, factor * fleet.Settings.FalseAlarmsPerWeek),
            AcceptAfter = isSkab ? fleet.Settings.AcceptAfter : DatasetList.AcceptAfter,
        };
        return (await (fleet with { Settings = settings }).PlayAsync()).Scores;
    }
}
