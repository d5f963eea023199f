using FlameEdge.Live;
using FlameEdge.Live.Running;
using FlameEdge.Tests.Live.Alarms;
using FlameEdge.Tests.Live.Journal;
using static FlameEdge.Tests.Live.Incidents.PlayedMill;

namespace FlameEdge.Tests.Live.Incidents;

/// <summary>What people do with an incident, and which messages follow.</summary>
public sealed class IncidentTests
{
    [Theory]
    [InlineData("bearing", "taken", 1)]
    [InlineData("belt", "new", 2)]
    public async Task Naming_the_fault_keeps_the_start_and_wakes_nobody_but_another_class_does(string found, string state, int messages)
    {
        var mill = await WornAsync();
        await using var bench = await mill.Agent.NotifyAsync();
        await mill.WorkAsync(16);
        var (before, start) = (mill.Incident, mill.Agent.Alarm("a")!.Time);

        Assert.Null(mill.Agent.Monitor.Requests.Answer("a", "bearing"));
        await mill.WorkAsync(4);
        Assert.Equal(before with { Headline = "bearing", Fault = "bearing", State = "taken" }, mill.Incident);
        mill.Agent.Monitor.Model.Use(new BearingModel { Fault = found });
        await mill.WorkAsync(16);

        var alarm = mill.Agent.Alarm("a")!;
        Assert.Equal(("class", "major", before.Id, state), (alarm.Kind, alarm.Severity, alarm.IncidentId, mill.Incident.State));
        Assert.Equal(messages == 1, alarm.Time == start);
        Assert.DoesNotContain("counts as usual", mill.State.Text, StringComparison.Ordinal);
        Assert.Equal(messages, (await bench.StoredAsync()).Count);
    }

    [Fact]
    public async Task An_answer_labels_no_window_of_a_rest()
    {
        var mill = await WornAsync();
        await mill.WorkAsync(32);
        await mill.IdleAsync(120);
        var resumed = mill.Agent.Time.GetUtcNow();
        await mill.WorkAsync(32);
        var stopped = mill.Agent.Time.GetUtcNow();
        await mill.IdleAsync(120);
        await mill.Agent.RestartAsync();

        Assert.Null(mill.Agent.Monitor.Requests.Answer("a", "bearing"));
        await mill.IdleAsync(4);

        Assert.InRange(mill.State.Answer!.From!.Value, resumed.AddSeconds(1), stopped);
        Assert.Equal(stopped, mill.State.Answer.To);
        Assert.Equal(("bearing", "resting"), (mill.Incident.Headline, mill.Incident.State));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("", false)]
    [InlineData($"{VibrationLimit},{NoChecks}", true)]
    [InlineData($"{VibrationLimit},{NoChecks}", false)]
    public async Task Repaired_closes_the_incident_and_a_fault_that_is_still_there_opens_a_new_one(string monitor, bool isStillWorn)
    {
        var mill = await WornAsync(monitor);
        await using var bench = await mill.Agent.NotifyAsync();
        await mill.WorkAsync(32);
        await mill.IdleAsync(60);
        var first = mill.Incident;

        await mill.Agent.CommandAsync("repaired new bearing");
        Assert.Equal(("closed", "repaired", "new bearing"), (mill.Incident.State, mill.State.Ended?.Reason, mill.State.Note?.Text));
        Assert.Equal("there is no open incident", mill.Agent.Monitor.Requests.Command("a", "repaired"));
        mill.IsWorn = isStillWorn;
        await mill.WorkAsync(32);

        Assert.Equal(isStillWorn ? ("new", false) : ("closed", true), (mill.Incident.State, mill.Incident.Id == first.Id));
        var messages = (await bench.StoredAsync()).Select(static message => message.Reason ?? message.State);
        Assert.Equal(isStillWorn ? ["began", "repaired", "began"] : ["began", "repaired"], messages);
        Assert.Contains("a repaired: new bearing", await mill.Agent.JournalAsync());
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(70, false)]
    public async Task A_cause_that_returns_soon_continues_its_incident_and_notifies_again_at_once(double minutes, bool isSame)
    {
        var mill = new PlayedMill($"{VibrationLimit},{NoChecks}") { Step = PlayedPlant.Minute, IsWorn = true };
        await using var bench = await mill.Agent.NotifyAsync();
        await mill.WorkAsync(1);
        await mill.Agent.CommandAsync("acknowledge");
        var first = mill.Incident;
        mill.IsWorn = false;
        await mill.WorkAsync(minutes);
        mill.IsWorn = true;
        await mill.WorkAsync(1);

        Assert.Equal((isSame, isSame, "new"), (mill.Incident.Id == first.Id, mill.Incident.Since == first.Since, mill.Incident.State));
        Assert.Equal(["began", "ended", "began"], (await bench.StoredAsync()).Select(static message => message.State));
    }

