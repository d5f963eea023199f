using System.Text;
using FlameEdge.Live;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>A monitor with the proposed settings watches a fan whose speed and load vary.</summary>
[Trait("group", "all")]
public sealed class VibrationDaysTests
{
    private const string Topic = "hall/fan-1/raw";
    private const int RateHz = 3200;

    private readonly Random _random = new(1);

    [Theory]
    [InlineData(20, 3)]
    [InlineData(600, 28)]
    public async Task Sound_days_raise_at_most_an_alarm_a_week_and_a_new_tone_is_named_in_hertz(int pauseSeconds, int days)
    {
        var survey = new PlayedSurvey();
        survey.Send(Topic, Burst(0, tone: 0));
        var dataset = TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{survey.Single().Telemetry}]")).Sources[0];
        var agent = new PlayedAgent(dataset, new() { Dataset = dataset.Name });
        var pause = TimeSpan.FromSeconds(pauseSeconds);
        var count = 0;

        await agent.PlayAsync(TimeSpan.FromDays(days), pause, () => agent.Send(Topic, Burst(count++ * pause.TotalDays, tone: 0)));
        TestContext.Current.TestOutputHelper?.WriteLine($"{agent.Raised.Count} false alarms in {days} days");
        Assert.InRange(agent.Raised.Count, 0, Math.Ceiling(days / 7.0));

        await agent.PlayAsync(30 * pause, pause, () => agent.Send(Topic, Burst(days, tone: 400)));
        var alarm = Assert.IsType<LiveAlarm>(agent.Alarm("fan-1"));
        Assert.Contains("spectrum 1200-1300 Hz", alarm.Text, StringComparison.Ordinal);
        Assert.EndsWith("spectrum 13/16", alarm.Because[0].Value, StringComparison.Ordinal);
    }

    // The blades' tone moves across the limit of two bands, at 300 Hz.
    private string Burst(double day, double tone)
    {
        var load = 1 + (0.15 * Math.Sin(Math.Tau * day)) + (0.05 * Math.Sin(2.3 * day));
        var shaftHz = 49 + (2 * _random.NextDouble());
        return $$"""{"fs":{{RateHz}},"x":[{{Axis(0)}}],"y":[{{Axis(0)}}],"z":[{{Axis(9810)}}]}""";

        string Axis(int gravity) =>
            string.Join(',', Enumerable.Range(_random.Next(RateHz), 256).Select(at => gravity + Sample(Math.Tau * at / RateHz)));

        int Sample(double angle) =>
            (int)(
                (load * ((800 * Math.Sin(shaftHz * angle)) + (300 * Math.Sin(6 * shaftHz * angle)) + _random.Next(-200, 201)))
                + (tone * Math.Sin(1250 * angle))
            );
    }
}
