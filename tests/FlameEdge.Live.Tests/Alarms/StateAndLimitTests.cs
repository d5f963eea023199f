using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Alarms that need no learning.</summary>
public sealed class StateAndLimitTests
{
    private const string When = "'alarm':{'when':{'leak':[true],'mode':['fault'],'code':{'not':[0]}}}";
    private const string States = "'states':['leak','mode','code']";

    [Theory]
    [InlineData("", "plant/a", "{\"leak\":true}", "{\"leak\":false}", "leak is true")]
    [InlineData("", "plant/a", "{\"leak\":{\"value\":1}}", "{\"leak\":\"OFF\"}", "leak is 1")]
    [InlineData("", "plant/a", "[{\"name\":\"mode\",\"value\":\"FAULT\"}]", "{\"mode\":\"Stopped\"}", "mode is FAULT")]
    [InlineData("'format':'influx',", "plant/a", "m code=17i", "m code=0i", "code is 17")]
    [InlineData("'format':'influx',", "plant/a", "m mode=\"Fault\"", "m mode=\"run\"", "mode is Fault")]
    [InlineData("'format':'csv','columns':['leak','mode','code'],", "plant/a", "no,run,E4", "no,run,0", "code is E4")]
    [InlineData("'topics':{'leak':'plant/+/leak'},", "plant/a/leak", "ON", "OFF", "leak is ON")]
    public async Task One_message_of_any_format_begins_the_alarm_and_one_ends_it(
        string keys,
        string topic,
        string bad,
        string good,
        string text
    )
    {
        var agent = Of(keys + States, When);

        await agent.PlayAsync(Minute, Minute, () => agent.Send(topic, bad));
        Assert.Equal(($"a: {text}", "state", "major"), (agent.Alarm("a")?.Text, agent.Alarm("a")?.Kind, agent.Alarm("a")?.Severity));

        await agent.PlayAsync(Minute, Minute, () => agent.Send(topic, good));
        Assert.True(agent.Shown("a") is { Alarm: false, Ended: null, LearningUntil: null, States.Count: > 0 });
        Assert.Empty(agent.Log);
    }

    [Fact]
    public async Task A_fault_between_two_turns_is_reported()
    {
        var agent = Of(States, When);
        await using var webhook = await agent.NotifyAsync();

        agent.Say($"'leak':true");
        await agent.SayAsync($"'leak':false");
        await agent.TurnAsync();

        Assert.Equal(
            ["began a: leak is true (already over)", "ended a: the alarm has ended. It was: leak is true (already over)"],
            await webhook.LinesAsync()
        );
    }

    [Fact]
    public async Task An_unknown_state_ends_nothing_also_after_a_kill()
    {
        var agent = Of(States, When);
        await agent.SayAsync($"'leak':true,'mode':'run','code':0");
        await agent.SayAsync($"'leak':'unavailable'");
        await agent.StartAsync();
        await agent.SayAsync($"'leak':null,'mode':'fault'");

        Assert.Equal("a: mode is fault, leak is true", agent.Alarm("a")?.Text);
        Assert.Equal(["leak"], agent.Shown("a")?.Unchecked);
        Assert.Empty(agent.Ended);
    }

    [Fact]
    public async Task A_commanded_limit_holds_on_the_first_day_and_after_a_kill_and_its_removal_is_no_all_clear()
    {
        var agent = Of(Measuring("'oil temp'"));
        await using var webhook = await agent.NotifyAsync();
        await agent.SayAsync($"'oil temp':70");
        Assert.Null(agent.Monitor.Requests.Command("a", "limit oil temp above 80"));
        await agent.SayAsync($"'oil temp':80");
        await agent.StartAsync();
        Assert.Equal(["oil temp above 80"], agent.Shown("a")?.Limits);

        await agent.SayAsync($"'oil temp':80.01");
        Assert.Null(agent.Monitor.Requests.Command("all", "limit oil temp off"));
        await agent.SayAsync($"'oil temp':90");

        const string Text = "oil temp is 80.01, above the limit of 80";
        Assert.Equal([$"began a: {Text}", $"ended a: its limit was removed. It was: {Text}"], await webhook.LinesAsync());
    }

    [Theory]
    [InlineData("limit oel above 80", "did you mean 'oil'?")]
    [InlineData("limit oil above NaN", "limit FIELD above 80")]
    [InlineData("limit off", "limit FIELD above 80")]
    [InlineData("limit oil below 90", "every reading would raise an alarm")]
    public async Task A_wrong_command_is_refused_and_the_limit_stays(string command, string why)
    {
        var agent = Of(Measuring("'oil'"), "'limits':[{'field':'oil','above':80}]");
        await agent.SayAsync($"'oil':70");

        Assert.Contains(why, agent.Monitor.Requests.Command("a", command), StringComparison.Ordinal);
        await agent.SayAsync($"'oil':81");
        Assert.Equal(["limit"], agent.Kinds());
    }

    [Theory]
    [InlineData("'alarm':{'when':['leak']}", "alarm.when")]
    [InlineData("'alarm':{'when':{'leak':true}}", "alarm.when.leak")]
    [InlineData("'alarm':{'when':{'leak':[]}}", "alarm.when.leak")]
    [InlineData("'alarm':{'when':{'leak':{'has':[1]}}}", "alarm.when.leak")]
    [InlineData("'alarm':{'when':{'oil':[1]}}", "alarm.when.oil")]
    [InlineData("'limits':{'field':'oil'}", "limits")]
    [InlineData("'limits':[null]", "limits[0]")]
    [InlineData("'limits':[{'field':'oil'}]", "limits[0]")]
    [InlineData("'limits':[{'field':'oil','over':1}]", "limits[0].over")]
    [InlineData("'limits':[{'field':'oil','above':1,'below':2}]", "limits[0]")]
    [InlineData("'limits':[{'field':'oil','above':'hot'}]", "limits[0].above")]
    [InlineData("'limits':[{'field':'leak','above':1}]", "limits[0].field")]
    [InlineData("'limits':[{'field':'oil','above':9},{'field':'oil','below':1}]", "limits[1]")]
    [InlineData("'firstSilentAfter':5", "firstSilentAfter")]
    public void A_wrong_rule_is_refused_by_its_key(string keys, string key)
    {
        var reading = Monitors(keys).Fitting(Datasets($"{Measuring("'oil'")},{States}").Sources);

        Assert.Equal($"monitors[0].{key}", Assert.Single(reading.Refused).Key);
        Assert.Empty(reading.Monitors);
    }

    [Theory]
    [InlineData("'leak'")]
    [InlineData("['']")]
    [InlineData("[null]")]
    [InlineData("['leak','leak']")]
    [InlineData("['oil']")]
    public void Wrong_states_are_refused_by_their_key(string states) =>
        Assert.Equal("telemetry[0].states", Assert.Single(Datasets($"{Measuring("'oil'")},'states':{states}").Refused).Key);
}
