using FlameEdge.Collaborative.Bench.Making;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Runs workloads with methods side by side, on stored streams or on fresh ones.</summary>
/// <remarks>
/// On one machine, the same streams give the same figures for any number of jobs. Not thread-safe. The rows of one dataset stay in memory.
/// </remarks>
internal sealed class StreamBench
{
    private readonly IStreamSource _source;
    private readonly Dictionary<(string Dataset, string Workload), IReadOnlyList<SeedStream>> _open = [];

    /// <summary>
    /// Creates a benchmark from a folder of stored streams (DATASET/WORKLOAD-sN.json.gz with DATASET/base-sN.json.gz) and a folder of data
    /// files.
    /// </summary>
    public StreamBench(string streams, string data)
        : this(new StreamFolder(streams, data)) { }

    private StreamBench(IStreamSource source) => _source = source;

    /// <summary>
    /// Creates a benchmark whose streams are generated from these seeds and a folder of data files, by the rules of the stored streams.
    /// </summary>
    public static StreamBench Fresh(string data, IReadOnlyList<int> seeds) => new(new FreshStreams(data, seeds));

    /// <summary>The methods that can be run, beside the isolated learner that all are compared with.</summary>
    public static IReadOnlyList<string> Methods => BenchMethods.All;

    /// <summary>
    /// The engines by name, for methods <c>canoe:HELPER&gt;TARGET</c>. The helpers run on the first engine, with other layers and initial
    /// values. The target runs on the second.
    /// </summary>
    public IReadOnlyDictionary<string, SiteEngine> Engines { get; init; } = new Dictionary<string, SiteEngine>();

    /// <summary>The percentages of bad packets, which are the methods of W7.</summary>
    public static IReadOnlyList<string> BadShares => Schedule.BadShares;

    /// <summary>The available datasets, in order.</summary>
    public IReadOnlyList<string> Datasets => _source.Datasets;

    /// <summary>How many seeds are run at a time.</summary>
    public int Jobs { get; set; } = 1;

    /// <summary>Called after each run. With several jobs, it is called from several threads.</summary>
    public Action<BenchStep>? Progress { get; set; }

    /// <summary>Workloads of a dataset, in order.</summary>
    public IReadOnlyList<string> Workloads(string dataset) => _source.Workloads(dataset);

    /// <summary>Widths of a workload's networks, and its number of sites.</summary>
    /// <exception cref="DatasetException">A stream or a data file is missing or broken.</exception>
    public (IReadOnlyList<int> Layers, int Sites) Shape(string dataset, string workload) =>
        (Seeds(dataset, workload)[0].Data.Base.Model.Layers, Seeds(dataset, workload)[0].Data.Base.Sites.Count);

    /// <summary>
    /// Writes the streams of a workload to FOLDER/DATASET, in the format of stored streams. Returns the paths of the workload's files, in
    /// the order of the seeds.
    /// </summary>
    /// <param name="dataset">One of <see cref="Datasets"/>.</param>
    /// <param name="workload">One of its <see cref="Workloads"/>.</param>
    /// <param name="folder">Created if it does not exist.</param>
    /// <param name="batches">Cuts the workload short; null for all of it.</param>
    /// <exception cref="DatasetException">A data file is missing or broken.</exception>
    public IReadOnlyList<string> Store(string dataset, string workload, string folder, int? batches = null)
    {
        var target = System.IO.Directory.CreateDirectory(Path.Combine(folder, dataset)).FullName;
        List<string> paths = [];
        foreach (var seed in Seeds(dataset, workload))
        {
            StreamFiles.Write(Path.Combine(target, seed.Workload.Base), seed.Data.Base);
            paths.Add(Path.Combine(target, $"{workload}-s{seed.Seed}.json.gz"));
            StreamFiles.Write(paths[^1], seed.Workload with { Batches = Math.Min(batches ?? int.MaxValue, seed.Workload.Batches) });
        }

        return paths;
    }