    [Fact]
    public async Task A_limit_that_flickers_sends_no_further_all_clear_within_ten_minutes()
    {
        var mill = new PlayedMill($"{VibrationLimit},{NoChecks}") { Step = PlayedPlant.Minute / 2 };
        await using var bench = await mill.Agent.NotifyAsync();
        for (var turn = 0; turn < 8; turn++)
        {
            mill.IsWorn = !mill.IsWorn;
            await mill.WorkAsync(mill.IsWorn ? 0.5 : 1.5);
        }

        Assert.Equal(["began", "ended", "began"], (await bench.StoredAsync()).Select(static message => message.State));
    }

    [Fact]
    public async Task An_alarm_that_was_stored_without_an_incident_opens_one_and_is_not_sent_again()
    {
        var mill = await WornAsync();
        await using var bench = await mill.Agent.NotifyAsync();
        await mill.WorkAsync(16);
        await mill.Agent.StopAsync();
        var store = new MonitorStore(mill.Agent.State);
        var memory = Assert.Single(await store.LoadAsync(TestContext.Current.CancellationToken));
        var older = memory with { Incident = null, BehaviourMode = null, Alarm = memory.Alarm! with { IncidentId = null } };
        await store.SaveAsync("plant", [("a", older)], TestContext.Current.CancellationToken);

        await mill.Agent.StartAsync();
        await mill.IdleAsync(120);

        Assert.Equal((older.Alarm.Time, "resting"), (mill.Incident.Since, mill.Incident.State));
        Assert.Equal(["began"], (await bench.StoredAsync()).Select(static message => message.State));
    }

    [Fact]
    public async Task A_relation_names_the_value_that_has_left_its_own_range()
    {
        var mill = await WornAsync("'alarm':{'checks':['relation']}");
        mill.Step = 20 * PlayedPlant.Minute;
        await mill.WorkAsync(12 * 60);

        Assert.Equal("vib mean", Assert.Single(mill.Agent.Raised).Alarm.Because[0].Value);
        Assert.Equal(new Dictionary<string, int> { ["new"] = 1 }, mill.Agent.Monitor.Overview.CountIncidents());
    }

    [Fact]
    public async Task The_end_of_a_silence_has_its_real_length()
    {
        var agent = PlayedPlant.Of(PlayedPlant.Measuring("'x'"), "'silentAfter':'1m'");
        await using var bench = await agent.NotifyAsync();
        await agent.SayAsync($"'x':1");
        await agent.PlayAsync(4 * PlayedPlant.Minute, TimeSpan.FromSeconds(5));
        await agent.PlayAsync(2 * PlayedPlant.Minute, TimeSpan.FromSeconds(5), () => agent.Say($"'x':1"));

        Assert.Equal(["began a: silent for 65 s", "ended a: the alarm has ended. It was: silent for 4 min"], await bench.LinesAsync());
        Assert.Equal("a ended: back to normal. It was: silent for 4 min", (await agent.JournalAsync())[^1]);
    }

    [Theory]
    [InlineData("high", false)]
    [InlineData("low", true)]
    public async Task A_change_that_a_new_mode_explains_raises_no_question(string mode, bool isAsked)
    {
        var agent = PlayedPlant.Of($"{PlayedPlant.Measuring("'bar'")},'states':['mode']");
        await agent.PlayAsync(60 * PlayedPlant.Minute, PlayedPlant.Minute, () => agent.Say($"'bar':3.9,'mode':'low'"));
        await agent.PlayAsync(5 * PlayedPlant.Minute, PlayedPlant.Minute, () => agent.Say($"'bar':6.2,'mode':'{mode}'"));

        Assert.Equal(isAsked, agent.Shown("a")!.Question is not null);
    }

    [Theory]
    [InlineData("silent", "a: silent for 11 min", "silent")]
    [InlineData("silent", "a: sends no values for 3 h: no oil", "sends no values: no oil")]
    [InlineData("unusual", "a: unusual for 31 s: x is 2; counts as usual after 24 h unless you answer 'unusual'", "unusual: x is 2")]
    [InlineData("class", "a: leak for 120 s", "leak for 120 s")]
    [InlineData("state", "a: step is wait for 5 s", "step is wait for 5 s")]
    public void A_stored_text_is_split_without_loss(string kind, string text, string timeless)
    {
        var parts = new LiveAlarm(text, "major", default, kind, []).TextOf("a");

        Assert.Equal((text, timeless), ($"a: {parts}", parts.Timeless));
    }

    private static async Task<PlayedMill> WornAsync(string monitor = "'alarm':{'acceptAfter':'24h'}")
    {
        var mill = new PlayedMill(monitor) { Step = 20 * PlayedPlant.Minute };
        await mill.LearnAsync(120, 60);
        mill.Step = 4 * PlayedPlant.Minute;
        mill.IsWorn = true;
        return mill;
    }
}
