using System.Text.Json;
using FlameEdge.Federated;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>The threshold that a score names for a rare class. Class 1 is rare, and all counts are worked out by hand.</summary>
public sealed class RareClassTests
{
    private static readonly RoundResult s_round = new()
    {
        Round = 1,
        Outcome = RoundOutcome.Completed,
        Base = "",
        Model = "",
        Verdicts = [],
    };

    // 10 of 500 rows are faults, so the threshold is 0.04.
    private static readonly (int Label, double Probability, int Rows)[] s_ranked =
    [
        (0, 0.008, 440),
        (0, 0.035, 20),
        (0, 0.045, 30),
        (1, 0.035, 4),
        (1, 0.25, 6),
    ];

    [Theory]
    [InlineData(LossKind.CrossEntropy)]
    [InlineData(LossKind.BinaryCrossEntropy)]
    [InlineData(LossKind.MeanSquared)]
    public void A_rare_class_is_counted_at_twice_its_share(LossKind loss) =>
        Assert.Equal([null, new ThresholdScore(0.04, 36, 6)], MatrixOf(Score(s_ranked, loss)).Classes.Select(static one => one.Lowered));

    [Fact]
    public void A_model_that_ranks_well_is_not_compared_with_guessing() =>
        Assert.Equal(
            ["without a threshold, the model never finds '1' (10 rows)"],
            ModelDoubts.Of(500, MatrixOf(Score(s_ranked)), null, mayBeSamples: true)
        );

    [Theory]
    [InlineData(490, 98, 10, 4, 0.1)] // Chance marks four or more of ten rows in 13 % of the runs.
    [InlineData(49_000, 4900, 1000, 190, 0.1)] // More than chance, but the mean recall is 0.545.
    [InlineData(490, 490, 10, 10, 0.45)] // All rows are marked.
    [InlineData(490, 0, 10, 6, 0.9)] // The model finds these rows anyway.
    [InlineData(490, 0, 4, 4, 0.1)] // Too few rows to judge.
    [InlineData(70, 0, 30, 30, 0.45)] // The class is not rare.
    public void A_threshold_without_a_clear_gain_is_not_named(int others, int marked, int faults, int found, double high)
    {
        var score = Score([(0, 0.0005, others - marked), (0, high, marked), (1, 0.0005, faults - found), (1, high, found)]);

        Assert.All(MatrixOf(score).Classes, static one => Assert.Null(one.Lowered));
    }

    [Fact]
    public void A_model_that_gives_all_rows_a_high_probability_gets_a_higher_threshold() =>
        Assert.Equal(new(0.15, 10, 10), MatrixOf(Score([(0, 0.12, 490), (1, 0.35, 10)])).Classes[1].Lowered);

    [Fact]
    public void Trainers_with_other_shares_give_the_threshold_of_all_rows()
    {
        var sum = Sent(HeldScore.Of("run", Score(s_ranked[..2]))).Plus(Sent(HeldScore.Of("run", Score(s_ranked[2..]))));

        Assert.Equal(new(0.04, 36, 6), s_round.With(Sent(sum), null).Matrix!.Classes[1].Lowered);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("short")]
    [InlineData("negative")]
    [InlineData("too many")]
    public void A_trainer_without_usable_counts_is_scored_and_leaves_no_threshold(string kind)
    {
        var whole = HeldScore.Of("run", Score(s_ranked));
        long[]? counts = kind switch
        {
            "none" => null,
            "short" => [1, 2],
            _ => [.. whole.Thresholds!.SkipLast(1), kind == "negative" ? -1 : 491],
        };
        var other = Sent(whole with { Thresholds = counts });

        foreach (var sum in new[] { whole.Plus(other), other.Plus(whole), other.Plus(whole).Plus(whole) })
        {
            var matrix = s_round.With(sum, null).Matrix!;
            Assert.Equal((sum.Rows, sum.Rows / 50, null), (matrix.Rows, matrix.Classes[1].Rows, matrix.Classes[1].Lowered));
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_matrix_keeps_its_threshold_in_json(bool hasCounts)
    {
        var matrix = MatrixOf(Score(s_ranked)).Named(["ok", "scrap"]);

        var json = JsonSerializer.Serialize(hasCounts ? matrix : matrix.WithoutCounts());

        Assert.Equal(new(0.04, 36, 6), JsonSerializer.Deserialize<ConfusionMatrix>(json)!.Classes[1].Lowered);
    }

    [Theory]
    [InlineData("""{"threshold":0,"predicted":3,"right":1}""")]
    [InlineData("""{"threshold":0.1,"predicted":3,"right":4}""")]
    [InlineData("""{"threshold":0.1,"predicted":9,"right":6}""")]
    [InlineData("""{"threshold":0.1,"predicted":97,"right":1}""")]
    [InlineData("""{"threshold":0.1}""")]
    [InlineData("7")]
    public void A_threshold_that_does_not_fit_its_matrix_is_refused(string lowered)
    {
        var json = $$"""{"classes":[{"name":"ok"},{"name":"scrap","lowered":{{lowered}} }],"counts":[[95,0],[5,0]]}""";

        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<ConfusionMatrix>(json));
    }

    private static HeldScore Sent(HeldScore score) => HeldScore.Read(score.ToMessage(1));

    private static ConfusionMatrix MatrixOf(EvaluationResult score) => s_round.With(score, null).Matrix!;

    private static EvaluationResult Score((int Label, double Probability, int Rows)[] groups, LossKind loss = LossKind.CrossEntropy)
    {
        var counter = new ScoreCounter(new() { Loss = loss }, 2);
        foreach (var (label, probability, rows) in groups)
        {
            var odds = (float)Math.Log(probability / (1 - probability));
            float[] outputs = loss switch
            {
                LossKind.CrossEntropy => [3, 3 + odds],
                LossKind.BinaryCrossEntropy => [-odds, odds],
                _ => [(float)(1 - probability), (float)probability],
            };
            for (var row = 0; row < rows; row++)
            {
                counter.Add(outputs, label);
            }
        }

        return counter.ToResult();
    }
}
