using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live.History;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live;

/// <summary>Readings that have waited at the broker, and their acknowledgements.</summary>
public sealed class BacklogTests
{
    private const string Cellar = "cellar";
    private const string Leak = """{"leak":true}""";
    private const string Dry = """{"leak":false}""";

    private static CancellationToken Never => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Leak, Dry, "leak is true (already over)")]
    [InlineData("""{"oil":90}""", """{"oil":60}""", "oil is 90, above the limit of 80 (already over)")]
    public async Task A_fault_that_a_later_reading_has_ended_raises_its_alarm_and_says_so(string fault, string normal, string text)
    {
        var agent = Agent();
        Send(agent, 1, fault);
        Send(agent, 2, normal);

        await agent.TurnAsync();
        Assert.Equal($"{Cellar}: {text}", agent.Alarm(Cellar)?.Text);
        await agent.TurnAsync();
        Assert.Null(agent.Alarm(Cellar));
    }

    [Fact]
    public async Task Each_of_several_leaks_between_two_turns_reaches_the_journal()
    {
        var agent = Agent();
        for (var number = 0UL; number < 6; number++)
        {
            Send(agent, number, number % 2 == 0 ? Leak : Dry);
        }

        await agent.TurnAsync();
        await agent.TurnAsync();

        Assert.Equal(["alarm", "ended", "alarm", "ended", "alarm", "ended"], await EventsAsync(agent));
    }

    [Fact]
    public async Task Several_faults_of_one_limit_make_one_alarm_with_the_worst()
    {
        var agent = Agent();
        foreach (var (number, oil) in ((int[])[90, 60, 120, 60, 85, 60]).Index())
        {
            Send(agent, (ulong)number, $$"""{"oil":{{oil}}}""");
        }

        await agent.TurnAsync();

        Assert.Equal($"{Cellar}: oil is 120, above the limit of 80 (already over)", agent.Alarm(Cellar)?.Text);
    }

    [Fact]
    public async Task Only_a_reading_with_a_fault_waits_for_the_disk()
    {
        var agent = Agent();
        var ordinary = Send(agent, 1, Dry);
        var fault = Send(agent, 2, Leak);
        Assert.Equal((true, false), (ordinary.IsDue, fault.IsDue));

        await agent.TurnAsync();

        Assert.Equal((true, true), (fault.IsDue, Send(agent, 3, Leak).IsDue));
    }

    [Fact]
    public async Task A_full_disk_does_not_hold_up_the_readings()
    {
        var disk = new FullDiskStore();
        var agent = Agent(state: disk);
        await agent.TurnAsync();
        disk.RefusesCommits = true;
        var fault = Send(agent, 1, Leak);

        await agent.TurnAsync();

        Assert.True(fault.IsDue);
        Assert.NotNull(agent.Alarm(Cellar));
    }

    [Fact]
    public async Task Packets_that_come_again_after_a_kill_raise_no_second_alarm_but_a_new_leak_does()
    {
        var agent = Agent();
        Send(agent, 1, Leak);
        Send(agent, 2, Dry);
        await agent.TurnAsync();
        await agent.StartAsync();

        Send(agent, 1, Leak, isAgain: true);
        Send(agent, 2, Dry, isAgain: true);
        await agent.TurnAsync();
        Assert.Equal(["alarm", "ended"], await EventsAsync(agent));
        Send(agent, 3, Leak, isAgain: true);
        await agent.TurnAsync();

        Assert.Equal(["alarm", "ended", "alarm"], await EventsAsync(agent));
    }

    [Theory]
    [InlineData("t", 30)]
    [InlineData(null, 0)]
    public async Task Numbers_are_stored_at_their_own_time_and_not_at_all_without_one(string? timeField, int stored)
    {
        var agent = Agent(timeField);
        var start = agent.Time.GetUtcNow();
        agent.Time.Advance(TimeSpan.FromMinutes(31));
        for (var minute = 0; minute < 30; minute++)
        {
            Send(agent, (ulong)minute, $$"""{"oil":{{40 + minute}},"t":{{start.AddMinutes(minute).ToUnixTimeSeconds()}}}""");
        }

        await agent.PlayAsync(TimeSpan.FromMinutes(2), TimeSpan.FromMinutes(1));

        var history = new LiveHistory(agent.State, "rooms", agent.Monitor.Terms.Values);
        var rows = await history.ReadAsync(Cellar, start, agent.Time.GetUtcNow(), Never);
        Assert.Equal(
            Enumerable.Range(0, stored).Select(minute => (start.AddMinutes(minute), 40f + minute)),
            rows.Select(static row => (row.Time, row.Values[0]))
        );
    }

    private static PlayedAgent Agent(string? timeField = null, FullDiskStore? state = null) =>
        new(
            new TelemetrySettings
            {
                Name = "rooms",
                Filter = "rooms/+",
                DeviceLevel = 1,
                Fields = ["oil"],
                States = ["leak"],
                Features = ["mean"],
                TimeField = timeField,
                Window = new() { Samples = 1 },
            },
            new MonitorSettings
            {
                Dataset = "rooms",
                Limits = [new() { Field = "oil", Above = 80 }],
                Alarm = new() { When = new() { ["leak"] = JsonElement.Parse("[true]") } },
            },
            state: state
        );

    // Returns the receipt after the feed has released it.
    private static Receipt Send(PlayedAgent agent, ulong mark, string json, bool isAgain = false)
    {
        var receipt = new Receipt(mark, static () => { }) { IsRedelivered = isAgain };
        agent.Send(new TopicMessage($"rooms/{Cellar}", Encoding.UTF8.GetBytes(json)) { IsBacklog = true, Receipt = receipt });
        receipt.Release();
        return receipt;
    }

    private static async Task<IEnumerable<string>> EventsAsync(PlayedAgent agent) =>
        (await agent.Journal.ReadFromAsync(0, Never)).Entries.Select(static entry => entry.Event);
}
