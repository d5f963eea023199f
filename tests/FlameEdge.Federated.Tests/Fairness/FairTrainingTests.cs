using FlameEdge.Diagnostics;
using FlameEdge.Federated.Fairness;
using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Fairness;

/// <summary>The client's loss: its gradient is that of the cross-entropy and the penalty on the bias of all rows.</summary>
public class FairTrainingTests
{
    private const float Nudge = 1e-2f;
    private static readonly Dataset s_data = TestJobs.Rows(TestJobs.Data(0));
    private static readonly float[] s_logits = [.. Enumerable.Range(0, 2 * s_data.Count).Select(i => MathF.Sin(i))];
    private static readonly TrainingSpec s_training = new() { BatchSize = null };

    public static TheoryData<string, string> Kinds =>
        new MatrixTheoryData<string, string>(
            [FairnessSpec.Parity, FairnessSpec.Opportunity, FairnessSpec.Calibration],
            [FairnessSpec.Squared, FairnessSpec.Absolute]
        );

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_gradient_is_that_of_finite_differences(string fair, string penalty)
    {
        var spec = Of(fair) with { Gamma = 4, Penalty = penalty };
        using var trainer = Open();
        using var training = new FairTraining(spec, trainer, s_data, 0, s_training);
        var gradient = new float[s_logits.Length];

        training.Slopes(TermsOf(fair, s_logits), [.. Enumerable.Range(0, s_data.Count)], s_logits, gradient);

        for (var i = 0; i < s_logits.Length; i++)
        {
            var slope = (Objective(spec, i, Nudge) - Objective(spec, i, -Nudge)) / (2 * (double)Nudge);
            Assert.Equal(slope, gradient[i], 2e-6);
        }
    }

    [Theory]
    [InlineData(4, 0)]
    [InlineData(5, 0.25)]
    public void A_group_below_the_floor_adds_nothing_to_the_terms(int inGroup, double share)
    {
        float[] features = [.. Enumerable.Range(0, 20).SelectMany(row => new[] { row < inGroup ? 1f : -1f, 0 })];
        using var trainer = Open();
        using var training = new FairTraining(Of(FairnessSpec.Parity), trainer, new("d", [2], 2, features, new int[20]), 0, s_training)
        {
            Floor = RowFloor.Usual,
        };

        training.Train(default, seed: 1, TestContext.Current.CancellationToken);

        Assert.Equal((share, share > 0, (20 - inGroup) / 20.0), (training.Terms.B, training.Terms.A > 0, training.Terms.D));
    }

    [Fact]
    public void Clients_gradients_weighed_by_their_rows_are_the_gradient_of_all_rows()
    {
        var spec = Of(FairnessSpec.Parity) with { Gamma = 4 };
        using var trainer = Open();
        using var training = new FairTraining(spec, trainer, s_data, 0, s_training);
        var known = TermsOf(FairnessSpec.Parity, s_logits);
        var all = new float[s_logits.Length];
        var one = new float[20];
        var two = new float[s_logits.Length - 20];

        training.Slopes(known, [.. Enumerable.Range(0, s_data.Count)], s_logits, all);
        training.Slopes(known, [.. Enumerable.Range(0, 10)], s_logits.AsSpan(0, 20), one);
        training.Slopes(known, [.. Enumerable.Range(10, s_data.Count - 10)], s_logits.AsSpan(20), two);

        var summed = one.Select(value => value * 10f / s_data.Count)
            .Concat(two.Select(value => value * (s_data.Count - 10f) / s_data.Count));
        Assert.All(all.Zip(summed), pair => Assert.Equal(pair.First, pair.Second, 1e-7f));
    }

