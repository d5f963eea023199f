namespace FlameEdge.Collaborative.Bench;

/// <summary>How a method did on the seeds of a workload, compared with the isolated learner on the same seeds.</summary>
internal sealed record StreamFigures
{
    /// <summary>The dataset.</summary>
    public required string Dataset { get; init; }

    /// <summary>The workload.</summary>
    public required string Workload { get; init; }

    /// <summary>The method.</summary>
    public required string Method { get; init; }

    /// <summary>For each seed, the batches that the isolated learner needs to reach 95 % of its final accuracy.</summary>
    public required IReadOnlyList<int> IsolatedBatches { get; init; }

    /// <summary>For each seed, the batches that the method needs to reach that same accuracy.</summary>
    public required IReadOnlyList<int> Batches { get; init; }

    /// <summary>The median over seeds of the isolated learner's batches divided by the method's.</summary>
    public required double MedianRatio { get; init; }

    /// <summary>The isolated learner's mean number of batches divided by the method's.</summary>
    public required double RatioOfMeans { get; init; }

    /// <summary>The 95 % intervals of the median ratio and of the ratio of means, over seeds.</summary>
    public required (Interval Median, Interval Means) Intervals { get; init; }

    /// <summary>The results for each seed.</summary>
    public required IReadOnlyList<SeedFigures> Seeds { get; init; }

    /// <summary>
    /// The ratio of means if the mean of five accuracies must reach 95 % or 90 % of the isolated learner's final accuracy.
    /// </summary>
    public required (double At95, double At90) Smooth { get; init; }

    /// <summary>Mean accuracy of batches 1–30: isolated, method.</summary>
    public required (double Isolated, double Method) Area { get; init; }

    /// <summary>Mean accuracy of the whole stream: isolated, method.</summary>
    public required (double Isolated, double Method) Mean { get; init; }

    /// <summary>Mean accuracy of the last thirty batches.</summary>
    public required double Final { get; init; }

    /// <summary>The mean difference in accuracy to the isolated learner in batches 1–60, for the worst seed.</summary>
    public required double WorstSeed { get; init; }

    /// <summary>Mean payload per seed, bytes.</summary>
    public required double PayloadBytes { get; init; }

    /// <summary>Alarms of the drift detector in 100 batches.</summary>
    public required double AlarmsPer100 { get; init; }

    /// <summary>Specialists refused or evicted, over all seeds.</summary>
    public required int Refused { get; init; }

    /// <summary>
    /// For a class that moves from site to site, the mean accuracy in the thirty batches of each hop. Otherwise one entry.
    /// </summary>
    public required IReadOnlyList<double> Hops { get; init; }

    internal static StreamFigures Of(
        string dataset,
        string workload,
        string method,
        IReadOnlyList<SeedStream> seeds,
        IReadOnlyList<RunResult> isolated,
        IReadOnlyList<RunResult> runs
    )
    {
        (List<double> Isolated, List<double> Method)[] pairs = [.. isolated.Zip(runs, (other, mine) => (Joined(other), Joined(mine)))];
        var strict = BatchesTo(pairs, 0.95, Strict);
        var smooth95 = BatchesTo(pairs, 0.95, Measures.SmoothBatchesTo);
        var smooth90 = BatchesTo(pairs, 0.90, Measures.SmoothBatchesTo);
        return new StreamFigures
        {
            Dataset = dataset,
            Workload = workload,
            Method = method,
            IsolatedBatches = [.. strict.Select(pair => pair.Isolated)],
            Batches = [.. strict.Select(pair => pair.Method)],
            MedianRatio = MedianOf(strict),
            RatioOfMeans = RatioOf(strict),
            Intervals = (Bootstrap.Of(strict, MedianOf), Bootstrap.Of(strict, RatioOf)),
            Seeds =
            [
                .. seeds.Select(
                    (seed, i) =>
                        new SeedFigures(seed.Seed, runs[i].Before, pairs[i].Isolated, pairs[i].Method, runs[i].PayloadBytes, runs[i].Events)
                ),
            ],
            Smooth = (RatioOf(smooth95), RatioOf(smooth90)),
            Area = (pairs.Average(pair => Measures.Area(pair.Isolated)), pairs.Average(pair => Measures.Area(pair.Method))),
            Mean = (pairs.Average(pair => pair.Isolated.Average()), pairs.Average(pair => pair.Method.Average())),
            Final = pairs.Average(pair => Measures.Final(pair.Method)),
            WorstSeed = pairs.Min(pair => Measures.Against(pair.Isolated, pair.Method)),
            PayloadBytes = runs.Average(run => (double)run.PayloadBytes),
            AlarmsPer100 = runs.Average(run => 100.0 * run.Alarms.Count / run.Accuracies.Sum(stream => stream.Count)),
            Refused = runs.Sum(run => run.Verdicts.Count(verdict => !verdict.IsAccepted)),
            Hops =
            [
                .. Enumerable
                    .Range(0, runs[0].Accuracies.Length)
                    .Select(hop => runs.Average(run => run.Accuracies[hop].Skip(30 * hop).Take(30).Average())),
            ],
        };
    }

    // Joins the hops of a moving class, so that each batch has the accuracy of its current target.
    private static List<double> Joined(RunResult run) =>
        run.Accuracies.Length == 1
            ? run.Accuracies[0]
            : [.. run.Accuracies.SelectMany((accuracies, hop) => accuracies.Skip(30 * hop).Take(30))];

    private static int Strict(double threshold, IReadOnlyList<double> accuracies) => Measures.BatchesTo(threshold, accuracies);

    private static (int Isolated, int Method)[] BatchesTo(
        (List<double> Isolated, List<double> Method)[] pairs,
        double share,
        Func<double, IReadOnlyList<double>, int> measure
    ) =>
        [
            .. pairs.Select(pair =>
                (measure(share * Measures.Final(pair.Isolated), pair.Isolated), measure(share * Measures.Final(pair.Isolated), pair.Method))
            ),
        ];

    private static double MedianOf(IReadOnlyList<(int Isolated, int Method)> batches) =>
        Measures.Median(batches.Select(pair => (double)pair.Isolated / pair.Method));

    private static double RatioOf(IReadOnlyList<(int Isolated, int Method)> batches) =>
        batches.Average(pair => (double)pair.Isolated) / batches.Average(pair => pair.Method);
}

/// <summary>The results of a method for one seed.</summary>
/// <param name="Seed">The seed of the streams.</param>
/// <param name="Before">The accuracy after each of the last ten batches before the change. Empty if it was not measured.</param>
/// <param name="Isolated">The isolated learner's accuracy after each batch.</param>
/// <param name="Method">The method's accuracy after each batch.</param>
/// <param name="PayloadBytes">The bytes that were transferred.</param>
/// <param name="Story">The events of the run, in order.</param>
internal sealed record SeedFigures(
    int Seed,
    IReadOnlyList<double> Before,
    IReadOnlyList<double> Isolated,
    IReadOnlyList<double> Method,
    long PayloadBytes,
    IReadOnlyList<StoryLine> Story
);
