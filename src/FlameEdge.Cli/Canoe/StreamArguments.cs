using System.CommandLine;
using FlameEdge.Collaborative.Bench;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Canoe;

/// <summary>The arguments of verbs that make fresh streams: workload, datasets, seeds and output folder.</summary>
internal sealed class StreamArguments
{
    private const int MaxSeeds = 1000;
    private readonly Argument<string> _workload = new("WORKLOAD")
    {
        Description = $"what changes in the data: {string.Join(", ", Workloads)}, or all",
    };
    private readonly Option<string?> _data = new("--data")
    {
        Description = "folder with the files of the datasets; the generated dataset 'sensors' needs none",
        HelpName = "FOLDER",
    };
    private readonly Option<string[]> _dataset = new("--dataset")
    {
        Description = $"one or more of {string.Join(", ", Datasets)}; by default all",
        HelpName = "NAME",
        AllowMultipleArgumentsPerToken = true,
    };
    private readonly Option<int> _seeds = new("--seeds")
    {
        Description = "number of streams, each with a seed of its own; use ten or more for a reliable comparison",
        HelpName = "N",
        DefaultValueFactory = _ => 10,
    };
    private readonly Option<int> _first = new("--first-seed")
    {
        Description = "the first seed",
        HelpName = "N",
        DefaultValueFactory = _ => 0,
    };
    private Option<string> _target = null!; // Set in AddTo.

    /// <summary>Datasets of which streams can be made.</summary>
    public static IReadOnlyList<string> Datasets { get; } = StreamBench.Fresh("", []).Datasets;

    /// <summary>Workloads that can be made.</summary>
    public static IReadOnlyList<string> Workloads { get; } = StreamBench.Fresh("", []).Workloads("");

    /// <summary>Adds the arguments to a verb.</summary>
    public void AddTo(Command verb, string folder, string what)
    {
        _target = new Option<string>("--out")
        {
            Description = what,
            HelpName = "FOLDER",
            DefaultValueFactory = _ => folder,
        };
        verb.Add(_workload);
        foreach (var option in new Option[] { _data, _dataset, _seeds, _first, _target })
        {
            verb.Add(option);
        }
    }

    /// <summary>Reads the arguments into a plan.</summary>
    /// <exception cref="TopologyException">A number is out of its bounds.</exception>
    public BenchPlan Read(ParseResult parsed) =>
        new()
        {
            // The argument is required, so it is not null.
            Workload = OneOf("workload", parsed.GetValue(_workload)!, [.. Workloads, "all"]),
            Data = parsed.GetValue(_data),
            Datasets = parsed.GetValue(_dataset)!, // This option and those below have defaults, so they are not null.
            Seeds = Within("--seeds", parsed.GetValue(_seeds), 1, MaxSeeds),
            FirstSeed = Within("--first-seed", parsed.GetValue(_first), 0, 1_000_000),
            Out = parsed.GetValue(_target)!,
        };

    /// <summary>Returns the value if it is a known name.</summary>
    /// <exception cref="TopologyException">The name is unknown.</exception>
    public static string OneOf(string what, string value, IReadOnlyList<string> known) =>
        known.Contains(value) ? value : throw new TopologyException($"there is no {what} '{value}'; use one of {string.Join(", ", known)}");

    /// <summary>Returns the value if it is within the bounds.</summary>
    /// <exception cref="TopologyException">The value is out of bounds.</exception>
    public static int Within(string option, int value, int least, int most) =>
        value >= least && value <= most ? value : throw new TopologyException($"{option} must be from {least} to {most}, not {value}");
}
