using System.Globalization;

namespace FlameEdge.Benchmarks.Canoe.Real;

/// <summary>How well a live site names a fault that a neighbour knows, on recordings of real machines.</summary>
internal static class RealMachines
{
    private const int Seeds = 3;
    private static readonly (string Name, int Labels, bool Collaborates, bool HasFaultInUsual)[] s_ways =
    [
        ("with a neighbour", 0, true, false),
        ("the same, a tenth of usual is the fault", 0, true, true),
        ("alone", 0, false, false),
        ("with a neighbour", 1, true, false),
        ("alone", 1, false, false),
        ("with a neighbour", 5, true, false),
        ("alone", 5, false, false),
        ("with a neighbour", 20, true, false),
        ("alone", 20, false, false),
    ];

    /// <summary>Writes the table for a file of cases; returns the exit code.</summary>
    public static int Run(string path, TextWriter output)
    {
        IReadOnlyList<MachineCase> cases;
        try
        {
            cases = MachineCase.Read(path);
        }
        catch (Exception error) when (error is InvalidDataException or IOException)
        {
            Console.Error.WriteLine(error.Message);
            return 2;
        }

        (CaseScore[] Scores, bool LendsHealthyTime)[] runs =
        [
            .. cases
                .SelectMany((one, number) => Enumerable.Range(0, Seeds).Select(seed => (one, (number * Seeds) + seed)))
                .AsParallel()
                .AsOrdered()
                .Select(static run => Play(run.one, run.Item2)),
        ];
        string[] sets = [.. cases.Select(static one => one.Set).Distinct(StringComparer.Ordinal)];
        WriteTable(output, sets, index => [.. runs.Select(run => run.Scores[index])]);
        output.WriteLine(
            $"{cases.Count} cases, {Seeds} seeds each. The largest packet has {runs.Max(static run => run.Scores[0].Bytes)} bytes."
        );
        output.WriteLine(
            $"Of {runs.Length} helpers, {runs.Count(static run => run.Scores[0].Bytes > 0)} lend the fault. "
                + $"{runs.Count(static run => run.LendsHealthyTime)} lend a healthy time that was marked as the fault."
        );
        output.WriteLine();
        output.WriteLine("Alarms alone, without hints:");
        output.WriteLine();
        WriteTable(output, sets, index => [.. runs.Select(run => run.Scores[index].Alarms).OfType<CaseScore>()]);
        return 0;
    }

    private static void WriteTable(TextWriter output, string[] sets, Func<int, CaseScore[]> scoresOfWay)
    {
        output.WriteLine($"| site | local labels | {string.Join(" | ", sets)} | mean | hints only |");
        output.WriteLine($"|---|---:|{string.Concat(sets.Select(static _ => "---|"))}---|---:|");
        foreach (var (index, way) in s_ways.Index())
        {
            output.WriteLine($"| {way.Name} | {way.Labels} | {Cells(scoresOfWay(index), sets)} |");
        }

        output.WriteLine();
    }

    private static (CaseScore[] Scores, bool LendsHealthyTime) Play(MachineCase one, int seed)
    {
        var played = new PlayedCase(one, seed);
        return ([.. s_ways.Select(way => played.Play(way.Labels, way.Collaborates, way.HasFaultInUsual))], played.LendsHealthyTime());
    }

    private static string Cells(CaseScore[] scores, string[] sets)
    {
        Func<CaseScore, double>[] figures =
        [
            static one => one.Recall,
            static one => one.False,
            static one => one.Other,
            static one => one.HasHintsOnly ? 1 : 0,
        ];
        double[][] bySet =
        [
            .. sets.Select(set => figures.Select(figure => Mean(scores.Where(one => one.Set == set).Select(figure))).ToArray()),
        ];
        double[] mean = [.. figures.Select((_, figure) => Mean(bySet.Select(set => set[figure])))];
        var cells = bySet
            .Append(mean)
            .Select(static shares => $"{Percent(shares[0], "0")} / {Percent(shares[1], "0.0")} / {Percent(shares[2], "0")}");
        return $"{string.Join(" | ", cells)} | {Percent(mean[3], "0")}";
    }

    private static double Mean(IEnumerable<double> values) => values.Where(double.IsFinite).DefaultIfEmpty(double.NaN).Average();

    private static string Percent(double share, string form) =>
        double.IsNaN(share) ? "-" : (100 * share).ToString(form, CultureInfo.InvariantCulture);
}
