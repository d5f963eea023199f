using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Trees.Growing;

public sealed class SurveyTests
{
    private const int Features = 500;
    private const int One = 37;
    private const int Other = 411;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void Two_columns_that_matter_only_together_are_learned()
    {
        using var run = new GrowingRun(30, 5, 1, Rows(400, 1, HaveOneSign), Rows(400, 2, HaveOneSign), Rows(400, 3, HaveOneSign));

        Assert.InRange(run.Grow().Score(Rows(1000, 4, HaveOneSign)).Accuracy, 0.97, 1);
    }

    [Fact]
    public void A_product_of_two_columns_is_learned()
    {
        using var run = new GrowingRun(60, 5, 1, Products(1), Products(2));

        Assert.InRange(run.Grow().Score(Products(3)).Numbers![0].R2!.Value, 0.7, 1);

        static Dataset Products(ulong seed)
        {
            var values = MadeRows.Normal(1000 * Features, seed);
            return MadeRows.WithNumbers(values, Features, [.. values.Chunk(Features).Select(static row => (double)row[One] * row[Other])]);
        }
    }

    [Fact]
    public void A_column_that_matters_only_by_its_size_is_found()
    {
        using var run = new GrowingRun(10, 5, 1, Rows(400, 1, static row => Math.Abs(row[One]) > 1));

        Assert.Equal([One], UsefulOf(run.Grow(1)));
    }

    [Theory]
    [InlineData(Features, 1)]
    [InlineData(7056, 4)]
    public void Devices_that_each_see_one_class_find_the_useful_columns(int features, int rounds)
    {
        var all = Rows(400, 1, static row => row[One] + row[^1] > 0, features);
        var devices = Enumerable.Range(0, 400).GroupBy(row => all.Labels.Span[row]).Select(rows => all.Of([.. rows]));
        using var run = new GrowingRun(10, 5, 1, [.. devices]);

        var useful = UsefulOf(run.Grow(rounds));

        // In each round, a column of noise may stand out by chance.
        Assert.Superset(new HashSet<int> { One, features - 1 }, useful.ToHashSet());
        Assert.InRange(useful.Length, 2, 2 + rounds);
        Assert.All(run.Grower.Gains.ToArray(), static gain => Assert.False(float.IsNegative(gain)));
    }

    [Fact]
    public void No_column_of_noise_stands_out()
    {
        var random = new PortableRandom(9);
        using var run = new GrowingRun(10, 5, 1, Rows(400, 1, _ => random.Below(2) == 0));

        Assert.Empty(UsefulOf(run.Grow(4)));
    }

    [Fact]
    public void The_survey_has_sums_of_all_rows_and_no_score_from_a_class_of_four()
    {
        var seen = 0;
        var rows = Rows(100, 1, _ => seen++ < 4);
        using var run = new GrowingRun(10, 5, 1, rows);
        var update = new float[run.Shape.Sums.Length];
        var places = new SumPlaces(run.Shape);

        run.Trainer.Sum(rows, update, Token);

        var bins = rows.Features.ToArray().Chunk(Features).Select(static row => (TreeBins.Of(row[One]) - 63.5) / 63.5).ToArray();
        Assert.Equal(bins.Average(), update[places.Rows + 72 + One], 1e-6);
        Assert.Equal((bins[..4].Sum() - bins[4..].Sum()) / 200, update[places.CellSlopes(1) + 72 + One], 1e-6);
        Assert.All(update.AsSpan(places.Curvatures + 72, Features).ToArray(), static score => Assert.Equal(0, score));
    }

    [Theory]
    [InlineData(1, 5, true)]
    [InlineData(4, 5, true)]
    [InlineData(5, 5, false)]
    [InlineData(19, 20, true)]
    public void The_survey_does_not_tell_which_few_rows_have_another_measured_value(int others, int floor, bool isHidden)
    {
        var values = MadeRows.Normal(100 * Features, 1);

        var ofFirst = SurveyOf(new(floor), WithOthers(0));
        var ofLater = SurveyOf(new(floor), WithOthers(50));

        Assert.Equal(isHidden, ofFirst.SequenceEqual(ofLater));

        Dataset WithOthers(int first) =>
            MadeRows.WithNumbers(
                values,
                Features,
                [.. Enumerable.Range(0, 100).Select(row => row >= first && row < first + others ? 3 : -0.25)]
            );
    }

