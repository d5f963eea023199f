using System.Text;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using static FlameEdge.Tests.Telemetry.Bursts.BurstSurvey;

namespace FlameEdge.Tests.Telemetry.Bursts;

/// <summary>The velocity is that of the closed form, and a search finds its unit and a bearing's orders.</summary>
public sealed class VelocityTests
{
    private readonly BurstSurvey _survey = new();

    [Theory]
    [InlineData(8192, 12_800, "g", 9806.65)]
    [InlineData(2048, 12_800, "mg", 9.80665)]
    [InlineData(1024, 3200, "m/s2", 1000)]
    [InlineData(5000, 25_600, "g", 9806.65)]
    public void A_tone_from_20_to_800_Hz_is_within_2_percent(int samples, double rate, string unit, double millimetres)
    {
        for (var hertz = 20.0; hertz <= 800; hertz *= 1.02)
        {
            var exact = 0.3 * millimetres / (Math.Tau * hertz) / Math.Sqrt(2);
            Assert.InRange(VelocityOf(hertz, samples, rate, unit) / exact, 0.98, 1.02);
        }
    }

    [Theory]
    [InlineData(2)]
    [InlineData(1100)]
    [InlineData(4000)]
    public void A_tone_outside_the_band_adds_nearly_nothing(double hertz) =>
        Assert.InRange(VelocityOf(hertz, 8192, 12_800, "m/s2") / (0.3 * 1000 / (Math.Tau * hertz)), 0, 0.01);

    [Theory]
    [InlineData("'rateHz':12800,'window':{'samples':2048},'features':['velocity']", "set 'accelerationUnit'")]
    [InlineData("'accelerationUnit':'g','window':{'samples':2048},'features':['velocity']", "needs a rateHz")]
    [InlineData("'accelerationUnit':'g','rateHz':12800,'window':{'samples':2000},'features':['velocity']", "use a longer window")]
    [InlineData("'rateHz':12800,'window':{'samples':2048},'features':['spectrum'],'bearingOrders':['bpfo']", "that of the inner race")]
    [InlineData("'window':{'samples':2048},'features':['spectrum'],'bearingOrders':['bpfo','bpfi']", "it needs rateHz")]
    public void Settings_that_cannot_work_are_refused(string keys, string why)
    {
        var json = $"[{{'name':'p','filter':'p/+','fields':['x'],{keys}}}]".Replace('\'', '"');

        Assert.Contains(why, Assert.Single(TelemetryReading.Read(Encoding.UTF8.GetBytes(json)).Refused).Why, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'fs':12800,'unit':'g','x'", 4096, "g", true)]
    [InlineData("'fs':12800,'units':'m/s²','x'", 4096, "m/s2", true)]
    [InlineData("'fs':12800,'acc_mg'", 4096, "mg", true)]
    [InlineData("'fs':12800,'unit':'g','x'", 1024, "g", false)]
    [InlineData("'unit':'g','x'", 4096, "g", false)]
    [InlineData("'fs':12800,'unit':'V','x'", 4096, null, false)]
    [InlineData("'fs':12800,'x'", 4096, null, false)]
    public void A_search_adds_the_velocity_if_it_knows_unit_and_rate(string start, int samples, string? unit, bool hasVelocity)
    {
        _survey.Pumps((pump, burst, at) => _survey.Send($"p/{pump}/vib", $"{{{start}:[{Noise(samples, burst)}]}}", at));

        var settings = SettingsOf(Assert.Single(_survey.Propose().Datasets));

        Assert.Equal((unit, hasVelocity), (settings.AccelerationUnit, settings.Features.Contains("velocity")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_search_takes_fixed_bpfo_and_bpfi_for_orders_and_changing_ones_for_measurements(bool areFixed)
    {
        _survey.Pumps(
            (pump, burst, at) =>
            {
                var fraction = areFixed ? 50 + (burst % 2) : 50 + (burst * 7 % 5);
                _survey.Send($"p/{pump}/vib", $"{{'fs':12800,'bpfo':3.{fraction},'bpfi':5.{fraction},'x':[{Noise(4096, burst)}]}}", at);
            }
        );

        var datasets = _survey.Propose().Datasets.Select(SettingsOf).ToArray();

        Assert.Equal(areFixed ? ["bpfo", "bpfi"] : null, datasets[0].BearingOrders);
        Assert.Equal(areFixed ? ["x"] : ["x", "bpfo", "bpfi"], datasets.SelectMany(static one => one.Fields));
        Assert.Empty(_survey.Propose(datasets).Datasets);
    }

    // Gravity adds an offset, and each frequency has another phase.
    private static double VelocityOf(double hertz, int samples, double rate, string unit)
    {
        var settings = new TelemetrySettings
        {
            Fields = ["x"],
            Features = ["velocity"],
            RateHz = rate,
            AccelerationUnit = unit,
        };
        double[] tone = [.. Enumerable.Range(0, samples).Select(at => 1 + (0.3 * Math.Sin((Math.Tau * hertz * at / rate) + hertz)))];
        return Assert.Single(WindowFeatures.Of(settings, [tone]));
    }
}
