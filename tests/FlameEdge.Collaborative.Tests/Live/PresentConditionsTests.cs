using FlameEdge.Collaborative.Live;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>What a site's rows look like, at the moment and a while ago.</summary>
public class PresentConditionsTests
{
    private readonly PresentConditions _conditions = new(width: 2);

    [Fact]
    public void They_follow_the_mean_of_the_last_rows_and_are_remembered_for_rows_whose_label_is_late()
    {
        Assert.Null(_conditions.Now);
        Add(1000, 1);
        Assert.Equal([16, -32], _conditions.Now!.Value.Means); // In sixteenths.
        Add(1000, 3);
        Assert.Equal([48, -96], _conditions.Now!.Value.Means);

        Assert.Equal([16, -32], _conditions.At(1000)!.Value.Means);
        Assert.Equal([48, -96], _conditions.At(2000)!.Value.Means);
    }

    [Fact]
    public void Those_of_long_ago_are_forgotten()
    {
        Add(100_000, 1);

        Assert.Null(_conditions.At(50_000));
        Assert.NotNull(_conditions.At(96_000));
    }

    private void Add(int rows, float value)
    {
        for (var row = 0; row < rows; row++)
        {
            _conditions.Add([value, -2 * value]);
        }
    }
}
