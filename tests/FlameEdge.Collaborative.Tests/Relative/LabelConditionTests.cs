using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>A fault is labelled while the machine is also on its way to a healthy mode, such as a cold one.</summary>
public sealed class LabelConditionTests
{
    // How far the machine is on its way to the other mode during the labels.
    private const float PartOfWay = 0.4f;
    private static readonly float[] s_cold = [0, 0, -16, -16, -16, -16];
    private static readonly float[] s_hot = [0, 0, 18, 15, 20, 0];

    [Theory]
    [InlineData(1, 10, false, true)]
    [InlineData(5, 10, true, false)]
    [InlineData(20, 10, true, true)]
    [InlineData(20, 50, false, true)]
    public void Only_the_fault_gets_its_name_in_both_modes_and_between_them(int labels, int windowsOfMode, bool isHot, bool areOld)
    {
        var mode = isHot ? s_hot : s_cold;
        var site = new TestSite(labels);
        site.SetUsual(UsualWith(site, windowsOfMode, mode), areOld);

        site.Answer("leak", site.Machine.Windows(labels, Leak, OnWayTo(mode)));

        AssertNamesOnlyTheLeak(site, mode);
    }

    [Fact]
    public void A_mode_that_comes_after_the_labels_loses_the_name_of_the_fault()
    {
        var site = new TestSite(1);
        site.SetUsual(site.Machine.Windows(120));
        site.Answer("leak", site.Machine.Windows(5, Leak, OnWayTo(s_cold)));

        site.SetUsual(UsualWith(site, 10, s_cold));

        AssertNamesOnlyTheLeak(site, s_cold);
    }

    [Fact]
    public void A_neighbour_borrows_the_fault_without_the_conditions_of_its_labels()
    {
        var helper = new TestSite(0);
        helper.SetUsual(UsualWith(helper, 10, s_cold));
        helper.Answer("leak", helper.Machine.Windows(20, Leak, OnWayTo(s_cold)));
        var site = TestSite.Knowing(1, 0);

        Assert.Single(site.Borrow(helper));

        AssertNamesOnlyTheLeak(site, s_cold);
    }

    [Fact]
    public void Many_rows_of_another_fault_do_not_crowd_out_a_rare_mode()
    {
        var site = new TestSite(2);
        site.SetUsual(UsualWith(site, 7, s_cold));
        site.Answer("bearing", site.Machine.Windows(80, Bearing));

        site.Answer("leak", site.Machine.Windows(5, Leak, OnWayTo(s_cold)));

        AssertNamesOnlyTheLeak(site, s_cold);
        Assert.InRange(site.ShareOf("bearing", Bearing), 0.95, 1);
    }

    // The labels differ too much from these windows to remove their mode by themselves.
    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public void An_earlier_unmarked_time_of_the_fault_is_not_learned_as_healthy(int labels)
    {
        var site = new TestSite(3);
        site.SetUsual(UsualWith(site, 10, Leak, Leak));

        site.Answer("leak", site.Machine.Windows(labels, Leak, Leak, Leak, Leak, Leak));

        Assert.InRange(site.ShareOf("leak", Leak, Leak), 0.95, 1);
    }

    private static float[] OnWayTo(float[] mode) => [.. mode.Select(static shift => PartOfWay * shift)];

    private static float[][] UsualWith(TestSite site, int count, params float[][] mode) =>
        [.. site.Machine.Windows(60), .. site.Machine.Windows(count, mode), .. site.Machine.Windows(60 - count)];

    private static void AssertNamesOnlyTheLeak(TestSite site, float[] mode) => Assert.All([Healthy, OnWayTo(mode), mode], state =>
        {
            Assert.InRange(site.ShareOf("leak", state), 0, 0.03);
            Assert.InRange(site.ShareOf("leak", state, Leak), 0.95, 1);
        });
}
