using FlameEdge.Collaborative.Relative;
using FlameEdge.Telemetry;
using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>Borrowed faults on machines that idle and stand still, and what a helper does not lend.</summary>
public sealed class ModeAndRangeTests
{
    [Theory]
    [InlineData(20)]
    [InlineData(60)]
    [InlineData(100)]
    public void A_fault_is_named_in_both_modes_and_neither_mode_gets_its_name(int idleWindows)
    {
        var helper = Idling(0, 60);
        helper.Answer("leak", helper.Machine.Windows(30, Leak));
        var site = Idling(1, idleWindows);

        site.Borrow(helper);

        Assert.InRange(site.ShareOf("leak", Leak), 0.95, 1);
        Assert.InRange(site.ShareOf("leak", Idle, Leak), 0.95, 1);
        Assert.InRange(site.ShareOf("leak", Healthy) + site.ShareOf("leak", Idle), 0, 0.02);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(10)]
    public void A_stronger_case_of_the_fault_keeps_its_name(int size)
    {
        var site = TestSite.Knowing(1, 0);

        site.Borrow(TestSite.Knowing(0, 30));

        Assert.InRange(site.ShareOf("leak", [.. Enumerable.Repeat(Leak, size)]), 0.97, 1);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(7)]
    [InlineData(12)]
    [InlineData(30)]
    public void Windows_of_a_fault_that_its_mark_has_missed_are_no_mode(int missed)
    {
        var hidden =
            from number in Enumerable.Range(0, 200)
            let machine = new Compressor(number)
            let marked = machine.Windows(40, Leak)
            let windows = machine.Windows(missed, Leak).Concat(machine.Windows(20, Healthy))
            let usual = UsualChoice.Of([.. windows.Select(static one => new UsualWindow(one, false))], machine.Windows(40), [marked])
            where usual.Scale.LargestShift(marked) < 4
            select number;

        Assert.Empty(hidden);
    }

    // These steps are too small for a mode of their own.
    [Theory]
    [InlineData(8, 50)]
    [InlineData(-10, 20)]
    [InlineData(11, 30)]
    [InlineData(11, 60)]
    public void A_fault_that_has_outlasted_its_mark_is_still_lent_after_the_repair(float step, int missed)
    {
        float[] fault = [step, 0, 0, 0, 0, 0];
        Assert.All(Enumerable.Range(0, 3), number =>
        {
            var site = new TestSite(number);
            site.SetUsual(
                [.. site.Machine.Windows(80), .. site.Machine.Windows(missed, fault), .. site.Machine.Windows(100)],
                areOld: false
            );
            site.Answer("leak", site.Machine.Windows(30, fault));

            Assert.Single(TestSite.Knowing(9, 0).Borrow(site));
        });
    }

    [Fact]
    public void A_first_standstill_gets_the_name_of_the_fault_only_as_a_hint()
    {
        var helper = TestSite.Knowing(0, 0);
        helper.Answer("leak", helper.Machine.Windows(30, LowFlow));
        var site = TestSite.Knowing(1, 0);

        site.Borrow(helper);

        Assert.InRange(site.ShareOf("leak", LowFlow), 0.97, 1);
        Assert.Equal(0, site.ShareOf("leak", Standstill));
        Assert.Equal("leak", site.Rows.Name(TestSite.Device, site.Machine.Window(Standstill))?.Hint?.Class);
    }

    [Theory]
    [InlineData(0, 35)]
    [InlineData(3, 8)]
    [InlineData(4, 100)]
    public void A_mark_on_a_healthy_time_is_not_lent_and_a_shorter_true_one_is(int machine, int rows)
    {
        var mistaken = TestSite.Knowing(machine, 0);
        mistaken.Answer("leak", mistaken.Machine.Windows(rows, Healthy));
        var site = TestSite.Knowing(1, 0);

        Assert.Single(site.Borrow(mistaken, TestSite.Knowing(2, 7)));

        Assert.Empty(TestSite.Knowing(5, 0).Borrow(mistaken));
        Assert.Contains("the time marked as leak looks as usual", mistaken.Needs, StringComparison.Ordinal);
        Assert.InRange(site.ShareOf("leak", Leak), 0.97, 1);
    }

    private static TestSite Idling(int number, int idleWindows)
    {
        var site = new TestSite(number);
        site.SetUsual([.. site.Machine.Windows(120 - idleWindows, Healthy), .. site.Machine.Windows(idleWindows, Idle)]);
        return site;
    }
}
