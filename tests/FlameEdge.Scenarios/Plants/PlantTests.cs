using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Plants;

/// <summary>Boosted trees with their defaults, on public data of plants.</summary>
[Trait("group", "all")]
[Trait("Category", "Golden")]
public sealed class PlantTests
{
    private const int MostBytesDown = 30_000;
    private static readonly int[] s_seeds = [0, 1, 2];
    private static readonly string[] s_references = ["tutorial", "alone", "forest", "boosting"];

    /// <summary>One set with classes and windows. The long form has all sets.</summary>
    [Theory]
    [InlineData("hydraulic")]
    public async Task Trees_reach_the_goal_of_a_set_without_tuning(string name)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        await RunAsync(PlantSet.All.Single(set => set.Name == name), seed: 0);
    }

    /// <summary>The long form, started by <c>./test long tree-figures</c>: three seeds, and a line of the report for each set.</summary>
    [Fact(Explicit = true)]
    public async Task Trees_reach_the_goals_with_three_seeds()
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        foreach (var set in PlantSet.All)
        {
            List<PlantRun> runs = [];
            foreach (var seed in s_seeds)
            {
                runs.Add(await RunAsync(set, seed));
            }

            TestContext.Current.TestOutputHelper?.WriteLine(LineOf(set, runs));
        }
    }

    private static async Task<PlantRun> RunAsync(PlantSet set, int seed)
    {
        var run = await PlantRun.OfAsync(set, seed);

        Assert.True(set.IsReachedBy(run.Figure), $"{set.Name}, seed {seed}: {run.Figure} misses {set.Goal}");
        Assert.InRange(run.BytesDown, 1, MostBytesDown);

        // 31 nodes try 8 features in 9 cells, and 32 leaves have two sums for each output. Cells without rows are not sent.
        var sums = (31 * 8 * 9 * (run.Outputs + 2)) + (64 * run.Outputs);
        Assert.InRange(run.BytesUp, 1, sums * sizeof(float));
        return run;
    }

    private static string LineOf(PlantSet set, List<PlantRun> runs)
    {
        string[] cells =
        [
            $"`{set.Name}`, {(set.IsNumber ? "error" : "F1")}",
            .. s_references.Select(method => Text(set.Reference(method))),
            $"**{string.Join(", ", runs.Select(run => Text(run.Figure)))}**",
            Text(set.Goal),
            Text(runs[0].BytesUp / 1000.0, "0"),
            Text(runs.Average(run => run.BytesDown) / 1000, "0.0"),
            Text(runs.Select(run => run.Cpu.TotalSeconds).Order().ElementAt(runs.Count / 2), "0"),
            set.IsNumber ? "" : Text(runs.Average(run => run.Unsure) * 100, "0"),
        ];
        return $"| {string.Join(" | ", cells)} |";

        string Text(double value, string? format = null) =>
            value.ToString(format ?? (set.IsNumber ? "0.00" : "0.000"), CultureInfo.InvariantCulture);
    }
}
