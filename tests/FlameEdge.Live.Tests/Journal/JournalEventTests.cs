using CsCheck;
using FlameEdge.Testing;
using FlameEdge.Tests.Live.Alarms;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Journal;

/// <summary>What a monitor writes to the journal, and how people acknowledge its alarms.</summary>
public sealed class JournalEventTests
{
    private readonly PlayedAgent _agent = NewAgent();

    [Fact]
    public async Task The_journal_has_each_step_once_although_the_agent_is_killed_after_each()
    {
        Func<Task>[] steps =
        [
            () => _agent.SayAsync($"'oil':70"),
            () => _agent.CommandAsync("limit oil above 80"),
            () => _agent.SayAsync($"'oil':85"),
            () => _agent.CommandAsync("acknowledge I am  on it"),
            () => _agent.CommandAsync("note the cooler says \"E4\""),
            () => _agent.CommandAsync("pause 2m"),
            () => _agent.SayAsync($"'leak':true"),
            () => _agent.SayAsync($"'leak':false"),
            () => _agent.PlayAsync(3 * Minute, Minute),
            () => _agent.PlayAsync(3 * Minute, Minute, () => _agent.Say($"'oil':70")),
            () => _agent.PlayAsync(Minute, Minute, () =>
                {
                    _agent.Say($"'oil':70");
                    Assert.Null(_agent.Monitor.Requests.Answer("a", "usual"));
                }),
            () => _agent.CommandAsync("test"),
            () => _agent.SayAsync($"'leak':true"),
            () => _agent.CommandAsync("forget"),
        ];
        foreach (var step in steps)
        {
            await step();
            await _agent.StartAsync();
        }

        Assert.Equal(
            [
                "a limit: oil above 80",
                "a alarm: oil is 85, above the limit of 80",
                "a acknowledged: I am  on it",
                "a note: the cooler says \"E4\"",
                "a paused: for 2 min",
                "a ended: it is paused. It was: oil is 85, above the limit of 80",
                "a muted: leak is true",
                "a resumed: the pause is over",
                "a alarm: oil is 85, above the limit of 80",
                "a ended: back to normal. It was: oil is 85, above the limit of 80",
                "a answered: usual",
                "a test: test alarm",
                "a alarm: leak is true",
                "a ended: it is not watched any more. It was: leak is true",
                "a removed: a person has removed the device",
            ],
            await _agent.JournalAsync()
        );
    }

    [Fact]
    [Trait("group", "all")]
    public Task In_any_history_the_open_alarms_of_the_journal_are_those_at_the_broker() =>
        Gen.Int[0, 9]
            .Array[40]
            .Seeded()
            .SampleAsync(
                static async steps =>
                {
                    var agent = NewAgent();
                    string[] commands = ["acknowledge x", "pause 5m", "resume", "limit oil above 80", "forget"];
                    foreach (var step in steps)
                    {
                        await (
                            step switch
                            {
                                < 5 => agent.PlayAsync(Minute, Minute, () => agent.Monitor.Requests.Command("a", commands[step])),
                                5 => agent.SayAsync($"'oil':90,'leak':true"),
                                6 => agent.SayAsync($"'oil':70,'leak':false"),
                                7 => agent.PlayAsync(12 * Minute, 4 * Minute),
                                8 => agent.RestartAsync(),
                                _ => agent.StartAsync(),
                            }
                        );
                    }

                    var open = new HashSet<string?>(StringComparer.Ordinal);
                    Assert.All(
                        (await agent.Journal.PagesAsync())
                            .Entries()
                            .Where(static entry => entry is { Device: "a", Event: "alarm" or "ended" }),
                        entry => Assert.True(entry.Event == "alarm" ? open.Add(entry.Kind) : open.Remove(entry.Kind))
                    );
                    Assert.Equal(agent.Kinds().Order(StringComparer.Ordinal), open.Order(StringComparer.Ordinal));
                },
                iter: 40,
                threads: 1
            );