    [Fact]
    public void Where_no_terms_are_known_it_trains_as_any_client_does()
    {
        using var plain = Open();
        using var trainer = Open();
        using var training = new FairTraining(Of(FairnessSpec.Parity), trainer, s_data, 0, s_training);

        var expected = plain.Train(s_data, 1, CancellationToken.None);
        var result = training.Train(default, 1, CancellationToken.None);

        Assert.Equal((expected.Samples, expected.Steps), (result.Samples, result.Steps));
        Assert.Equal(expected.Loss, result.Loss, 1e-6);
        Assert.All(Values(plain).Zip(Values(trainer)), pair => Assert.Equal(pair.First, pair.Second, 1e-6f));
    }

    [Fact]
    public void A_feature_is_found_by_its_name_behind_those_of_two_columns()
    {
        var dataset = new DatasetSpec
        {
            Id = new("d"),
            Source = new()
            {
                Format = "csv",
                Features =
                [
                    new()
                    {
                        Column = "hour",
                        Kind = "cycle",
                        Period = 24,
                    },
                    new() { Column = "age" },
                ],
            },
        };

        Assert.Equal(2, FairTraining.ColumnOf(Of(FairnessSpec.Parity) with { Feature = "age" }, dataset));
        var error = Assert.Throws<TopologyException>(() =>
            FairTraining.ColumnOf(Of(FairnessSpec.Parity) with { Feature = "sex" }, dataset)
        );
        Assert.Contains(
            "dataset 'd' names no feature 'sex'; it has hour (sine), hour (cosine), age",
            error.Message,
            StringComparison.Ordinal
        );
        Assert.Equal(
            1,
            FairTraining.ColumnOf(
                Of(FairnessSpec.Parity) with
                {
                    Feature = "rms",
                },
                new()
                {
                    Id = new("m"),
                    Source = new() { Format = "vibration" },
                }
            )
        );
    }

    [Fact]
    public void An_engine_without_passes_and_a_class_that_is_none_are_refused()
    {
        using var plain = new SoftmaxEngine().Open(new ModelSpec { Kind = "softmax" }, [2], 2, s_training);
        using var trainer = Open();

        Assert.Contains(
            "the runtime cannot",
            Assert.Throws<TopologyException>(() => new FairTraining(Of(FairnessSpec.Parity), plain, s_data, 0, s_training)).Message,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "positive is 2",
            Assert
                .Throws<TopologyException>(() =>
                    new FairTraining(Of(FairnessSpec.Parity) with { Positive = 2 }, trainer, s_data, 0, s_training)
                )
                .Message,
            StringComparison.Ordinal
        );
    }

    private static FairnessSpec Of(string fair) =>
        new()
        {
            Fair = fair,
            Feature = "x",
            Above = 0,
        };

    private static ITrainer Open() => new SteppingEngine().Open(new ModelSpec { Kind = "softmax" }, [2], 2, s_training);

    private static float[] Values(ITrainer trainer)
    {
        var values = new float[trainer.Layout.Length];
        trainer.Save(values);
        return values;
    }

    private static FairnessTerms TermsOf(string fair, float[] logits) =>
        FairnessTerms.Of(
            fair,
            [.. Enumerable.Range(0, s_data.Count).Select(row => 1 / (1 + Math.Exp(logits[2 * row] - (double)logits[(2 * row) + 1])))],
            [.. s_data.Labels.ToArray().Select(label => label == 1)],
            [.. Enumerable.Range(0, s_data.Count).Select(row => s_data.Features.Span[2 * row] > 0)]
        );

    // γ/2 B² or γ |B| beside the mean cross-entropy, of all rows.
    private static double Objective(FairnessSpec spec, int index, float by)
    {
        float[] logits = [.. s_logits];
        logits[index] += by;
        var bias = TermsOf(spec.Fair, logits).Bias;
        var loss = Enumerable
            .Range(0, s_data.Count)
            .Average(row => Scoring.CrossEntropy(logits.AsSpan(2 * row, 2), s_data.Labels.Span[row]));
        return loss + (spec.Gamma!.Value * (spec.Penalty == FairnessSpec.Squared ? bias * bias / 2 : Math.Abs(bias)));
    }
}
