using System.Globalization;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>Sites on live data whose labels come late: how often they are right, alone and with neighbours.</summary>
internal static class LiveLearning
{
    private const int Seeds = 5;
    private const double FewLabels = 0.05;
    private static readonly int[] s_late = [0, 500, 2000];
    private static readonly Neighbour s_ahead = new(4000);
    private static readonly LateCase s_alone = new("alone", PlayedMethod.Live, []);
    private static readonly LateCase s_one = new("one neighbour", PlayedMethod.Live, [s_ahead]);
    private static readonly LateCase s_fewAlone = new("5 % of the labels, alone", PlayedMethod.Live, [], FewLabels);
    private static readonly LateCase[] s_cases =
    [
        s_alone,
        s_one,
        new("three neighbours, 2000, 4000 and 8000 rows ahead", PlayedMethod.Live, [new(2000), new(4000), new(8000)]),
        new("three neighbours with a third of the rows each", PlayedMethod.Live, [new(4000, 0, 3), new(4000, 1, 3), new(4000, 2, 3)]),
        new("one neighbour that learned all classes equally often", PlayedMethod.Live, [s_ahead with { IsBalanced = true }]),
        new("one neighbour that is not ahead", PlayedMethod.Live, [new(0)]),
        new("one neighbour with random labels", PlayedMethod.Live, [s_ahead with { IsWrong = true }]),
        s_fewAlone,
        new("5 % of the labels, one neighbour", PlayedMethod.Live, [s_ahead], FewLabels),
        new("federated averaging every 512 rows", PlayedMethod.Averaging, [s_ahead]),
        new("Canoe on stored streams, alone", PlayedMethod.Packets, []),
        new("Canoe on stored streams, one neighbour", PlayedMethod.Packets, [s_ahead]),
    ];

    /// <summary>Writes what was asked for and a table: the share of rows named rightly before their label was known.</summary>
    public static void Run(string path, TextWriter output)
    {
        var results = Play(LabelledStream.Read(path));
        var late = s_late[^1];
        var last = s_late.Length - 1;
        var one = results[s_one][last];
        output.WriteLine("| what | figure | goal |");
        output.WriteLine("|---|---:|---:|");
        output.WriteLine(Text($"| one neighbour, labels {late} rows late: mean of {Seeds} seeds | {one.Mean:0.000} | 0.72 |"));
        output.WriteLine(Text($"| the same, worst seed | {one.Worst:0.000} | 0.70 |"));
        output.WriteLine(Text($"| the same, sent | {one.Bytes / 1000:0.0} kB | 50 kB |"));
        output.WriteLine(Text($"| most that a neighbour costs in any row below, against the site alone | {Loss(results):0.000} | 0.01 |"));
        output.WriteLine();
        output.WriteLine(
            $"| | {string.Join(" | ", s_late.Select(static rows => rows == 0 ? "labels at once" : Text($"{rows} rows late")))} | sent ({late} late) |"
        );
        output.WriteLine($"|---|{string.Concat(Enumerable.Repeat("---:|", s_late.Length + 1))}");
        foreach (var played in s_cases)
        {
            var cells = results[played].Select(static result => Text($"{result.Mean:0.000} / {result.Worst:0.000}"));
            output.WriteLine(Text($"| {played.Name} | {string.Join(" | ", cells)} | {results[played][last].Bytes / 1000:0.0} kB |"));
        }
    }

    // Of a live site that has neighbours.
    private static double Loss(Dictionary<LateCase, LateResult[]> results) =>
        s_cases
            .Where(static played => played.Method == PlayedMethod.Live && played.Neighbours.Count > 0)
            .SelectMany(played =>
                results[played].Zip(results[played.Labelled < 1 ? s_fewAlone : s_alone], static (helped, alone) => alone.Mean - helped.Mean)
            )
            .Append(0)
            .Max();

    private static Dictionary<LateCase, LateResult[]> Play(LabelledStream stream)
    {
        var runs = (
            from played in s_cases
            from late in s_late
            from seed in Enumerable.Range(0, Seeds)
            select (Case: played, Late: late, Seed: seed)
        ).ToArray();
        var done = new (double Accuracy, long Bytes)[runs.Length];
        Parallel.For(0, runs.Length, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount }, run =>
        {
            var (played, late, seed) = runs[run];
            done[run] = new LatePlay(stream, late, played.Labelled).Run(played.Method, played.Neighbours, seed);
        });
        return runs.Zip(done)
            .GroupBy(static pair => pair.First.Case)
            .ToDictionary(
                static group => group.Key,
                static group =>
                    group
                        .GroupBy(static pair => pair.First.Late, static pair => pair.Second)
                        .Select(static seeds => new LateResult(
                            seeds.Average(static run => run.Accuracy),
                            seeds.Min(static run => run.Accuracy),
                            seeds.Average(static run => (double)run.Bytes)
                        ))
                        .ToArray()
            );
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
