using FlameEdge.Rounds;

namespace FlameEdge.Tests.Rounds;

/// <summary>The limit of a model of good parts. Step 16 ends at the error 2, and each 16 steps double it.</summary>
public sealed class ErrorSpreadTests
{
    // The median is 1 and the 90th percentile 2, so an error above 4 is odd.
    [Theory]
    [InlineData(100, 0, 160, 2)]
    [InlineData(50, 1, 160, 4)]
    [InlineData(50, 3, 160, 4)]
    [InlineData(50, 4, 160, 1024)]
    [InlineData(50, 1, 24, 2.8284)]
    [InlineData(1000, 10, 160, 2)]
    [InlineData(1000, 30, 160, 1024)]
    public void A_few_odd_rows_do_not_set_the_limit(int rows, int large, int step, double limit)
    {
        var spread = ErrorSpread.Of(
            new Dictionary<int, long>
            {
                [0] = rows * 6 / 10,
                [16] = (rows * 4 / 10) - large,
                [step] = large,
            }
        );

        Assert.Equal(limit, spread.Limit(), tolerance: 1e-4);
    }
}
