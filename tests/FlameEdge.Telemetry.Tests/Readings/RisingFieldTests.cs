using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Tests.Telemetry.Readings;

public sealed class RisingFieldTests
{
    [Theory]
    [InlineData(600, 0, 144)]
    [InlineData(6 * 3600, 0, 12)]
    [InlineData(600, 3 * 86_400, 133)]
    public void A_day_of_rising_has_at_most_two_hours_of_a_gap(double step, double gap, int reading)
    {
        var field = new RisingField();

        Assert.Equal(reading, Enumerable.Range(0, 200).First(at => field.HasRisenForADay(at, (at * step) + (at >= 20 ? gap : 0))));
    }
}
