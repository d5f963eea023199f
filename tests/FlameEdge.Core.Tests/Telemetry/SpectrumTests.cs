using FlameEdge.Collaborative.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Telemetry;

/// <summary>The window features <c>spectrum</c> and <c>envelope</c>.</summary>
public sealed class SpectrumTests
{
    private const double Tolerance = 1e-4;
    private const double Nothing = -12;

    [Fact]
    public void A_sine_has_a_quarter_of_its_squared_amplitude_in_one_band()
    {
        // 128 frequencies make 16 bands of 8, and 20 is in the third.
        var row = Of("spectrum", 256, static at => 5 + (20 * Math.Sin(2 * Math.PI * 20 * at / 256)));

        AssertNear(Enumerable.Range(1, 16).Select(static band => band == 3 ? 2 : Nothing), row);
    }

    [Fact]
    public void The_envelope_shows_the_rate_at_which_a_fast_signal_swells()
    {
        var row = Of("envelope", 64, static at => 7 + ((at % 2 == 0 ? 1 : -1) * (3 + (2 * Math.Cos(2 * Math.PI * 9 * at / 64)))));

        AssertNear(Enumerable.Range(1, 16).Select(static band => band == 5 ? 0 : Nothing), row);
    }

    // numpy.fft.rfft of the newest 32 values without their mean; for the envelope of abs(x - x.mean()).
    [Theory]
    [InlineData("spectrum", -12.0, 0.15394, 0.32459, 0.64762, 0.11058, -0.82617, -0.38649, 0.27725)]
    [InlineData("envelope", -12.0, -0.21531, -0.37241, -1.01423, -0.57544, -0.48708, -0.44962, -0.07458)]
    public void Sixty_samples_give_the_figures_of_numpy(string feature, params double[] lowest) =>
        AssertNear(lowest, Of(feature, 60, static at => at * at * 7 % 23)[..lowest.Length]);

    [Theory]
    [InlineData("spectrum", 3)]
    [InlineData("envelope", 4)]
    public void Missing_samples_add_nothing(string feature, double odd) => Assert.All(Of(feature, 32, at => at < 2 ? double.NaN
                : at % 2 == 0 ? 3
                : odd), static value => Assert.Equal(Nothing, value, Tolerance));

    [Fact]
    public void The_values_are_named_in_the_order_of_the_features()
    {
        var settings = new TelemetrySettings
        {
            Fields = ["a1"],
            Features = ["spectrum", "rms"],
            RateHz = 8,
            Bands = [1, 2],
        };

        string[] names = [.. WindowFeatures.NamesOf(settings)];

        Assert.Equal((18, 18), (names.Length, WindowFeatures.CountOf(settings)));
        Assert.Equal(["a1 spectrum 3/16", "a1 rms", "a1 1-2 Hz"], new[] { names[2], names[16], names[17] });
    }

    [Theory]
    [InlineData(32, null, null, true)]
    [InlineData(31, null, null, false)]
    [InlineData(null, 60.0, null, false)]
    [InlineData(null, 4.0, 8.0, true)]
    public void Telemetry_needs_32_samples_for_them(int? samples, double? seconds, double? rateHz, bool isSound)
    {
        var settings = new TelemetrySettings { Features = ["envelope"], RateHz = rateHz };
        settings.Window = new() { Samples = samples, Seconds = seconds };

        Assert.Equal(isSound, WindowChecks.Of(settings).All(static check => check.IsSound));
    }

    [Fact]
    public void A_field_is_named_once_among_the_values_that_moved() =>
        Assert.Equal(
            "x spectrum 3/16 up, y down",
            MovedValues.Of(["x spectrum 3/16", "x envelope 1/16", "x 4-8 Hz", "y mean"], [9, 8, 7, -4])
        );

    [Theory]
    [InlineData("x spectrum 3/16", 3200, "x spectrum 200-300 Hz up")]
    [InlineData("a b envelope 16/16", 100, "a b envelope 46.9-50 Hz up")]
    [InlineData("x spectrum 1/16", 1e6, "x spectrum 0-31250 Hz up")]
    [InlineData("x std", 100, "x std up")]
    public void With_a_rate_a_band_is_named_in_hertz(string value, double rateHz, string text) =>
        Assert.Equal(text, MovedValues.Of([value], [9], rateHz));

    [Theory]
    [InlineData(3200.0, "x spectrum 200-300 Hz became 10 times as strong at")]
    [InlineData(null, "x spectrum 3/16 became 10 times as strong at")]
    public void A_question_has_hertz_only_with_a_rate_and_keeps_the_stored_name(double? rateHz, string start)
    {
        var rules = MonitorRules.Of(new(), new() { RateHz = rateHz });

        var question = ChangeQuestion.Of("q", "x spectrum 3/16", new(default, 1, 3, 0, 2, 9), rules);

        Assert.StartsWith(start, question.Text, StringComparison.Ordinal);
        Assert.Equal("x spectrum 3/16", question.Because[0].Value);
    }

    private static float[] Of(string feature, int samples, Func<int, double> signal) =>
        WindowFeatures.Of(
            new() { Fields = ["x"], Features = [feature] },
            [
                [.. Enumerable.Range(0, samples).Select(signal)],
            ]
        );

    private static void AssertNear(IEnumerable<double> expected, float[] row) =>
        Assert.Equal(expected, row.Select(static value => (double)value), static (one, other) => Math.Abs(one - other) < Tolerance);
}
