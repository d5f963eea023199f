using FlameEdge.Federated.HeldOut;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Tests.Federated;

/// <summary>Which scores raise a doubt. The matrices are worked out by hand.</summary>
public sealed class ModelDoubtsTests
{
    private const string Guessing = "than the most frequent class: its mean recall is";

    [Theory]
    [InlineData(90, 5, 1, 4, "")]
    [InlineData(95, 0, 5, 0, $"the model never finds 'worn' (5 rows); the model is no better {Guessing} 0.50, and guessing gives 0.50")]
    [InlineData(100, 0, 90, 10, $"the model is hardly better {Guessing} 0.55, and guessing gives 0.50")]
    [InlineData(100, 0, 89, 11, "")]
    [InlineData(10, 40, 40, 10, $"the model is no better {Guessing} 0.20, and guessing gives 0.50")]
    [InlineData(96, 0, 0, 4, "too few rows were scored to judge 'worn' (4 rows)")]
    [InlineData(99, 1, 0, 0, "too few rows were scored to judge 'worn' (0 rows)")]
    [InlineData(15, 0, 0, 15, "")]
    [InlineData(28, 0, 0, 1, "the score rests on only 29 rows and may be chance: score at least 30")]
    public void Two_classes_are_judged_at_their_bounds(long ok, long okAsWorn, long wornAsOk, long worn, string doubts) =>
        Assert.Equal(doubts, Of(ConfusionMatrix.Of([ok, okAsWorn, wornAsOk, worn], ["ok", "worn"])));

    [Fact]
    public void A_class_that_is_never_found_is_named_although_the_others_are_right() =>
        Assert.Equal(
            "the model never finds 'leak' (6 rows)",
            Of(ConfusionMatrix.Of([500, 0, 0, 0, 400, 0, 6, 0, 0], ["ok", "worn", "leak"]))
        );

    [Fact]
    public void Classes_without_scored_rows_do_not_lower_the_recall_of_guessing() =>
        Assert.Equal(
            $"the model never finds '2' (50 rows); the model is no better {Guessing} 0.50, and guessing gives 0.50",
            Of(ConfusionMatrix.Of([0, 0, 0, 0, 50, 0, 0, 50, 0]))
        );

    [Theory]
    [InlineData(LabelKind.Numbers, "too few rows were scored to judge '3' (0 rows)")]
    [InlineData(LabelKind.Names, "too few rows were scored to judge '0' (0 rows), '3' (0 rows)")]
    public void A_gap_between_labels_that_are_numbers_is_no_class(LabelKind kind, string doubt)
    {
        var matrix = ConfusionMatrix.Of([new("0", 0, 0, 0), new("1", 40, 40, 40), new("2", 40, 40, 40), new ClassScore("3", 0, 0, 0)]);
        var learned = new Dictionary<string, long>
        {
            ["1"] = 200,
            ["2"] = 200,
            ["3"] = 2,
        };
        var data = new DescribedData(
            new() { Classes = ["0", "1", "2", "3"], Labels = kind },
            new Dictionary<string, DescribedDataset> { ["press"] = new("press.csv", 402, learned, new Dictionary<string, string>()) }
        );

        Assert.Equal(doubt, Assert.Single(ModelDoubts.Of(80, matrix, null, data)));
    }

    [Fact]
    public void Thousands_of_classes_with_long_names_give_short_doubts()
    {
        ClassScore[] classes = [.. Enumerable.Range(0, 6000).Select(index => new ClassScore(new('x', 200), index % 2 == 0 ? 9 : 1, 5, 0))];

        var doubts = ModelDoubts.Of(30_000, ConfusionMatrix.Of(classes), null, mayBeSamples: true);

        Assert.InRange(string.Join("; ", doubts).Length, 1, 600);
        Assert.EndsWith("…' (1 row) and 2997 more", doubts[0], StringComparison.Ordinal);
        Assert.EndsWith("…' (9 rows) and 2997 more", doubts[1], StringComparison.Ordinal);
        Assert.EndsWith("If the rows are samples of a signal, add window: { samples: 256 }.", doubts[2], StringComparison.Ordinal);
    }

    [Fact]
    public void A_number_on_a_handful_of_rows_is_doubted_too() =>
        Assert.Equal(
            ["power: error 6.00 kW, no better than the mean (5.00)", "the score rests on only 1 row and may be chance: score at least 30"],
            ModelDoubts.Of(1, null, [new("power", "kW", 1, 6, 6, null) { Mean = new(5, 5) }])
        );

    // The scored values have a variance of 36 / (1 + 3) = 9.
    [Theory]
    [InlineData(4, 0)]
    [InlineData(20, 1)]
    public void A_negative_R2_is_doubted_if_the_learned_mean_is_far_off(double errorOfMean, int doubts) =>
        Assert.Equal(doubts, ModelDoubts.Of(50, null, [new("left", null, 50, 2, 6, -3) { Mean = new(3, errorOfMean) }]).Count);

    private static string Of(ConfusionMatrix matrix) => string.Join("; ", ModelDoubts.Of((int)matrix.Rows, matrix, null));
}
