using FlameEdge.Collaborative.Live;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Collaborative.Live;

public class RowMakerTests
{
    private static readonly DataDescription s_description = new()
    {
        Classes = ["good", "bad"],
        Standardize = "given",
        Features = [Feature("load", mean: 10, deviation: 2), Feature("heat", mean: 50, deviation: 5)],
    };

    private readonly RowMaker _maker = new(s_description);

    [Fact]
    public void Windows_that_are_cut_in_another_way_are_not_mixed_with_the_others()
    {
        var maker = new RowMaker(LiveSites.Description with { Window = new(20, 5) });
        maker.Begin(new(["a", "b", "c"], RowForm.SamplingOf(5, 20)));
        Assert.NotNull(maker.Of([1, 2, 3]));

        maker.Begin(new(["a", "b", "c"], RowForm.SamplingOf(5, 40)));

        Assert.Contains("window settings have changed", maker.Fault, StringComparison.Ordinal);
        Assert.Null(maker.Of([1, 2, 3]));
    }

    [Fact]
    public void Values_are_found_by_name_and_put_on_the_common_scale()
    {
        _maker.Begin(new(["noise", "heat", "load"], ""));

        Assert.Equal([1f, -2f], _maker.Of([7, 40, 12])!);
        Assert.Null(_maker.Fault);
    }

    [Fact]
    public void A_missing_value_and_one_that_is_not_measured_count_as_the_mean()
    {
        _maker.Begin(new(["heat"], ""));

        Assert.Equal([0f, 1f], _maker.Of([55])!);
        Assert.Equal([0f, 0f], _maker.Of([float.NaN])!);
    }

    [Fact]
    public void Windows_without_a_common_value_give_no_row_until_the_settings_are_right_again()
    {
        Assert.Null(_maker.Of([1]));

        _maker.Begin(new(["noise"], ""));
        Assert.Null(_maker.Of([1]));
        Assert.Equal("its windows have none of the job's values load, heat", _maker.Fault);

        _maker.Begin(new(["load"], ""));
        Assert.Equal([-4.5f, 0f], _maker.Of([1])!);
        Assert.Null(_maker.Fault);
    }

    [Fact]
    public void Without_a_common_scale_there_are_no_rows()
    {
        var description = s_description with { Features = [new() { Column = "load" }] };

        Assert.Contains(
            "no common scale",
            Assert.Throws<DatasetException>(() => new RowMaker(description)).Message,
            StringComparison.Ordinal
        );
    }

    private static DescribedFeature Feature(string name, double mean, double deviation) =>
        new()
        {
            Column = name,
            Mean = [mean],
            Deviation = [deviation],
        };
}
