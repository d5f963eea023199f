using FlameEdge.Collaborative.Bench;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Canoe;

/// <summary>The settings of a benchmark run.</summary>
internal sealed record BenchPlan
{
    private const int TuningRuns = 4 * 5;

    /// <summary>A workload's name, or <c>all</c>.</summary>
    public required string Workload { get; init; }

    /// <summary>The folder of the datasets; null if only generated data is used.</summary>
    public required string? Data { get; init; }

    /// <summary>Folder of stored streams; null for fresh ones.</summary>
    public string? Streams { get; init; }

    /// <summary>The number of fresh streams, one for each seed.</summary>
    public required int Seeds { get; init; }

    /// <summary>The seed of the first stream.</summary>
    public required int FirstSeed { get; init; }

    public IReadOnlyList<int> SeedNumbers => [.. Enumerable.Range(FirstSeed, Seeds)];

    /// <summary>The output folder.</summary>
    public required string Out { get; init; }

    /// <summary>The requested datasets; empty for all.</summary>
    public required IReadOnlyList<string> Datasets { get; init; }

    /// <summary>The requested methods, or for W7 the shares of bad packets; empty for the defaults.</summary>
    public IReadOnlyList<string> Methods { get; init; } = [];

    /// <summary>The isolated learner's learning rate; null to tune it.</summary>
    public float? IsolatedRate { get; init; }

    /// <summary>The number of seeds that are also played over a broker; 0 for none.</summary>
    public int BrokerSeeds { get; init; }

    /// <summary>The broker for those seeds; null for an embedded one.</summary>
    public Uri? BrokerUri { get; init; }

    /// <summary>The number of seeds that run in parallel.</summary>
    public int Jobs { get; init; } = 1;

    /// <summary>The datasets to run.</summary>
    /// <exception cref="TopologyException">A dataset is unknown, or it needs files and no folder is given.</exception>
    public IReadOnlyList<string> ChosenDatasets(IReadOnlyList<string> known)
    {
        IReadOnlyList<string> there = Streams is null ? known : new StreamBench(Existing("--streams", Streams), "").Datasets;
        var chosen =
            Datasets.Count > 0 ? Datasets
            : Data is null && Streams is null ? ["sensors"]
            : there;
        foreach (var name in chosen)
        {
            if (!there.Contains(name))
            {
                throw new TopologyException(
                    $"there is no dataset '{name}'{(Streams is null ? "" : $" in {Streams}")}; use one of {string.Join(", ", there)}"
                );
            }

            if (name != "sensors")
            {
                Existing("--data", Data ?? throw new TopologyException($"{name} needs its files: give their folder with --data"));
            }
        }

        return chosen;
    }

    /// <summary>The requested workloads among those in <paramref name="there"/>.</summary>
    public IEnumerable<string> ChosenWorkloads(IReadOnlyList<string> there) => there.Where(name => Workload == "all" || name == Workload);

    /// <summary>The methods of a workload.</summary>
    public IReadOnlyList<string> MethodsFor(string workload) =>
        workload switch
        {
            "W7" => Chosen(StreamBench.BadShares) is { Length: > 0 } shares ? shares : StreamBench.BadShares,
            _ when Chosen(StreamBench.Methods) is { Length: > 0 } methods => methods,
            "W1" => StreamBench.Methods,
            "W1b" or "W5" => ["canoe", "full_replace", "fedavg_E10"],
            _ => ["canoe"],
        };

    /// <summary>
    /// True if a workload is also played over a broker. For <c>all</c>, these are W1, which introduces a class, and W6, in which nothing
    /// changes. Their difference shows the cost of a change.
    /// </summary>
    public bool IsPlayed(string workload) => Workload == "all" ? workload is "W1" or "W6" : workload == Workload;

    /// <summary>The approximate number of runs, for the progress bar.</summary>
    public int RunCount(IReadOnlyList<string> datasets)
    {
        var workloads = Workload == "all" ? StreamBench.Fresh("", []).Workloads("") : [Workload];
        return datasets.Count * (TuningRuns + (Seeds * workloads.Sum(name => 1 + MethodsFor(name).Count)));
    }

    /// <summary>Describes the run for the head of the report.</summary>
    public string Head() =>
        Streams is null
            ? $"Fresh streams, seeds {FirstSeed} to {FirstSeed + Seeds - 1}; "
                + "the isolated learner's rate is chosen on seeds 2000 to 2004. "
                + $"`flame-edge canoe bench {Workload} --seeds {Seeds} --first-seed {FirstSeed}`."
            : $"Stored streams; the isolated learner's rate is chosen on fresh seeds 2000 to 2004. `flame-edge canoe bench {Workload} --streams`.";

    private string[] Chosen(IReadOnlyList<string> known) => [.. Methods.Where(known.Contains)];

    private static string Existing(string option, string folder) =>
        Directory.Exists(folder) ? folder : throw new TopologyException($"{option}: there is no folder {folder}");
}
