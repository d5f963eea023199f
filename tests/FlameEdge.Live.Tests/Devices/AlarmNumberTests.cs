using FlameEdge.Live.Devices;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>Numbers in alarms are written as people write them.</summary>
public sealed class AlarmNumberTests
{
    [Theory]
    [InlineData(12.3456, 3.98765, 4.4321, "12.3, usually 3.99 to 4.43")]
    [InlineData(0.82, 18_250.3, 18_290.4, "0.82, usually 18250 to 18290")]
    [InlineData(1013.64, 1013.21, 1013.58, "1013.64, usually 1013.21 to 1013.58")]
    [InlineData(-0.00123456, 0, 0.5, "-0.00123, usually 0 to 0.5")]
    [InlineData(999_999_999, 100_000, 2e7, "999999999, usually 100000 to 20000000")]
    [InlineData(2.5e12, 1.23456e-5, 3e-4, "2.5e12, usually 1.23e-5 to 3e-4")]
    [InlineData(9.9996, 9.99, 10.0004, "9.9996, usually 9.99 to 10")]
    [InlineData(5, 5, 7, "5, usually 5 to 7")]
    public void They_have_no_exponent_and_tell_the_three_apart(double value, double low, double high, string text) =>
        Assert.Equal($"x is {text}", AlarmWords.Reason(new("x", value, [low, high])));

    [Fact]
    public async Task The_message_has_the_digits_too()
    {
        var agent = PlayedRoom.Of(silentAfter: "never");
        var step = TimeSpan.FromMinutes(20);
        var count = 0;
        await agent.PlayAsync(TimeSpan.FromHours(26), step, () => agent.Measure(100_000 + (count++ % 2)));

        await agent.PlayAsync(2 * step, step, () => agent.Measure(104_321));

        Assert.Equal(104_321, agent.Alarm("a")!.Because[0].Is);
        Assert.Contains("celsius mean is 104321, usually 99", agent.Alarm("a")!.Text, StringComparison.Ordinal);
    }
}
