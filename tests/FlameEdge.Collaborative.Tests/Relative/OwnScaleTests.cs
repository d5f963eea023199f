using FlameEdge.Collaborative.Relative;

namespace FlameEdge.Tests.Collaborative.Relative;

public sealed class OwnScaleTests
{
    [Fact]
    public void A_value_is_measured_from_the_median_in_spreads_and_bent()
    {
        // The distances from the median 5 are 0, 1, 1, 2, 2, 3, 3, 4, 4, 5, 5. Their 0.8 quantile is 4, so the spread is 3.125.
        var scale = new OwnScale([.. Enumerable.Range(0, 11).Select(static value => new float[] { value })]);

        Assert.Equal(0, scale.Apply([5f])[0]);
        Assert.Equal(3 * Math.Log(1 + Math.Sqrt(2)), scale.Apply([14.375f])[0], 5);
    }

    [Fact]
    public void A_constant_value_gets_a_spread_from_its_level_and_a_missing_one_counts_as_usual()
    {
        var scale = new OwnScale([.. Enumerable.Repeat<float[]>([1000, 0, float.NaN], 30)]);

        Assert.Equal(3 * Math.Log(1 + Math.Sqrt(2)), scale.Apply([1009, 0, 7f])[0], 4);
        Assert.Equal([0, 0, 0], scale.Apply([float.NaN, float.PositiveInfinity, 7]));
        Assert.InRange(scale.Apply([0, float.MaxValue, 0f])[1], 100, 400);
    }
}
