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

    /// <summary>The bytes in both directions from the start of the run until the end of each round, without local channels.</summary>
    public static List<double> BytesUntil(JobResult result) => Accumulate(result, static (sum, round) => sum + Up(round) + Down(round));

    /// <summary>The bytes upwards at all levels, without local channels.</summary>
    public static long Up(RoundResult round) => round.Traffic is null ? round.BytesUp : Distant(round).Sum(static one => one.Up);

    /// <summary>The bytes downwards at all levels, without local channels.</summary>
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
                    channel.Last().IsLocal ? "no, local" : "yes"
                );
            }
        }

        if (hasLevels)
        {
            Terminal.Show(output, table);
        }

        foreach (var (name, _) in runs.Where(static run => run.Result.Rounds.Any(static round => round is { Round: > 0, Traffic: null })))
        {
            output.WriteLine($"{name} is of an older version: it has only the top aggregator's bytes, and a model for all counts once");
        }
    }

    // An edited file may have null in place of a channel's bytes.
    private static IEnumerable<KeyValuePair<string, ChannelBytes>> Named(RoundResult round) =>
        round.Traffic?.Where(static one => one.Value is not null) ?? [];

    private static IEnumerable<ChannelBytes> Distant(RoundResult round) =>
        Named(round).Select(static one => one.Value).Where(static one => !one.IsLocal);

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
