using FlameEdge.Live.Detecting;
using FlameEdge.Live.Playing.Scoring;
using FlameEdge.Telemetry.Finding;
using static System.FormattableString;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>What each check adds: all sets are played without it.</summary>
internal static class CheckFigures
{
    /// <summary>Writes a row for each check. False if a set is unknown, or its folder is missing.</summary>
    /// <param name="names">The sets; empty for all.</param>
    public static async Task<bool> RunAsync(TextWriter output, TextWriter error, string data, string[] names)
    {
        if (await DetectorFigures.ChooseAsync(error, data, names) is not { } chosen)
        {
            return false;
        }

        // Two sets choose their own checks.
        var sets = chosen.Select(set => (Set: set, Fleets: set.Read(Path.Combine(data, set.Folder)).ToList())).ToList();
        sets.RemoveAll(static one => one.Set.Name is "skab-range" or "skab-modes");
        await output.WriteLineAsync(
            "| without | faults found | false alarms | sets in which the faults found change |\n|---|---:|---:|---|"
        );
        ReplayScore[]? whole = null;
        foreach (var check in CheckSet.Names.Prepend(null))
        {
            var scores = await Task.WhenAll(sets.Select(one => Task.Run(() => PlayAsync(one.Set, one.Fleets, check))));
            whole ??= scores;
            var changes = sets.Zip(scores, whole)
                .Where(static one => one.Second.Found != one.Third.Found)
                .Select(static one => Invariant($"`{one.First.Set.Name}` {one.Second.Found - one.Third.Found:+0;−0}"));
            await output.WriteLineAsync(
                $"| {(check is null ? "nothing" : $"`{check}`")} | {scores.Sum(static score => score.Found)} "
                    + $"| {scores.Sum(static score => score.FalseAlarms)} | {string.Join(", ", changes)} |"
            );
        }

        return true;
    }

    private static async Task<ReplayScore> PlayAsync(DetectorSet set, List<RecordedFleet> fleets, string? without)
    {
        var devices = new List<DeviceScore>();
        foreach (var fleet in fleets)
        {
            var settings = fleet.Settings with
            {
                Checks = [.. CheckSet.Names.Where(name => name != without)],
                AcceptAfter = set.IsOfWatch ? DatasetList.AcceptAfter : fleet.Settings.AcceptAfter,
            };
            devices.AddRange((await (fleet with { Settings = settings }).PlayAsync()).Scores);
        }

        return new(devices);
    }
}