    /// <summary>Settings recommended for a dataset: a preset of docs/reference/job-file.md.</summary>
    public static CanoeSettings SettingsFor(string dataset) =>
        dataset switch
        {
            "mnist" => CanoeSettings.ForImages,
            "wisdm-har" => CanoeSettings.ForSensors,
            "beijing-air-bands" => CanoeSettings.ForFewInputs,
            "beijing-air" => CanoeSettings.ForBroadDrift,
            _ => new CanoeSettings(),
        };

    /// <summary>
    /// Returns the learning rate, from the stream's own grid, that gives the isolated learner its highest mean accuracy on W1.
    /// </summary>
    /// <exception cref="DatasetException">A stream or a data file is missing or broken.</exception>
    public float TunedRate(string dataset, CancellationToken cancellationToken = default)
    {
        var seeds = Seeds(dataset, "W1", cancellationToken);
        return seeds[0]
            .Data.Base.LearningRateGrid.MaxBy(rate =>
                Each(seeds, "W1", $"isolated at {rate}", seed => BenchMethods.Isolated(seed, rate, cancellationToken), cancellationToken)
                    .Average(run => run.Accuracies[0].Average())
            );
    }

    /// <summary>Runs one workload with the given methods and returns their figures.</summary>
    /// <param name="dataset">One of <see cref="Datasets"/>.</param>
    /// <param name="workload">One of its <see cref="Workloads"/>.</param>
    /// <param name="methods">Of <see cref="Methods"/>; for W7 of <see cref="BadShares"/>.</param>
    /// <param name="isolatedRate">The learning rate of the isolated learner, and of a site that gets no help.</param>
    /// <param name="cancellationToken">Cancels the run within one batch.</param>
    /// <exception cref="DatasetException">A stream or a data file is missing or broken.</exception>
    /// <exception cref="ArgumentException">There is no such dataset, workload or method.</exception>
    public IReadOnlyList<StreamFigures> Run(
        string dataset,
        string workload,
        IReadOnlyList<string> methods,
        float isolatedRate,
        CancellationToken cancellationToken = default
    )
    {
        var seeds = Seeds(dataset, workload, cancellationToken);
        var settings = SettingsFor(dataset) with { AloneRate = isolatedRate };
        // Without drift, both sides need the same rate to distinguish harm from chance.
        var alone = workload == "W6" ? settings.LearningRate : isolatedRate;
        var isolated = Each(seeds, workload, "isolated", seed => BenchMethods.Isolated(seed, alone, cancellationToken), cancellationToken);
        return
        [
            .. methods.Select(method =>
                StreamFigures.Of(
                    dataset,
                    workload,
                    method,
                    seeds,
                    isolated,
                    Each(
                        seeds,
                        workload,
                        method,
                        seed => BenchMethods.Run(seed, method, settings, isolatedRate, Engines, cancellationToken),
                        cancellationToken
                    )
                )
            ),
        ];
    }

    private IReadOnlyList<SeedStream> Seeds(string dataset, string workload, CancellationToken cancellationToken = default)
    {
        if (!_open.TryGetValue((dataset, workload), out var seeds))
        {
            _open.Clear();
            _open[(dataset, workload)] = seeds = _source.Seeds(dataset, workload, cancellationToken);
        }

        return seeds;
    }

    private RunResult[] Each(
        IReadOnlyList<SeedStream> seeds,
        string workload,
        string method,
        Func<SeedStream, RunResult> run,
        CancellationToken cancellationToken
    )
    {
        var results = new RunResult[seeds.Count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = Jobs, CancellationToken = cancellationToken };
        try
        {
            Parallel.For(0, seeds.Count, options, i =>
            {
                results[i] = run(seeds[i]);
                Progress?.Invoke(new BenchStep(seeds[i].Workload.Dataset, workload, method, seeds[i].Seed));
            });
        }
        catch (AggregateException error) when (error.InnerExceptions.Count > 0)
        {
            // The first exception is enough. The others are the same fault in other seeds.
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(error.InnerExceptions[0]);
        }

        return results;
    }
}

/// <summary>Identifies a run that has ended.</summary>
/// <param name="Dataset">The name of the dataset.</param>
/// <param name="Workload">The name of the workload.</param>
/// <param name="Method">The name of the method.</param>
/// <param name="Seed">The seed of the stream.</param>
internal sealed record BenchStep(string Dataset, string Workload, string Method, int Seed);
