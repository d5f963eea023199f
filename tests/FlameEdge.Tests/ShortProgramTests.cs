using FlameEdge.Federated;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

/// <summary>The short programs of docs/csharp.md, as they stand there but for their files.</summary>
public class ShortProgramTests
{
    [Fact]
    [Trait("group", "all")]
    public async Task Seven_lines_learn_from_files_and_predict()
    {
        var job = FlameEdgeJob.FromCsv(Presses.Files, label: "state", new ModelSpec { Kind = "trees" });
        using var result = await FlameEdgeJob.RunAsync(job);
        var predicted = new List<string?>();
        await foreach (var row in result.Model.PredictAsync(Path.Combine(Presses.Folder, "today.csv")))
        {
            predicted.Add(row.Class);
        }

        // Counted here, row by row, with the model that has not learned from these rows.
        using var before = await FlameEdgeJob.RunAsync(job with { Rounds = job.Rounds with { WithHeldOut = 0 } });
        var held = Presses.Files.SelectMany(Presses.HeldOut).ToList();
        var right = held.Count(row => before.Model.Predict(row).Class == (string?)row["state"]);

        // The run's score also counts a row whose class depends on an empty cell.
        var withoutClass = held.Count(row => before.Model.Predict(row).Class is null);
        Assert.InRange(withoutClass, 0, 2);
        Assert.Equal(177, held.Count);
        Assert.InRange(result.Accuracy.GetValueOrDefault(), right / 177.0, (right + withoutClass) / 177.0);
        Assert.InRange(right, 168, 177);

        var today = Presses.Rows(Path.Combine(Presses.Folder, "today.csv")).Select(static row => row["state"]).ToList();
        Assert.Equal(today.Count, predicted.Count);
        Assert.InRange(
            today.Zip(predicted).Count(static pair => pair.First?.ToString() == pair.Second),
            today.Count * 19 / 20,
            today.Count
        );
    }

    [Fact]
    public async Task A_rule_of_ones_own_decides_what_is_learned()
    {
        using var own = await FlameEdgeJob.RunAsync(
            Presses.Folder,
            new FlameEdgeJobOptions { Overrides = { ["robust"] = "{ kind: first }", ["rounds.count"] = "2" } }.AddRobustRule(
                "first",
                settings => new First()
            )
        );
        using var alone = await FlameEdgeJob.RunAsync(Presses.Folder, new FlameEdgeJobOptions { Overrides = { ["rounds.count"] = "2" } });

        Assert.Equal(2, own.Record.Rounds.Count);
        Assert.NotEqual(alone.Record.Model, own.Record.Model);
    }

    private sealed class First : IRobustRule
    {
        public int MinimumCount => 1;

        public void Aggregate(IUpdateRows rows, Span<float> result) => rows.Read(0, 0, result);
    }
}
