using FlameEdge.Live.History;

namespace FlameEdge.Tests.Live.History;

/// <summary>Windows, states and hourly figures together stay within the disk space that the manual states.</summary>
public sealed class HistorySpaceTests
{
    [Fact]
    public void Any_dataset_stays_within_64_MB_for_each_256_devices()
    {
        var random = new Random(1);
        for (var trial = 0; trial < 2000; trial++)
        {
            var devices = random.Next(1, 600);
            var values = random.Next(1, trial % 2 == 0 ? 20 : 2000);
            var space = new HistorySpace(values);
            space.DaysStored = space.DaysKept(devices) is > 0 and var days ? days + 1 : 0;

            var windows = space.PartsKept(devices) * 10 * (5 + (4 * values));
            var hours = space.DaysStored * (96L + (128 * values));

            Assert.InRange(devices * (windows + hours + StateHistory.MaxBytes), 1, (64L << 20) * Math.Max(devices, 256) / 256);
            Assert.True(windows > 0, $"{devices} devices with {values} values keep no window");
        }
    }

    [Theory]
    [InlineData(10, 60, 400, 7.0)]
    [InlineData(100, 6, 400, 7.0)]
    [InlineData(256, 6, 88, 3.6)]
    [InlineData(1000, 6, 88, 3.6)]
    public void The_days_are_those_of_the_manual(int devices, int values, int daysOfHours, double daysOfWindows)
    {
        var space = new HistorySpace(values) { DaysStored = 401 };

        Assert.Equal(daysOfHours, space.DaysKept(devices));
        Assert.Equal(daysOfWindows, space.PartsKept(devices) / 144.0, precision: 1);
    }

    [Theory]
    [InlineData(100, 1)]
    [InlineData(102, 5)]
    public void Spreads_leave_room_for_the_changes_of_states(int devices, int minutes) =>
        Assert.Equal(minutes, new HistorySpace(6) { DaysStored = 401 }.MinutesOfSpread(devices));

    [Fact]
    public void State_without_hourly_figures_keeps_all_its_windows() =>
        // Each of 256 devices has 229 376 bytes beside its states, and a part takes 290.
        Assert.Equal(790, new HistorySpace(6).PartsKept(256));
}
