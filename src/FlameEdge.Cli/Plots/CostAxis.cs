using FlameEdge.Cli.Output;
using FlameEdge.Rounds;

namespace FlameEdge.Cli.Plots;

/// <summary>The horizontal axis of a comparison: rounds, time or bytes.</summary>
/// <param name="Label">The axis's label, with its unit.</param>
/// <param name="Places">Gives the place of each round of a run.</param>
internal sealed record CostAxis(string Label, Func<JobResult, List<double>> Places)
{
    // The axis has ticks at whole numbers, so its unit must fit into the longest run several times.
    private const int LeastUnits = 5;

    /// <summary>The axis for <c>round</c>, <c>time</c> or <c>bytes</c>, in a unit that fits the runs.</summary>
    public static CostAxis Of(string by, IReadOnlyList<JobResult> runs) =>
        by switch
        {
            "time" => Scaled("time", RunCosts.SecondsUntil, runs, [("ms", 0.001), ("s", 1), ("min", 60), ("h", 3600)]),
            "bytes" => Scaled("sent up and down", RunCosts.BytesUntil, runs, [("B", 1), ("kB", 1e3), ("MB", 1e6), ("GB", 1e9)]),
            _ => new("round", static run => [.. run.Rounds.Select(static round => (double)round.Round)]),
        };

    private static CostAxis Scaled(
        string name,
        Func<JobResult, List<double>> values,
        IReadOnlyList<JobResult> runs,
        (string Name, double Size)[] units
    )
    {
        var largest = runs.Max(run => values(run).LastOrDefault());
        var unit = units.LastOrDefault(one => largest >= LeastUnits * one.Size, units[0]);
        return new($"{name} ({unit.Name})", run => values(run).ConvertAll(value => value / unit.Size));
    }
}
