using FlameEdge.Live.Detecting;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.History;

/// <summary>Each window gets the usual ranges of the mode that its machine was in.</summary>
public sealed class UsualBandsTests
{
    // The load and the vibration of a mill that runs, and of one that is idle.
    private static readonly OperatingMode[] s_modes =
    [
        new() { Lows = [60, 2], Highs = [70, 2.4f] },
        new() { Lows = [3, 0.1f], Highs = [5, 0.3f] },
    ];

    [Fact]
    public void The_band_changes_with_the_mode_also_during_a_fault() =>
        Assert.Equal([60, 3, 60, 60, 3, 60], LowsOf([65, 2.2f], [4, 0.2f], [64, 2.1f], [65, 9], [4, 0.9f], [66, 9]));

    [Fact]
    public void A_value_that_fails_to_the_level_of_another_mode_does_not_move_the_band() =>
        Assert.Equal([60, 60, 60], LowsOf([65, 2.2f], [4, 2.2f], [65, 0.2f]));

    [Fact]
    public void A_fault_after_an_idle_time_gets_the_band_of_the_running_machine()
    {
        OperatingMode[] modes = [new() { Lows = [1.7f], Highs = [1.9f] }, new() { Lows = [0.33f], Highs = [0.37f] }];

        var bands = UsualBands.Of(modes, [new(default, [0.35f], IsUnusual: false), new(default, [3.96f], IsUnusual: true)]);

        Assert.Equal([0.33f, 1.7f], bands.Select(static band => band?.Lows[0]));
    }

    [Fact]
    public void There_is_no_band_without_values_or_without_modes()
    {
        Assert.Equal([60, float.NaN], LowsOf([65, 2.2f], [float.NaN, float.NaN]));
        Assert.Null(Assert.Single(UsualBands.Of([], [new(default, [65, 2.2f], IsUnusual: false)])));
    }

    private static float[] LowsOf(params float[][] windows) =>
        Array.ConvertAll(
            UsualBands.Of(s_modes, Array.ConvertAll(windows, static window => new HistoryRow(default, window, IsUnusual: false))),
            static band => band?.Lows[0] ?? float.NaN
        );
}
