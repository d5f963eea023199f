using FlameEdge.Agent.Running;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Output;

/// <summary>Adds up the time and the bytes of runs. For rounds that a release up to 0.4.0 recorded, it takes what they have.</summary>
internal static class RunCosts
{
    /// <summary>The seconds from the start of the run until the end of each round.</summary>
    public static List<double> SecondsUntil(JobResult result) =>
        Accumulate(result, static (sum, round) => round.ElapsedSeconds ?? sum + round.Seconds);

    /// <summary>The bytes in both directions from the start of the run until the end of each round, without local ones.</summary>
    public static List<double> BytesUntil(JobResult result) => Accumulate(result, static (sum, round) => sum + Up(round) + Down(round));

    /// <summary>The bytes upwards at all levels, without those that stayed local.</summary>
    public static long Up(RoundResult round) => round.Traffic is null ? round.BytesUp : Distant(round).Sum(static one => one.Up);

    /// <summary>The bytes downwards at all levels, without those that stayed local.</summary>
    public static long Down(RoundResult round) => round.Traffic is null ? round.BytesDown : Distant(round).Sum(static one => one.Down);

    /// <summary>Writes the bytes of each channel if a run has several, and names the runs that have counted only a part.</summary>
    public static void WriteChannels(TextWriter output, IReadOnlyList<(string Name, JobResult Result)> runs)
    {
        var table = Terminal.Table("run", "channel", "sent up", "sent down", "in the totals");
        var hasLevels = false;
        foreach (var (name, result) in runs)
        {
            var channels = result.Rounds.SelectMany(Named).ToLookup(static one => one.Key, static one => one.Value, StringComparer.Ordinal);
            hasLevels |= channels.Count > 1;
            foreach (var channel in channels)
            {
                table.AddRow(
                    Terminal.Cell(name),
                    Terminal.Cell(channel.Key),
                    Figures.Bytes(channel.Sum(static one => one.Up)),
                    Figures.Bytes(channel.Sum(static one => one.Down)),
                    ShareOf(channel)
                );
            }
        }

        if (hasLevels)
        {
            Terminal.Show(output, table);
        }

        foreach (var (name, _) in runs.Where(static run => run.Result.Rounds.Any(static round => round is { Round: > 0, Traffic: null })))
        {
            output.WriteLine($"{name} is of an older release: it has only the top aggregator's bytes, and a model for all counts once");
        }

        foreach (var (name, result) in runs)
        {
            if (CountUnmeasured(result) is > 0 and var count)
            {
                output.WriteLine(
                    $"{name} lacks the bytes of {count} of its workers, so its totals are too low: "
                        + "aggregators and rings up to 0.4.0 do not report them"
                );
            }
        }
    }

    // An edited file may have null in place of a channel's bytes.
    private static IEnumerable<KeyValuePair<string, ChannelBytes>> Named(RoundResult round) =>
        round.Traffic?.Where(static one => one.Value is not null) ?? [];

    private static IEnumerable<ChannelBytes> Distant(RoundResult round) =>
        Named(round).Select(static one => one.Value).Select(static one => one.IsLocal ? new(one.DetourUp, one.DetourDown) : one);

    private static string ShareOf(IEnumerable<ChannelBytes> rounds) =>
        !rounds.Last().IsLocal ? "yes"
        : rounds.Sum(static one => one.DetourUp + one.DetourDown) is > 0 and var bytes ? $"{Figures.Bytes(bytes)}, direct way blocked"
        : "no, local";

    // An aggregator or a ring of 0.4.0 reports the verdicts on its workers, but not their bytes.
    private static int CountUnmeasured(JobResult result)
    {
        if (result.Rounds is not [.., { WorkerTraffic: { } totals }])
        {
            return 0;
        }

        return result
            .Rounds.Where(static round => round.Traffic is not null)
            .SelectMany(static round => round.Verdicts)
            .Where(static one => one.Verdict == Verdict.Counted)
            .Select(static one => one.Worker)
            .Except(totals.OfType<WorkerTraffic>().Select(static one => one.Worker), StringComparer.Ordinal)
            .Count();
    }

    private static List<double> Accumulate(JobResult result, Func<double, RoundResult, double> next)
    {
        List<double> sums = [];
        foreach (var round in result.Rounds)
        {
            sums.Add(next(sums.LastOrDefault(), round));
        }

        return sums;
    }
}
