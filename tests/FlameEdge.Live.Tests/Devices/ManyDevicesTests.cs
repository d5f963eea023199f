using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>Thousands of devices in one dataset are all watched, and a message costs no more than among few.</summary>
[Trait("group", "all")]
public sealed class ManyDevicesTests
{
    private const int Devices = 2000;
    private const string Pumps = "'filter':'pump/+','deviceLevel':1,'fields':['bar'],'window':{'samples':2},'features':['mean']";
    private const string Reading = """{"celsius":4,"damp":60}""";

    [Fact]
    public async Task The_last_of_two_thousand_devices_raises_its_alarm_after_a_restart()
    {
        var agent = PlayedRoom.Of(silentAfter: "20s");
        Send(agent, Devices, isRetained: true);
        await agent.TurnAsync();
        await agent.StopAsync();
        await agent.StartAsync();

        await agent.PlayAsync(TimeSpan.FromSeconds(40), TimeSpan.FromSeconds(10), () => Send(agent, Devices - 1));

        Assert.Equal(Devices + 1, agent.Board.Retained.Keys.Count(static topic => topic.Kind == LiveKind.State));
        Assert.Equal(("r1999", "silent"), (Assert.Single(agent.Raised).Level, agent.Raised[0].Alarm.Kind));
    }

    [Fact]
    public void Between_two_turns_only_the_device_that_has_sent_is_looked_at()
    {
        var time = new TestClock();
        var monitor = Watching(time);
        time.Advance(TimeSpan.FromMinutes(2));
        monitor.Take("r7", [5, 60]);

        Assert.Equal("r7", Assert.Single(monitor.Turns.TakeFresh().Posts).Level);
        Assert.Empty(monitor.Turns.TakeFresh().Posts);
        Assert.Equal(Devices, monitor.Turns.TakeDue().Posts.Count(static post => post.Kind == LiveKind.State));
    }

    [Fact]
    public void All_devices_take_a_turn_each_second_and_after_a_command_but_not_after_a_window()
    {
        var time = new TestClock();
        var monitor = Watching(time);
        time.Advance(TimeSpan.FromMilliseconds(300));
        monitor.Take("r7", [5, 60]);
        Assert.Equal(TimeSpan.FromMilliseconds(700), monitor.Turns.UntilTurn);

        monitor.Requests.Command("r7", "forget");
        Assert.Equal(TimeSpan.Zero, monitor.Turns.UntilTurn);
        Assert.All(monitor.Turns.TakeFresh().Posts, static post => Assert.Null(post.Payload));

        monitor.Turns.TakeDue();
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(TimeSpan.Zero, monitor.Turns.UntilTurn);
    }

    [Fact]
    public void A_device_without_a_place_gets_a_free_one_within_a_few_messages()
    {
        var played = new PlayedIntake($"{Pumps},'maxDevices':{Devices}");
        Enumerable.Range(0, Devices).ToList().ForEach(device => played.Send($"pump/{device}", "{'bar':2}"));
        played.Known.Remove("1999");

        Enumerable.Range(0, 10).ToList().ForEach(_ => played.Send("pump/extra", "{'bar':2}"));

        // Each message checks 256 places.
        Assert.Equal(("too many devices 7", true, null), (played.Dropped, played.Knows("extra"), played.Intake.Health.Overflow));
    }

    [Fact]
    public async Task Open_windows_outlast_a_change_of_the_limit_as_far_as_there_are_places()
    {
        var played = new PlayedIntake($"{Pumps},'maxDevices':3", isWatched: false);
        Array.ForEach(["a", "b", "c"], device => played.Send($"pump/{device}", "{'bar':2}"));

        await played.RestartAsync(keys: $"{Pumps},'maxDevices':2");
        Array.ForEach(["a", "b", "c"], device => played.Send($"pump/{device}", "{'bar':2}"));

        Assert.Equal((2, "too many devices 1"), (played.Intake.Windows, played.Dropped));
        Assert.Contains("'maxDevices'", played.Intake.Health.Overflow, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("-1")]
    [InlineData("10001")]
    [InlineData("2.5")]
    public void A_wrong_limit_is_refused_with_its_key(string value) =>
        Assert.Equal("telemetry[0].maxDevices", Assert.Single(PlayedIntake.Read($"{Pumps},'maxDevices':{value}").Refused).Key);

    [Fact]
    public void The_default_is_lower_on_an_agent_with_little_memory()
    {
        var wide = new TelemetrySettings
        {
            Fields = ["x", "y", "z"],
            TimeField = "t",
            Window = new() { Samples = 65_536 },
        };

        Assert.Equal((4096, 4096), (DeviceLimit.Within(null, wide), DeviceLimit.Within(4L << 30, PlayedRoom.Dataset)));
        Assert.InRange(DeviceLimit.Within(256 << 20, PlayedRoom.Dataset), 512, 2048);
        Assert.Equal(256, DeviceLimit.Within(256 << 20, wide));
    }

    [Fact]
    public async Task Each_of_many_devices_has_as_much_history_as_one_of_256()
    {
        var token = TestContext.Current.CancellationToken;
        var start = new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
        var history = new LiveHistory(new MemoryStateStore(), "rooms", ["celsius mean"]);
        foreach (var day in (int[])[0, 6])
        {
            var row = new HistoryRow(start.AddDays(day), [day], false);
            await history.AddAsync([.. Enumerable.Range(0, 2100).Select(device => ($"r{device}", row))], token);
        }

        Assert.Equal(2, (await history.ReadAsync("r2099", start, start.AddDays(6), token)).Count);
    }

    private static void Send(PlayedAgent agent, int devices, bool isRetained = false)
    {
        for (var device = 0; device < devices; device++)
        {
            agent.Send($"rooms/r{device}", Reading, isRetained);
        }
    }

    private static DatasetMonitor Watching(TestClock time)
    {
        var monitor = new DatasetMonitor(MonitorRules.Of(new() { Dataset = "rooms", SilentAfter = "1h" }, PlayedRoom.Dataset), time);
        for (var device = 0; device < Devices; device++)
        {
            monitor.NoteMessage($"r{device}", FieldSigns.All);
            monitor.Take($"r{device}", [4, 60]);
        }

        monitor.Turns.TakeDue();
        return monitor;
    }
}
