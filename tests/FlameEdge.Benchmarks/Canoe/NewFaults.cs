using System.Globalization;
using FlameEdge.Data.Vibration;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>Whether a neighbour's model may raise an alarm for a fault that a machine has never had: on generated machines.</summary>
internal static class NewFaults
{
    private const int Pairs = 3;
    private const int Late = 2000;

    // Labels of the first rows have come, and the site has learned them.
    private const int WatchedFrom = 2000;
    private static readonly VibrationClass[] s_faults = [VibrationClass.Imbalance, VibrationClass.BearingFault, VibrationClass.Looseness];
    private static readonly (double Confidence, int Least)[] s_limits = [(0.5, 10), (0.8, 10), (0.8, 25), (0.9, 40)];

    /// <summary>Writes a table: new faults that were found before their first label, and false reports.</summary>
    public static void Run(TextWriter output)
    {
        var headings = s_limits.Select(static limit =>
            Text($"{limit.Least} of {NewClassWatch.Recent} windows, {limit.Confidence:0.0} sure")
        );
        output.WriteLine($"| machines differ | new fault named rightly by the neighbour's model | {string.Join(" | ", headings)} |");
        output.WriteLine($"|---|---:|{string.Concat(Enumerable.Repeat("---:|", s_limits.Length))}");
        foreach (var (name, variation) in new[] { ("not at all", 0.0), ("half as much", 0.5), ("as sensors of one type do", 1.0) })
        {
            var runs = new FaultRun[Pairs * s_faults.Length];
            Parallel.For(0, runs.Length, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount }, run =>
                runs[run] = Play(run / s_faults.Length, s_faults[run % s_faults.Length], variation)
            );
            var cells = s_limits.Select(
                (_, limit) =>
                    Text(
                        $"{runs.Count(run => run.Found[limit])} of {runs.Length}, {runs.Average(run => (double)run.False[limit]):0.0} false"
                    )
            );
            output.WriteLine(Text($"| {name} | {runs.Average(static run => run.Named) * 100:0} % | {string.Join(" | ", cells)} |"));
        }
    }

    private static FaultRun Play(int pair, VibrationClass fault, double variation)
    {
        var stream = MachinePair.Make(pair, fault, variation);
        var rows = stream.Half(0);
        var settings = LatePlay.LiveSettings with { IsLive = false };
        LiveNeighbour[] others = [new(new(0), stream, PlayedSite.Make(stream, "neighbour", pair, 1, settings), pair, 1)];
        var player = new LivePlayer(rows, PlayedSite.Make(stream, "here", pair, 0, settings), others);
        new LatePlay(stream, Late).Play(player, others, pair);
        return Judge(rows, player, Array.IndexOf([.. stream.Classes], fault.ToString()));
    }

    private static FaultRun Judge(LabelledStream rows, LivePlayer player, int fault)
    {
        var watches = s_limits.Select(limit => new NewClassWatch(limit.Confidence, limit.Least, rows.Classes.Count)).ToArray();
        var found = new bool[watches.Length];
        var wrong = new int[watches.Length];
        var right = 0;
        var count = 0;
        var known = new HashSet<int>(rows.Labels[..(WatchedFrom - (Late / 2))]);
        for (var row = WatchedFrom; row < rows.Labels.Length; row++)
        {
            known.Add(rows.Labels[row - (Late / 2)]);
            if (rows.Labels[row] == fault && !known.Contains(fault))
            {
                count++;
                right += player.Of(row).By.Borrowed == fault ? 1 : 0;
            }

            for (var watch = 0; watch < watches.Length; watch++)
            {
                if (watches[watch].Add(row, player.Of(row), known) is { } reported)
                {
                    var isThere = rows.Labels.AsSpan(row - NewClassWatch.Recent + 1, NewClassWatch.Recent).Contains(reported);
                    found[watch] |= isThere && reported == fault;
                    wrong[watch] += isThere ? 0 : 1;
                }
            }
        }

        return new(found, wrong, (double)right / count);
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    // Found and false by limit; the share of the new fault's windows that the borrowed model named rightly before the first label came.
    private sealed record FaultRun(bool[] Found, int[] False, double Named);
}