    [Theory]
    [InlineData("'trip':true")]
    [InlineData("'oil':200")]
    public async Task An_acknowledged_alarm_stays_on_through_a_kill_until_a_further_fault_needs_a_person(string further)
    {
        await _agent.SayAsync($"'oil':70,'leak':true");
        var raised = _agent.Alarm("a");
        await _agent.CommandAsync("\"acknowledge Anna goes\"");
        await _agent.StartAsync();

        Assert.Equal((raised?.Text, raised?.Time), (_agent.Alarm("a")?.Text, _agent.Alarm("a")?.Acknowledged));
        Assert.True(_agent.Shown("a") is { Alarm: true, Acknowledged: not null, Note.Text: "Anna goes" });

        await _agent.SayAsync($"{further}");
        Assert.True(_agent.Alarm("a") is { Acknowledged: null });
    }

    [Fact]
    public async Task The_alarm_of_all_is_acknowledged_until_a_further_device_joins()
    {
        await _agent.PlayAsync(Minute, Minute, () => Array.ForEach(["a", "b", "c"], name => _agent.Say($"'oil':70", name)));
        await _agent.PlayAsync(12 * Minute, Minute, () => _agent.Say($"'oil':70", "d"));
        await _agent.CommandAsync("acknowledge the switch is off", "all");
        await _agent.StartAsync();

        Assert.NotNull(_agent.Alarm("all")?.Acknowledged);
        Assert.Equal("the switch is off", _agent.Shown("all")?.Note?.Text);
        Assert.Equal(3, (await _agent.JournalAsync()).Count(static line => line.Contains(" alarm: silent", StringComparison.Ordinal)));

        await _agent.PlayAsync(12 * Minute, Minute);
        Assert.True(_agent.Alarm("all") is { Acknowledged: null });
    }

    [Fact]
    public async Task The_alarm_of_an_empty_dataset_keeps_its_acknowledgement_and_has_one_entry()
    {
        await _agent.PlayAsync(15 * Minute, Minute);
        await _agent.CommandAsync("acknowledge", "all");
        await _agent.StartAsync();
        Assert.NotNull(_agent.Alarm("all")?.Acknowledged);

        await _agent.SayAsync($"'oil':70");

        Assert.Equal(
            ["all alarm", "all acknowledged", "all ended"],
            (await _agent.JournalAsync()).Select(static line => line.Split(':')[0])
        );
    }

    [Fact]
    public async Task A_note_is_kept_whole_or_refused()
    {
        var longest = new string('冷', 500);
        await _agent.SayAsync($"'oil':70");

        Assert.Equal("there is no alarm to acknowledge", _agent.Monitor.Requests.Command("a", "acknowledge"));
        Assert.Contains("at most 500 characters", _agent.Monitor.Requests.Command("a", $"note {longest}x"), StringComparison.Ordinal);
        await _agent.CommandAsync($"acknowledge {longest}");

        Assert.Equal([$"a note: {longest}"], await _agent.JournalAsync());
    }

    [Fact]
    public async Task A_changed_pause_shows_at_once_and_one_that_ends_during_a_stop_has_its_time()
    {
        await _agent.SayAsync($"'oil':70");
        await _agent.CommandAsync("pause 8h");
        var end = _agent.Time.GetUtcNow() + Hour;
        await _agent.CommandAsync("pause 1h");
        Assert.Equal(end, _agent.Shown("a")?.Paused);

        _agent.Time.Advance(Day);
        await _agent.StartAsync();
        await _agent.StartAsync();

        Assert.Equal(end, Assert.Single((await _agent.Journal.PagesAsync()).Entries(), static entry => entry.Event == "resumed").Time);
    }

    private static PlayedAgent NewAgent() =>
        Of(
            $"{Measuring("'oil'")},'states':['leak','trip']",
            "'silentAfter':'10m','limits':[{'field':'oil','above':150}],'alarm':{'when':{'leak':[true],'trip':[true]}}"
        );
}
