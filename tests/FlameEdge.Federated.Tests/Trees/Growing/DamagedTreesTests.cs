using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Federated.Trees.Growing;

public sealed class DamagedTreesTests
{
    private static readonly Gen<float> s_finite = Gen.OneOf(
        AnyOf(0f, -0f, 1f, -1f, float.MaxValue, float.MinValue, float.Epsilon, -float.Epsilon),
        Gen.Int[-2, 130].Select(whole => (float)whole),
        Gen.Single[-2, 2]
    );

    [Theory]
    [InlineData("splits", 0, 4, "a split's feature is 4")]
    [InlineData("splits", 2, -1, "a split's feature is -1")]
    [InlineData("splits", 1, 129, "a split's bin is 129")]
    [InlineData("splits", 1, 0.5, "a split's bin is 0.5")]
    [InlineData("leaves", 0, float.NaN, "a leaf is NaN")]
    [InlineData("leaves", 7, 1e30, "a leaf is 1E+30")]
    [InlineData("leaves", 8, 1, "an unfinished tree")]
    [InlineData("plan", 30, 4, "a planned feature is 4")]
    [InlineData("plan", 31, 16, "a planned shift is 16")]
    [InlineData("grown", 0, 6, "the number of rounds is 6")]
    [InlineData("grown", 0, float.NaN, "the number of rounds is NaN")]
    public void A_damaged_model_is_refused_and_the_former_one_stays(string tensor, int place, float value, string message)
    {
        using var run = new GrowingRun(3, 2, 1, MadeRows.Classes(100, 4, 2, 1));
        var damaged = run.Grow(3).Model.ToArray();
        var kept = new float[run.Model.Length];
        damaged[run.Shape.Model.Entries.Single(entry => entry.Name == tensor).Offset + place] = value;

        Assert.Contains(message, Assert.Throws<PayloadException>(() => run.Trainer.Load(damaged)).Message, StringComparison.Ordinal);
        Assert.Throws<PayloadException>(() => run.Grower.Step(new RoundChange(new float[run.Shape.Sums.Length]) { Rows = 1 }, damaged));
        Assert.Throws<PayloadException>(() => run.Trainer.Load(run.Model.AsSpan(1)));
        run.Trainer.Save(kept);
        Assert.Equal(run.Model, kept);
    }

    [Fact]
    public void Any_changed_model_is_refused_or_gives_finite_sums()
    {
        var rows = MadeRows.Classes(100, 4, 3, 1);
        using var run = new GrowingRun(6, 3, 1, rows);
        var update = new float[run.Grow(6).Shape.Sums.Length];
        var token = TestContext.Current.CancellationToken;
        var accepted = 0;
        var values = Gen.OneOf(s_finite, AnyOf(float.NaN, float.PositiveInfinity, 1e6f, -1e6f));

        Gen.Select(Gen.Int[0, run.Model.Length - 1], values)
            .Array[1, 3]
            .Seeded()
            .Sample(
                changes =>
                {
                    var model = run.Model.ToArray();
                    Array.ForEach(changes, change => model[change.Item1] = change.Item2);
                    if (Record.Exception(() => run.Trainer.Load(model)) is { } error)
                    {
                        return error is PayloadException;
                    }

                    accepted++;
                    return double.IsFinite(run.Trainer.Sum(rows, update, token).Loss + run.Trainer.Evaluate(rows, token).Loss)
                        && update.All(float.IsFinite);
                },
                iter: 1000,
                threads: 1
            );

        Assert.InRange(accepted, 1, 999);
    }

    [Fact]
    public void Any_finite_updates_give_a_valid_model_and_finite_gains()
    {
        var shape = new TreeShape(2, 2, 70, 2);

        Gen.Select(s_finite.Array[shape.Sums.Length], AnyOf(1, 100, 9e18), AnyOf(0.2, 1e300))
            .Seeded()
            .Sample(
                (mean, rows, rate) =>
                {
                    var grower = new TreeGrower(shape, rate, 1);
                    var model = new float[shape.Model.Length];
                    for (var round = 0; round < shape.Rounds; round++)
                    {
                        grower.Step(new RoundChange(mean) { Rows = rows }, model);
                        new TreeModel(shape, model).Check();
                    }

                    return grower.Gains.ToArray().All(gain => gain >= 0) && float.IsFinite(grower.Gains.ToArray().Sum());
                },
                iter: 200
            );
    }

    [Theory]
    [InlineData(0, float.NaN, 10)]
    [InlineData(1, 0, 10)]
    [InlineData(0, 0, 0)]
    [InlineData(0, 0, double.PositiveInfinity)]
    public void A_round_that_is_no_mean_of_sums_changes_nothing(int extraValues, float first, double rows)
    {
        var shape = new TreeShape(2, 2, 3, 2);
        var mean = new float[shape.Sums.Length + extraValues];
        var model = new float[shape.Model.Length];
        mean[0] = first;

        Assert.Throws<ArgumentException>(() => new TreeGrower(shape, 0.2, 1).Step(new RoundChange(mean) { Rows = rows }, model));
        Assert.Equal(new float[model.Length], model);
    }

    private static Gen<T> AnyOf<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(place => values[place]);
}