    [Theory]
    [InlineData(false, 50, 1, 5, true)]
    [InlineData(false, 50, 4, 5, true)]
    [InlineData(false, 50, 5, 5, false)]
    [InlineData(false, 5, 1, 5, true)]
    [InlineData(false, 50, 19, 20, true)]
    [InlineData(false, 50, 1, 0, false)]
    [InlineData(true, 50, 1, 5, true)]
    [InlineData(true, 6, 2, 5, true)]
    [InlineData(true, 50, 5, 5, false)]
    public void The_survey_does_not_show_the_few_values_that_differ_in_a_class(bool numbers, int size, int others, int floor, bool isHidden)
    {
        Assert.Equal(isHidden, SurveyOf(new(floor), WithValue(1)).SequenceEqual(SurveyOf(new(floor), WithValue(-3))));

        // The column varies in the other class, so only its sum by class could show the value.
        Dataset WithValue(float value)
        {
            var values = MadeRows.Normal(120 * Features, 1);
            for (var row = 0; row < size; row++)
            {
                values[(row * Features) + One] = row < others ? value : -0.5f;
            }

            int[] labels = [.. Enumerable.Range(0, 120).Select(row => row < size ? 1 : 0)];
            return numbers
                ? MadeRows.WithNumbers(values, Features, [.. labels.Select(static label => label - 0.25)])
                : new("made", [Features], 2, values, labels);
        }
    }

    [Fact]
    public void The_floor_changes_no_survey_of_varying_columns_and_leaves_the_rows_their_bins()
    {
        var varying = Rows(100, 1, HaveOneSign);
        float[] values = [.. varying.Features.ToArray().Select(static value => value > 2 ? value : 0)];
        var sparse = new Dataset("made", [Features], 2, values, varying.Labels.ToArray());
        using var run = new GrowingRun(10, 5, 1, sparse);
        var floored = new float[run.Shape.Sums.Length];
        var plain = new float[floored.Length];
        using var fresh = new GrowingRun(10, 5, 1, sparse);
        var untouched = new float[floored.Length];

        fresh.Trainer.Sum(sparse, untouched, Token);
        run.Trainer.Sum([sparse], floored, threads: 1, RowFloor.Usual, Token);
        run.Trainer.Sum(sparse, plain, Token);

        Assert.Equal(SurveyOf(default, varying), SurveyOf(RowFloor.Usual, varying));
        Assert.NotEqual(plain, floored);
        Assert.Equal(untouched, plain);
    }

    [Fact]
    public void The_survey_shows_nothing_of_held_out_rows()
    {
        var rows = Rows(100, 1, HaveOneSign);

        Assert.Equal(SurveyOf(RowFloor.Usual, rows, Rows(5, 2, HaveOneSign)), SurveyOf(RowFloor.Usual, rows, Rows(5, 3, HaveOneSign)));
    }

    [Fact]
    public void A_grower_with_the_stored_state_keeps_the_useful_columns()
    {
        var rows = Rows(400, 1, HaveOneSign);
        using var whole = new GrowingRun(10, 5, 1, rows);
        using var resumed = new GrowingRun(10, 5, 1, rows);
        whole.Grow(2).Model.CopyTo(resumed.Model, 0);
        whole.Grower.State[0].Values.CopyTo(resumed.Grower.State[0].Values);
        resumed.Trainer.Load(resumed.Model);

        Assert.Equal(whole.Grow().Model, resumed.Grow().Model);
    }

    private static bool HaveOneSign(float[] row) => row[One] > 0 == row[Other] > 0;

    private static Dataset Rows(int count, ulong seed, Func<float[], bool> rule, int features = Features)
    {
        var values = MadeRows.Normal(count * features, seed);
        return new("made", [features], 2, values, values.Chunk(features).Select(row => rule(row) ? 1 : 0).ToArray());
    }

    // All that the first update says about the surveyed features.
    private static float[] SurveyOf(RowFloor floor, params Dataset[] datasets)
    {
        using var run = new GrowingRun(10, 5, 1, datasets[0]);
        var update = new float[run.Shape.Sums.Length];
        run.Trainer.Sum(datasets, update, threads: 1, floor, Token);
        var first = SurveyRange.Of(run.Shape, 0).FirstCell;
        var places = new SumPlaces(run.Shape);
        return
        [
            .. Enumerable.Range(0, run.Shape.Outputs + 2).SelectMany(sum => update.Skip(places.CellSlopes(sum) + first).Take(Features)),
        ];
    }

    private static int[] UsefulOf(GrowingRun run) =>
        [.. Enumerable.Range(0, run.Shape.Features).Where(new FeatureGains(run.Grower.State[0].Values.ToArray()).IsUseful)];
}
