using FlameEdge.Federated;
using FlameEdge.Rounds;

namespace FlameEdge.Tests.Federated;

/// <summary>A run fails for its score only if its model is surely no result. Guessing between two classes has a loss of 0.69.</summary>
public sealed class UselessModelTests
{
    private static readonly RoundResult s_round = new()
    {
        Round = 1,
        Outcome = RoundOutcome.Completed,
        Base = "",
        Model = "",
        Verdicts = [],
    };

    // The counts are those of the first class, and then those of the second.
    [Theory]
    [InlineData(250, new long[] { 50, 0, 50, 0 }, true)]
    [InlineData(250, new long[] { 26, 24, 24, 26 }, true)]
    [InlineData(250, new long[] { 95, 0, 5, 0 }, true)]
    [InlineData(250, new long[] { 35, 5, 5, 35 }, false)]
    [InlineData(250, new long[] { 70, 25, 1, 4 }, false)]
    [InlineData(250, new long[] { 80, 20, 0, 0 }, false)]
    [InlineData(0.9, new long[] { 50, 0, 50, 0 }, false)]
    public void A_high_loss_is_fatal_only_if_the_model_cannot_tell_the_classes_apart(double loss, long[] counts, bool isUseless)
    {
        var matrix = ConfusionMatrix.Of(counts);
        var round = s_round with { Loss = loss, Matrix = matrix, Accuracy = (double)matrix.Right / matrix.Rows };

        Assert.Equal(isUseless, Divergence.IsUseless(round, null));
        Assert.Equal(loss > 7, Divergence.Of(round, null, null, 0.1) is not null);
    }

    [Theory]
    [InlineData(50, true)]
    [InlineData(0.5, false)]
    public void A_large_error_is_fatal_only_if_all_labels_have_one(double second, bool isUseless)
    {
        var round = s_round with { Loss = 1, Numbers = [ScoreOf("power", 50), ScoreOf("heat", second)] };

        Assert.Equal(isUseless, Divergence.IsUseless(round, null));
        Assert.NotNull(Divergence.Of(round, null, null, 0.1));

        static NumberScore ScoreOf(string label, double error) => new(label, null, 100, error, error, null) { Mean = new(1, 1) };
    }
}
