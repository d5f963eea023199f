using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Relative;
using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>A borrowed fault gives its name only to changes in its direction, and its alarm names only its own values.</summary>
public sealed class FaultDirectionTests
{
    // The first value rises by a z of 8, the second falls by 6, and the third is noise. The direction is (16, -12, 1).
    private static readonly FaultDirection s_direction = new([-6, 22, -18, 6, -8, 9]);

    [Theory]
    [InlineData(4, -3, 0, true)]
    [InlineData(40, -30, 0, true)]
    [InlineData(4, -3, 9, true)] // The cosine is 0.53.
    [InlineData(4, -3, -9, false)] // 0.44
    [InlineData(-4, 3, 0, false)]
    [InlineData(0, 0, 0, false)]
    public void A_row_fits_above_a_cosine_of_one_half(float first, float second, float third, bool fits) =>
        Assert.Equal(fits, s_direction.Fits([first, second, third]));

    [Theory]
    [InlineData(5, -4, 7, "amps up, bar down")]
    [InlineData(4, 5, 0, "amps up")]
    [InlineData(-4, 5, 7, "")]
    public void A_text_leaves_out_other_values_and_other_directions(float first, float second, float third, string text) =>
        Assert.Equal(text, MovedValues.Of(["amps mean", "bar mean", "heat mean"], s_direction.PartOf([first, second, third])));

    [Fact]
    public void A_weak_fault_keeps_its_clearest_value() => Assert.Equal([2, 0], new FaultDirection([-6, 11, -7, 9]).PartOf([2, 3]));

    [Fact]
    public void A_borrowed_alarm_names_no_value_that_moves_beside_the_fault()
    {
        var helper = TestSite.Knowing(0, 0);
        helper.Answer("leak", helper.Machine.Windows(30, [12, 0, 0, 0, 0, 0]));
        var site = TestSite.Knowing(1, 0);
        site.Borrow(helper);

        var texts = site.Machine.Windows(50, [12, 0, 5, 0, 0, 0]).Select(window => site.Rows.Name(TestSite.Device, window)?.Resemblance);

        Assert.Equal(["amps up"], texts.Where(static text => text is not null).Select(static text => text!.Values).Distinct());
    }

    // A specialist that is too eager fires on the target's usual windows, and then gives only hints.
    [Theory]
    [InlineData(0)]
    [InlineData(36)]
    [InlineData(46)]
    public void A_fault_in_one_value_is_named_and_healthy_windows_are_not(int machine)
    {
        float[] fault = [12, 0, 0, 0, 0, 0];
        var helper = TestSite.Knowing(machine, 0);
        helper.Answer("leak", helper.Machine.Windows(30, fault));
        var site = TestSite.Knowing(machine + 1, 0);

        site.Borrow(helper);

        Assert.Equal(1, site.ShareOf("leak", fault));
        Assert.InRange(site.ShareOf("leak", Healthy), 0, 0.04);
    }

    [Fact]
    public void A_change_that_is_mostly_in_other_values_gets_no_hint_until_a_label_comes()
    {
        float[] other = [12, -9, 90, 90, 90, 90];
        var site = TestSite.Knowing(1, 0);
        site.Borrow(TestSite.Knowing(0, 30));
        float[][] windows = [.. site.Machine.Windows(20, other), .. site.Machine.Windows(20, Leak, Idle, Idle)];
        int Hints() => windows.Count(window => site.Rows.Name(TestSite.Device, window)?.Hint is not null);

        Assert.Equal(0, Hints());
        site.Answer("leak", site.Machine.Windows(10, Leak));
        Assert.NotEqual(0, Hints());
    }
}
