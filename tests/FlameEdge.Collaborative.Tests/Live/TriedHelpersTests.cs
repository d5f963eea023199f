using FlameEdge.Collaborative.Live;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>How long a site remembers that a neighbour was of no use.</summary>
public class TriedHelpersTests
{
    private readonly TriedHelpers _tried = new();

    [Fact]
    public void Each_is_due_30_days_after_it_was_first_noted_and_then_begins_anew()
    {
        Assert.Empty(_tried.Due(["a"], 1000));
        Assert.Empty(_tried.Due(["a", "b"], 1010));
        Assert.Empty(_tried.Due(["a", "b"], 1029));
        Assert.Equal(["a"], _tried.Due(["a", "b"], 1030));
        Assert.Equal(["b"], _tried.Due(["a", "b"], 1040));
        Assert.Equal(["a"], _tried.Due([], 1070));
    }

    [Fact]
    public void A_clock_that_was_wrong_keeps_nobody_for_years()
    {
        Assert.Empty(_tried.Due(["a"], 90_000));
        Assert.Equal(["a"], _tried.Due(["a"], 20_000));
    }
}
