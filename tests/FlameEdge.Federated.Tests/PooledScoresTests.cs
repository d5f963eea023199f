using System.Text.Json;
using FlameEdge.Federated;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Tests.Federated.Trees.Growing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

public sealed class PooledScoresTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(6, 3, 6, 0)]
    [InlineData(3, 3, 0, 0)]
    [InlineData(5, 5, 5, 5)]
    public void Small_classes_count_in_the_totals_of_a_score_and_in_no_table(int first, int second, int firstShown, int secondShown)
    {
        int[] labels = [.. Enumerable.Repeat(0, first), .. Enumerable.Repeat(1, second)];
        var rows = new Dataset("d", [1], 2, new float[labels.Length], labels);
        using var model = Untrained(rows);

        var score = model.Evaluate(rows, RowFloor.Usual, Token);
        var received = HeldScore.Read(HeldScore.Of("run", score).ToMessage(1));

        Assert.Equal((first + second, first), (received.Rows, received.Right));
        Assert.Equal([firstShown, secondShown], received.Matrix!.Classes.Select(static one => one.Rows));
    }

    [Fact]
    public void The_round_has_the_pooled_rows_of_all_gateways_and_a_doubt_if_the_model_misses_them()
    {
        var rows = new Dataset("d", [1], 2, new float[36], (int[])[.. Enumerable.Repeat(0, 32), .. Enumerable.Repeat(1, 4)]);
        using var model = Untrained(rows);
        var score = HeldScore.Of("run", model.Evaluate(rows, RowFloor.Usual, Token));
        var round = new RoundResult
        {
            Round = 1,
            Outcome = RoundOutcome.Completed,
            Base = "b",
            Model = "m",
            Verdicts = [],
        };

        var matrix = round.With(score.Plus(score), null).Matrix!;
        var stored = JsonSerializer.Deserialize<ConfusionMatrix>(JsonSerializer.Serialize(matrix.WithoutCounts()))!;

        Assert.Equal((8, 0), stored.Pooled);
        Assert.Contains("the model finds only 0 of the 8 scored rows of small classes", ModelDoubts.Of(72, stored, null));
    }

    [Fact]
    public void A_score_of_numbers_shows_no_bin_with_few_rows()
    {
        var measured = new MeasuredLabels(new double[] { 1, 1, 1, 1, 1, 3 }, []) { Labels = [new("y", null, 0, 1)] };
        var rows = new Dataset("d", [1], 1, new float[6], new int[6]) { Measured = measured };
        using var model = Untrained(rows);

        var received = HeldScore.Read(HeldScore.Of("run", model.Evaluate(rows, RowFloor.Usual, Token)).ToMessage(1));

        Assert.Equal((6, 5), (received.Numbers![0].Errors.Count, received.Numbers[0].Matrix!.Rows));
    }

    // Without trees, all outputs are 0, so it answers with the first class.
    private static TreeTrainer Untrained(Dataset rows)
    {
        var model = new TreeTrainer(new(1, 2, rows.FeatureCount, rows.ClassCount), GrowingRun.TrainingFor(rows));
        model.Initialize(1);
        return model;
    }
}
