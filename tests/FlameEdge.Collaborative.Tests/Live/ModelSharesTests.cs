using FlameEdge.Collaborative.Live;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>How much the own, the borrowed and the past model count, by the labels that have come.</summary>
public class ModelSharesTests
{
    private readonly ModelShares _shares = new(classCount: 4);

    [Fact]
    public void Before_labels_come_a_borrowed_model_speaks_for_a_young_site_alone()
    {
        Assert.Equal((0, 1, 0), _shares.Of(isYoung: true, hasBorrowed: true, hasPast: false));
        Assert.Equal((1, 0, 0), _shares.Of(isYoung: false, hasBorrowed: true, hasPast: true));
        Assert.Equal((1, 0, 0), _shares.Of(isYoung: true, hasBorrowed: false, hasPast: false));
    }

    [Fact]
    public void The_model_that_is_right_more_often_counts_most()
    {
        Judge(2000, row => (Own: row % 2 == 0, Borrowed: row % 5 != 0, Past: row % 2 == 1));
        var (own, borrowed, past) = _shares.Of(isYoung: false, hasBorrowed: true, hasPast: true);
        Assert.InRange(borrowed, 0.9, 1);
        Assert.Equal(1, own + borrowed + past, 9);
    }

    [Fact]
    public void A_past_model_counts_only_while_it_is_better_than_the_own_one()
    {
        Judge(2000, static row => (Own: row % 5 != 0, Borrowed: false, Past: row % 4 != 0));
        Assert.Equal((1, 0, 0), _shares.Of(isYoung: false, hasBorrowed: false, hasPast: true));

        Judge(2000, static row => (Own: row % 4 != 0, Borrowed: false, Past: row % 20 != 0));
        Assert.InRange(_shares.Of(isYoung: false, hasBorrowed: false, hasPast: true).Past, 0.9, 1);
    }

    [Fact]
    public void A_model_that_is_no_better_than_naming_one_class_counts_nothing()
    {
        Judge(2000, row => (Own: row % 8 == 0, Borrowed: row % 5 == 0, Past: row % 6 == 0));
        Assert.Equal((1, 0, 0), _shares.Of(isYoung: false, hasBorrowed: true, hasPast: true));
    }

    [Fact]
    public void What_was_right_long_ago_is_forgotten()
    {
        Judge(4000, static _ => (Own: false, Borrowed: true, Past: false));
        Judge(20_000, static _ => (Own: true, Borrowed: false, Past: false));
        Assert.InRange(_shares.Of(isYoung: false, hasBorrowed: true, hasPast: true).Own, 0.999, 1);
    }

    // All classes are equally frequent.
    private void Judge(int rows, Func<int, (bool Own, bool Borrowed, bool Past)> right)
    {
        for (var row = 0; row < rows; row++)
        {
            var label = row * 7 % 31 % 4;
            var (own, borrowed, past) = right(row);
            _shares.Judge(label, new(label, 1, (Name(own), Name(borrowed), Name(past)), "neighbour"));

            int Name(bool isRight) => isRight ? label : (label + 1) % 4;
        }
    }
}
