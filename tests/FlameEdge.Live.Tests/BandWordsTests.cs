using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Devices;

namespace FlameEdge.Tests.Live;

/// <summary>A band is reported as a factor of its usual amplitude. Its power is the square of that.</summary>
public sealed class BandWordsTests
{
    private static readonly MonitorRules s_rules = MonitorRules.Of(new(), new() { RateHz = 12_800 });

    [Theory]
    [InlineData("x spectrum 10/16", 1.7, "x spectrum 3600-4000 Hz is 1.7 times as strong as usual")]
    [InlineData("x envelope 1/16", 0.25, "x envelope 0-400 Hz is 0.25 times as strong as usual")]
    [InlineData("x 10-50 Hz", 1.02, "x 10-50 Hz is 1.02 times as strong as usual")]
    [InlineData("x std", 1.7, null)]
    public void A_band_outside_its_range_is_compared_with_the_middle(string value, double factor, string? text) =>
        Assert.Equal(text, FindingWords.Of(new(Check.Range, value, -10 + Math.Log10(factor * factor), -10.01, -9.99), s_rules));

    [Fact]
    public void A_band_with_an_expected_value_is_compared_with_that() =>
        Assert.Equal(
            "x spectrum 0-400 Hz is 10 times as strong as usual at this hour",
            FindingWords.Of(new(Check.Clock, "x spectrum 1/16", -4, -9, -5) { Expected = -6 }, s_rules)
        );
}
