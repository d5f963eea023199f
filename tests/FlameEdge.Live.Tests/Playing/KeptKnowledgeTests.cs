using FlameEdge.Live.History;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Tests.Live.Playing;

public sealed class KeptKnowledgeTests
{
    private static readonly TimeSpan s_pace = TimeSpan.FromMinutes(10);
    private static readonly DateTimeOffset s_lastYear = new(2025, 5, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly TelemetrySettings _dataset = new()
    {
        Name = "presses",
        Filter = "plant/+",
        DeviceLevel = 1,
        Fields = ["load", "oil"],
        Features = ["mean"],
        Window = new() { Samples = 1 },
    };

    private readonly MonitorSettings _monitor = new() { Dataset = "presses" };
    private readonly PortableRandom _random = new(3);

    [Fact]
    public async Task On_its_first_day_a_device_is_quiet_while_sound_and_has_an_alarm_that_needs_the_daily_checks()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var replay = await PlayAsync(days: 20);
        var agent = new PlayedAgent(_dataset, _monitor);
        var now = agent.Time.GetUtcNow();

        var wasKnown = await new KeptKnowledge(replay, agent.State).StoreAsync("recorded", "Press 1", now, cancellation);
        var level = FlameEdge.Telemetry.DeviceName.LevelOf("Press 1");
        var history = await new LiveHistory(agent.State, "presses", replay.Terms.Values).ReadAsync(
            level,
            now.AddDays(-7),
            now,
            cancellation
        );
        await agent.StartAsync();
        await agent.PlayAsync(TimeSpan.FromHours(10), s_pace, () => Send(agent, Sound()));
        var whileSound = agent.Raised.Count;

        // Both values are in their usual ranges, but the oil is too warm for this load.
        await agent.PlayAsync(TimeSpan.FromHours(10), s_pace, () => Send(agent, [20 + _random.NextDouble(), 60 + _random.NextDouble()]));

        Assert.Equal((false, 0), (wasKnown, whileSound));
        Assert.InRange(history.Count, 6 * 144, 7 * 144);
        Assert.Contains(" expected ", Assert.Single(agent.Raised).Alarm.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Half_a_day_is_too_little_to_keep()
    {
        Assert.False(await KeptKnowledge.IsLearnedAsync(await PlayAsync(days: 0.5), "recorded", TestContext.Current.CancellationToken));
        Assert.True(await KeptKnowledge.IsLearnedAsync(await PlayAsync(days: 2), "recorded", TestContext.Current.CancellationToken));
    }

    private static void Send(PlayedAgent agent, double[] values) =>
        agent.Send("plant/Press 1", FormattableString.Invariant($$"""{"load":{{values[0]}},"oil":{{values[1]}}}"""));

    private double[] Sound()
    {
        var load = 100 * _random.NextDouble();
        return [load, 20 + (load / 2) + _random.NextDouble()];
    }

    private async Task<Replay> PlayAsync(double days)
    {
        var replay = new Replay(new(_dataset, _monitor, ["recorded"]), s_lastYear, static _ => { }, static _ => { });
        var rows = Enumerable
            .Range(0, (int)(TimeSpan.FromDays(days) / s_pace))
            .Select(row => new RecordedRow(s_lastYear + (s_pace * row), 0, Sound()));
        await replay.PlayAsync(rows, TestContext.Current.CancellationToken);
        return replay;
    }
}
