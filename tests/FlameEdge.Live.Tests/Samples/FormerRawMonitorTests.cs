using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Tests.Live.Samples;

/// <summary>Released agents watched raw samples as they watch a dataset with the default features, and stored the same state.</summary>
public sealed class FormerRawMonitorTests
{
    private static readonly TimeSpan s_step = TimeSpan.FromMinutes(2);

    [Fact]
    [Trait("group", "all")]
    public async Task A_device_goes_on_as_if_nothing_had_changed()
    {
        var upgraded = await PlayAsync(isUpgraded: true);
        var unchanged = await PlayAsync(isUpgraded: false);

        Assert.Contains(unchanged, static shown => shown.Alarm?.Contains("x ", StringComparison.Ordinal) == true);
        Assert.Equal(unchanged, upgraded);
    }

    [Fact]
    public async Task An_open_question_stays_and_its_answer_gets_the_stored_windows()
    {
        var motor = Former();
        await motor.PlayAsync(TimeSpan.FromMinutes(3), TimeSpan.FromSeconds(2));
        await motor.PlayAsync(TimeSpan.FromMinutes(3), TimeSpan.FromSeconds(2), PlayedMotor.Worn);
        var question = motor.Agent.Shown("m1")?.Question;

        await RestartAsync(motor, isUpgraded: true);
        Assert.NotNull(question);
        Assert.Equal(question, motor.Agent.Shown("m1")?.Question);
        await motor.AnswerAsync("worn");

        Assert.InRange(motor.Agent.Shown("m1")?.Answer?.Rows ?? 0, 3, 6);
    }

    private static PlayedMotor Former() => new(new TelemetrySettings().Features);

    private static async Task RestartAsync(PlayedMotor motor, bool isUpgraded)
    {
        await motor.Agent.StopAsync();
        motor.Dataset.Features = isUpgraded ? ["samples"] : motor.Dataset.Features;
        await motor.Agent.StartAsync();
    }

    // What the device shows after each of several restarts and faults.
    private static async Task<List<(double? Unusual, string? Alarm, string Ranges)>> PlayAsync(bool isUpgraded)
    {
        var motor = Former();
        await motor.PlayAsync(TimeSpan.FromHours(26), s_step);
        List<(double?, string?, string)> shown = [];
        foreach (var amplitude in new[] { 1, PlayedMotor.Worn, PlayedMotor.Worn, 1 })
        {
            await RestartAsync(motor, isUpgraded);
            await motor.PlayAsync(TimeSpan.FromMinutes(40), s_step, amplitude);
            var names = motor.Agent.Monitor.Terms.Values;
            var mode = motor.Agent.Monitor.Overview.ModesOf("m1")[0];
            shown.Add(
                (
                    motor.Agent.Shown("m1")?.Unusual,
                    motor.Agent.Board.Retained.GetValueOrDefault(("m1", LiveKind.Alarm)),
                    string.Join(' ', names.Zip(mode.Lows).Where(static one => !float.IsNaN(one.Second)))
                )
            );
        }

        Assert.Equal(isUpgraded, motor.Agent.Monitor.Terms.Values.Contains("x spectrum 1/16"));
        return shown;
    }
}
