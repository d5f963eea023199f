using System.Text;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Tests.Live.Alarms;
using FlameEdge.Tests.Live.Journal;

namespace FlameEdge.Tests.Live.Incidents;

/// <summary>After a pause or new settings, a fact counts only when the device has sent it again.</summary>
public sealed class BreakTests
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData("silent", "pause 8h")]
    [InlineData("silent", "pause 10s")]
    [InlineData("limit", "pause 8h")]
    [InlineData("limit", "pause 10s")]
    public async Task An_alarm_that_has_ended_during_a_pause_does_not_return_with_its_end(string kind, string pause)
    {
        var agent = PlayedPlant.Of(PlayedPlant.Measuring("'x'"), "'silentAfter':'10s','limits':[{'field':'x','above':80}]");
        await agent.SayAsync($"'x':{(kind == "limit" ? 90 : 40)}");
        await agent.PlayAsync((kind == "limit" ? 2 : 15) * s_second, s_second);
        Assert.Equal([kind], agent.Kinds());

        await agent.CommandAsync(pause);
        await agent.PlayAsync(12 * s_second, s_second, () => agent.Say($"'x':40"));
        await agent.CommandAsync("resume");
        await agent.PlayAsync(5 * s_second, s_second, () => agent.Say($"'x':40"));

        Assert.Single(agent.Raised);
        Assert.Empty(agent.Kinds());
    }

    [Fact]
    public async Task The_pause_of_a_shared_alarm_ends_it_as_paused_and_spares_the_other_devices()
    {
        string[] devices = ["a", "b", "c", "d", "e", "f"];
        var agent = PlayedPlant.Of(PlayedPlant.Measuring("'x'"), "'silentAfter':'10s'");
        await agent.PlayAsync(s_second, s_second, () => Array.ForEach(devices, device => agent.Say($"'x':1", device)));
        Assert.NotNull(agent.Monitor.Requests.Command("all", "pause 8h covered"));
        await agent.PlayAsync(15 * s_second, s_second, () => Array.ForEach(devices[4..], device => agent.Say($"'x':1", device)));

        await agent.CommandAsync("pause 8h covered", "all");

        Assert.Equal(devices[..4], devices.Where(device => agent.Shown(device)!.Paused is not null));
        Assert.Equal("paused", agent.Shown("all")!.Ended?.Reason);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public async Task The_messages_of_a_search_reach_only_a_dataset_that_has_never_had_a_device(bool hasHadDevice, int windows)
    {
        var time = new TestClock();
        var state = new MemoryStateStore();
        var dataset = PlayedPlant.Datasets(PlayedPlant.Measuring("'x'")).Sources[0];
        var monitor = new DatasetMonitor(MonitorRules.Of(new() { Dataset = "plant" }, dataset), time);
        if (hasHadDevice)
        {
            monitor.NoteMessage("a", FieldSigns.All);
        }

        var added = await AddedClasses.LoadAsync(state, "plant", CancellationToken.None);
        await using var source = await TelemetrySource.OpenAsync(dataset, added, state, time, static _ => { }, CancellationToken.None);
        await source.ObserveAsync(monitor, CancellationToken.None);

        await source.BeginWithAsync([new TopicMessage("plant/a", Encoding.UTF8.GetBytes("""{"x":1}"""))], CancellationToken.None);

        Assert.Equal(windows, monitor.Windows);
    }

    [Fact]
    public async Task A_fault_that_turns_into_another_one_gives_no_all_clear_in_between()
    {
        var mill = new PlayedMill("'alarm':{'raiseAfter':'30s','clearAfter':'5s','checks':[]}", hasModel: true)
        {
            Step = s_second,
            IsWorn = true,
        };
        await mill.WorkAsync(1);

        mill.Agent.Monitor.Model.Use(new PlayedMill.BearingModel { Fault = "belt" });
        await mill.WorkAsync(1);

        Assert.Equal("belt", mill.Incident.Headline);
        Assert.Empty(mill.Agent.Ended);
    }

    [Fact]
    public async Task A_state_has_its_causes_its_limits_and_the_values_of_each_field_as_keys()
    {
        var agent = PlayedPlant.Of(
            PlayedPlant.Measuring("'temp','temp max'"),
            "'silentAfter':'10s','limits':[{'field':'temp','above':80}],'shown':{'temp':{'name':'Oil'}}"
        );
        await agent.SayAsync($"'temp':90,'temp max':95");
        var (heard, state) = (agent.Time.GetUtcNow(), agent.Shown("a")!);
        await agent.PlayAsync(100 * s_second, s_second);

        Assert.Equal(["temp mean"], Assert.Single(state.Shown!).Value.Values);
        Assert.Equal([new("temp", Above: 80)], state.Bounds);
        Assert.Equal(["temp"], Assert.Single(state.Causes!).Fields);
        Assert.Equal(
            [("Oil is 90, above the limit of 80", null), ("silent", heard)],
            agent.Shown("a")!.Causes!.Select(static cause => (cause.What, cause.Since))
        );
    }
}
