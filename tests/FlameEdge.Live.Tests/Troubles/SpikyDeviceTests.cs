using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>A spiky device learns its spikes, and still finds a smaller change that lasts.</summary>
public sealed class SpikyDeviceTests
{
    private const int RowsOfDay = 96;
    private const int Afternoon = 60;

    // Three values have one huge spike each, which makes the device spiky. On the thirteenth day the queue rises by less.
    [Theory]
    [Trait("group", "all")]
    [InlineData(1, false, false)]
    [InlineData(2, false, false)]
    [InlineData(4, false, true)]
    [InlineData(1, true, true)]
    public async Task A_rise_below_earlier_spikes_raises_an_alarm_only_if_it_lasts_or_the_value_is_calm(int rows, bool isCalm, bool isAlarm)
    {
        var random = new PortableRandom(1);
        var alarms = await MadeRecording.PlayAsync(["queue", "load", "disk"], 13, TimeSpan.FromDays(1) / RowsOfDay, RowAt);

        Assert.True(isAlarm == alarms.Any(static alarm => alarm.Began() >= 12.5), alarms.Lines());

        double[] RowAt(double day)
        {
            var row = (int)Math.Round(day * RowsOfDay);
            var rise = row - ((12 * RowsOfDay) + Afternoon) is >= 0 and var since && since < rows ? 550 : 0;
            return [ValueAt(row, spikeDay: 7) + rise, ValueAt(row, spikeDay: 8), ValueAt(row, spikeDay: 9)];
        }

        double ValueAt(int row, int spikeDay) =>
            (row == (spikeDay * RowsOfDay) + Afternoon ? 4000 : 50 + (isCalm ? 0 : row / RowsOfDay % 2 * 1.5)) + (0.3 * random.Normal());
    }
}
