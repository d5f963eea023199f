using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Numbers;

/// <summary>What people are told of measured values, and when these raise an alarm.</summary>
public sealed class MonitoredNumbersTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private readonly Random _random = new(7);
    private float _load;

    [Fact]
    public void The_state_has_what_was_measured_and_what_was_expected_with_its_unit()
    {
        var played = new PlayedMonitor();
        played.Monitor.Model.Use(new FactorModel(10));
        played.Play(TimeSpan.FromSeconds(1), ("press-1", [3.4f, 0.31f]));

        var state = played.State("press-1")!;
        Assert.Equal(
            new LiveNumber
            {
                Unit = "kW",
                Value = 3.4,
                Expected = 3.1,
            },
            state.Numbers!["power"]
        );
        Assert.Null(state.Class);
    }

    [Fact]
    public void Measured_values_cause_no_message_of_their_own()
    {
        var played = new PlayedMonitor();
        played.Monitor.Model.Use(new FactorModel(10));
        played.Play(TimeSpan.FromSeconds(1), ("press-1", [3, 0.3f]));
        var posts = played.Posts;

        for (var second = 0; second < 59; second++)
        {
            played.Play(TimeSpan.FromSeconds(1), ("press-1", [3 + second, 0.3f]));
        }

        Assert.Equal(posts, played.Posts);
        played.Play(TimeSpan.FromSeconds(1), ("press-1", [70, 0.3f]));
        Assert.Equal((posts + 1, 70), (played.Posts, played.State("press-1")!.Numbers!["power"].Value));
    }

    [Fact]
    public void A_silent_device_shows_no_values()
    {
        var played = new PlayedMonitor(new MonitorSettings { Dataset = "presses", SilentAfter = "10s" });
        played.Monitor.Model.Use(new FactorModel(10));
        played.Play(TimeSpan.FromSeconds(2), ("press-1", [3, 0.3f]));
        played.Play(TimeSpan.FromSeconds(20));
        Assert.Null(played.State("press-1")!.Numbers);
    }

    [Fact]
    public void A_model_that_was_replaced_or_closed_is_asked_nothing()
    {
        var played = new PlayedMonitor();
        played.Monitor.Model.Use(new FactorModel(10));
        played.Play(TimeSpan.FromSeconds(1), ("press-1", [3, 0.3f]));
        played.Monitor.Model.Use(new FactorModel(20));
        played.Play(TimeSpan.FromSeconds(60), ("press-1", [3, 0.3f]));
        Assert.Equal(6, played.State("press-1")!.Numbers!["power"].Expected);

        played.Monitor.Model.Use(null);
        played.Play(TimeSpan.FromSeconds(60), ("press-1", [3, 0.3f]));
        Assert.Null(played.State("press-1")!.Numbers);
    }

    [Fact]
    public async Task A_model_that_needs_older_values_tells_nothing_until_they_are_there()
    {
        var run = new PlayedRun();
        run.Monitor.Model.Use(new FactorModel(2, lag: s_hour));
        await run.PlayAsync(50 * s_minute, s_minute, ("press-1", Rising));
        Assert.Equal((49, null), Power(run)); // The minute's message comes before its window.

        await run.PlayAsync(12 * s_minute, s_minute, ("press-1", Rising));
        Assert.Equal((61, 2), Power(run));
    }

    [Fact]
    public async Task What_was_forecast_is_expected_when_its_time_has_come()
    {
        var run = new PlayedRun();
        run.Monitor.Model.Use(new FactorModel(10, ahead: s_hour));
        await run.PlayAsync(50 * s_minute, s_minute, ("press-1", () => [7, 0.5f]));
        Assert.Equal(
            new LiveNumber
            {
                Unit = "kW",
                Value = 7,
                Forecast = 5,
            },
            State(run).Numbers!["power"]
        );

        await run.PlayAsync(12 * s_minute, s_minute, ("press-1", () => [7, 0.9f]));
        Assert.Equal(
            new LiveNumber
            {
                Unit = "kW",
                Value = 7,
                Expected = 5,
                Forecast = 9,
            },
            State(run).Numbers!["power"]
        );
    }

    [Fact]
    public async Task After_a_restart_older_values_come_from_the_history()
    {
        var run = new PlayedRun();
        await run.PlayAsync(3 * s_hour, s_minute, ("press-1", Rising));
        await run.RestartAsync();
        run.Monitor.Model.Use(new FactorModel(2, lag: s_hour));
        await run.PlayAsync(2 * s_minute, s_minute, ("press-1", Rising));

        var (value, expected) = Power(run);
        Assert.Equal(181, value);
        Assert.InRange(expected!.Value, 2 * (181 - 62), 2 * (181 - 58));
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_value_that_does_not_fit_the_others_raises_an_alarm_though_each_alone_is_usual()
    {
        var run = new PlayedRun();
        run.Monitor.Model.Use(new FactorModel(10));
        await run.PlayAsync(TimeSpan.FromDays(3), s_minute, ("press-1", Loaded));
        Assert.False(State(run).Alarm);

        // Through a restart: what is usual is known, and the model comes a little later.
        await run.RestartAsync();
        await run.PlayAsync(2 * s_minute, s_minute, ("press-1", Loaded));
        run.Monitor.Model.Use(new FactorModel(10));
        await run.PlayAsync(5 * s_minute, s_minute, ("press-1", () => [12, 4]));

        var alarm = JsonSerializer.Deserialize(run.Board.Retained[("press-1", LiveKind.Alarm)], LiveJson.Default.LiveAlarm)!;
        Assert.Equal("unusual", alarm.Kind);
        Assert.Equal(("power minus expected", -28), (alarm.Because[0].Value, alarm.Because[0].Is));
        Assert.Single(alarm.Because);

        // People are asked nothing, and their answer holds.
        Assert.DoesNotContain(run.Board.Retained.Keys, static key => key.Kind == LiveKind.Question);
        Assert.Null(run.Monitor.Requests.Answer("press-1", "usual"));
        await run.PlayAsync(5 * s_minute, s_minute, ("press-1", () => [12, 4]));
        Assert.False(State(run).Alarm);
        await run.PlayAsync(5 * s_minute, s_minute, ("press-1", () => [40, 1.2f]));
        Assert.True(State(run).Alarm);
    }

    [Fact]
    public async Task The_first_model_of_measured_values_lets_range_learn_its_limit_for_a_day_while_the_other_checks_go_on()
    {
        var run = new PlayedRun();
        await run.PlayAsync(TimeSpan.FromHours(30), s_minute, ("press-1", Loaded));
        Assert.NotNull(State(run).Unusual);

        run.Monitor.Model.Use(new FactorModel(10));
        await run.PlayAsync(TimeSpan.FromHours(23), s_minute, ("press-1", Loaded));
        Assert.Null(run.Monitor.Overview.UsualOf("press-1")[0].AlarmAbove);
        Assert.NotNull(State(run).Unusual);
        run.Monitor.Model.Use(new FactorModel(10.1f));
        await run.PlayAsync(2 * s_hour, s_minute, ("press-1", Loaded));
        Assert.NotNull(run.Monitor.Overview.UsualOf("press-1")[0].AlarmAbove);
    }

    [Fact]
    public void A_label_that_no_feature_shows_is_watched_too()
    {
        var dataset = new TelemetrySettings
        {
            Name = "presses",
            Fields = ["x"],
            Features = ["mean"],
            Label = new() { Fields = ["x", "power"] },
        };
        var terms = FlameEdge.Live.Devices.MonitorRules.Of(new() { Dataset = "presses" }, dataset);
        var monitor = new FlameEdge.Live.Devices.DatasetMonitor(terms, TimeProvider.System);
        Assert.Equal(["x mean", "power mean"], terms.Values);

        monitor.Take(string.Empty, [1], [1, 2]);
        monitor.Take(string.Empty, [1]);
        Assert.True(terms.IsSame(FlameEdge.Live.Devices.MonitorRules.Of(new() { Dataset = "presses" }, dataset)));
    }

    private static LiveState State(PlayedRun run) =>
        JsonSerializer.Deserialize(run.Board.Retained[("press-1", LiveKind.State)], LiveJson.Default.LiveState)!;

    private static (double? Value, double? Expected) Power(PlayedRun run) =>
        State(run).Numbers!["power"] is { } power ? (power.Value, power.Expected) : default;

    // A minute more with each window.
    private float[] Rising() => [++_load, 0];

    // Between 10 and 50, the second value with it.
    private float[] Loaded()
    {
        var at = 10 + (40 * _random.NextSingle());
        return [at + (_random.NextSingle() - 0.5f), at / 10];
    }
}
