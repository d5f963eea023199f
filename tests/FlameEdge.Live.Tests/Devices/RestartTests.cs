using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;
using static FlameEdge.Tests.Live.Devices.PlayedRoom;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>What a monitor has counted goes on after a restart, and after a kill but for a stated bound.</summary>
public sealed class RestartTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly AlarmSettings s_warm = new()
    {
        Classes = ["warm"],
        RaiseAfter = "10m",
        ClearAfter = "5s",
    };

    // Kills come after 25 s, and silence is stored each 10 s: each of them loses 5 s.
    [Theory]
    [InlineData(false, 101)]
    [InlineData(true, 121)]
    public async Task Silence_adds_up_over_restarts(bool isKilled, int listened)
    {
        var agent = Of(silentAfter: "100s");
        await agent.TurnAsync();
        agent.Measure(4);
        var seconds = 0;
        while (agent.Alarm("a") is null && seconds < 500)
        {
            await agent.SecondsAsync(1);
            if (++seconds % 25 == 0)
            {
                await (isKilled ? Task.CompletedTask : agent.StopAsync());
                agent.Time.Advance(7 * s_minute);
                await agent.StartAsync();
            }
        }

        Assert.Equal((listened, "a: silent for 101 s"), (seconds, agent.Alarm("a")?.Text));
    }

    [Fact]
    public async Task The_gap_of_a_field_adds_up_over_a_restart()
    {
        var agent = Of(silentAfter: "100s");
        await agent.SecondsAsync(1, () => agent.Measure(4));
        await agent.SecondsAsync(61, () => agent.Report(Damp, Celsius));
        await agent.StopAsync();
        await agent.StartAsync();

        await agent.SecondsAsync(41, () => agent.Report(Damp, 0));

        Assert.Equal("a: no celsius for 101 s", agent.Alarm("a")?.Text);
    }

    [Fact]
    public async Task A_kill_does_not_bring_back_a_silence_that_is_over()
    {
        var agent = Of(silentAfter: "100s");
        await agent.SecondsAsync(1, () => agent.Measure(4));
        await agent.SecondsAsync(90);
        await agent.SecondsAsync(1, () => agent.Measure(4));

        await agent.StartAsync();
        await agent.SecondsAsync(90);

        Assert.Empty(agent.Raised);
    }

    [Theory]
    [InlineData("20s", 10)]
    [InlineData("11m", 300)]
    [InlineData(null, 1)]
    public void A_device_that_sends_as_usual_is_written_twice_in_ten_minutes_at_most(string? silentAfter, int every)
    {
        var played = new PlayedMonitor(new() { Dataset = "presses", SilentAfter = silentAfter });
        var writes = 0;
        for (var second = 0; second < 4200; second++)
        {
            played.Time.Advance(TimeSpan.FromSeconds(1));
            if (second % every == 0)
            {
                played.Monitor.NoteMessage("a", FieldSigns.All);
            }

            var stored = played.Monitor.Turns.TakeDue().Memories.Count;
            writes += second >= 600 ? stored : 0;
        }

        Assert.InRange(writes, 6, 12);
    }

    [Theory]
    [InlineData(-14 * 24 * 3600, 80.0)]
    [InlineData(30, 50.0)]
    [InlineData(3600, null)]
    public void After_a_start_a_pause_lasts_what_was_left_of_it_at_most(int secondsLater, double? left)
    {
        var before = new PlayedMonitor();
        before.Play(TimeSpan.FromSeconds(1), ("a", [1, 0]));
        before.Monitor.Requests.Command("a", "pause 100s");
        before.Time.Advance(TimeSpan.FromSeconds(20));
        var memory = before.Monitor.Turns.TakeDue(isEnding: true).Memories.Single().Memory!;

        var after = new PlayedMonitor(time: new(before.Time.GetUtcNow().AddSeconds(secondsLater)), memories: [memory]);
        after.Turn();

        Assert.Equal(left, (after.State("a")!.Paused - after.Time.GetUtcNow())?.TotalSeconds);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_class_raises_and_keeps_its_alarm_through_restarts_without_a_further_window(bool isKilled)
    {
        var agent = Of(silentAfter: "3h", s_warm, static () => new Thermostat());
        await agent.PlayAsync(s_minute, s_minute, () => agent.Measure(20));
        for (var round = 0; round < 10; round++)
        {
            await agent.PlayAsync(4 * s_minute, s_minute);
            await (isKilled ? Task.CompletedTask : agent.StopAsync());
            await agent.StartAsync();
        }

        var (at, _, alarm) = Assert.Single(agent.Raised);
        Assert.Equal((11 * s_minute, "a: warm for 10 min", "warm"), (at, alarm.Text, agent.Shown("a")!.Class));
        Assert.Empty(agent.Ended);
        await agent.SecondsAsync(6, () => agent.Measure(4));
        Assert.Null(agent.Alarm("a"));
    }

    [Fact]
    public void A_window_that_comes_before_the_model_is_open_ends_no_alarm()
    {
        var settings = new MonitorSettings
        {
            Dataset = "presses",
            Model = "rooms.onnx",
            Alarm = new() { Classes = ["warm"] },
        };
        var before = new PlayedMonitor(settings);
        before.Monitor.Model.Use(new Thermostat());
        before.Play(s_minute, ("a", [20, 0]));

        var after = new PlayedMonitor(settings, time: before.Time, memories: before.Memories.Values);
        after.Play(TimeSpan.FromSeconds(1), ("a", [20, 0]));
        after.Monitor.Model.Use(new Thermostat());
        after.Play(2 * s_minute);

        Assert.Equal(before.Alarm("a")!.Time, after.Alarm("a")?.Time);
    }

    [Fact]
    public async Task Unusual_behaviour_raises_its_alarm_and_becomes_usual_in_time_through_restarts()
    {
        var agent = Of(silentAfter: "never", new() { RaiseAfter = "20m", AcceptAfter = "2h" });
        var count = 0;
        await agent.PlayAsync(TimeSpan.FromDays(2), 30 * s_minute, () => agent.Measure(4 + (count++ % 5 * 0.1f)));
        await agent.PlayAsync(s_minute, s_minute, () => agent.Measure(6));
        var begin = agent.Time.Elapsed;
        for (var round = 0; round < 20; round++)
        {
            await agent.PlayAsync(7 * s_minute, s_minute);
            await agent.StopAsync();
            await agent.StartAsync();
        }

        var (at, _, alarm) = Assert.Single(agent.Raised);
        Assert.Equal((20 * s_minute, "a: unusual for 20 min: celsius mean is 6, usually 4 to 4.4"), (at - begin, alarm.Text.Split(';')[0]));
        Assert.InRange(Assert.Single(agent.Ended).At - begin, 120 * s_minute, 123 * s_minute);
    }

    [Fact]
    public async Task An_old_window_alone_raises_no_alarm_while_the_agent_cannot_listen()
    {
        var agent = Of(silentAfter: "3h", s_warm, static () => new Thermostat());
        await agent.PlayAsync(2 * s_minute, s_minute, () => agent.Measure(20));
        agent.IsListening = false;
        await agent.PlayAsync(60 * s_minute, s_minute);
        Assert.Empty(agent.Raised);

        agent.IsListening = true;
        await agent.PlayAsync(s_minute, s_minute, () => agent.Measure(20));
        Assert.Equal("a: warm for 62 min", agent.Alarm("a")?.Text);
    }

    [Theory]
    [InlineData("silent", 500)]
    [InlineData("class", 0)]
    [InlineData("unusual", 0)]
    public async Task The_alarm_and_the_range_that_a_released_agent_has_stored_go_on(string kind, int silentSeconds)
    {
        var agent = Of(silentAfter: "1h", s_warm, static () => new Thermostat());
        await agent.StartWithAsync(
            $$"""
            {"name":"a","dataset":"rooms","isPosted":true,"isAnnounced":false,"watchedSeconds":200000,"silentSeconds":{{silentSeconds}},
             "silence":{"day":2,"longestSeconds":[60,60,61]},
             "usual":{"modes":[{"lows":[3,50],"highs":[5,70],"windows":2000,"isKept":false}],
                      "days":[0.5,0.5],"begun":0,"day":2,"highest":1},
             "alarm":{"text":"a: as before","severity":"major","time":"2026-03-01T23:00:00+00:00","kind":"{{kind}}","because":[]},
             "alarmClass":"warm","isJudged":false,"since":"2026-03-01T23:00:00+00:00"}
            """
        );

        await agent.PlayAsync(30 * s_minute, s_minute);
        Assert.Equal("a: as before", agent.Alarm("a")?.Text);

        await agent.PlayAsync(20 * s_minute, s_minute, () => agent.Measure(4));
        Assert.Null(agent.Alarm("a"));
        Assert.Equal([(3, 5), (50, 70)], agent.Monitor.Overview.UsualOf("a").Select(static range => (range.Low, range.High)));
    }
}
