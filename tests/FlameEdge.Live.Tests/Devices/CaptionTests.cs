using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Notifying;
using FlameEdge.Tests.Live.Alarms;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>Names, units and places, the reports of gateways, and successors.</summary>
public sealed class CaptionTests
{
    private static readonly TimeSpan s_step = PlayedPlant.Minute / 6;
    private static readonly string s_oil = PlayedPlant.Measuring("'t1'");

    [Fact]
    public async Task An_alarm_has_the_names_and_units_of_the_settings_and_commands_come_first_also_after_a_restart()
    {
        var agent = PlayedPlant.Of(
            s_oil,
            "'limits':[{'field':'t1','above':80}],'shown':{'t1':{'name':'Oil','unit':'K'}},"
                + "'devices':{'a':{'name':'Press','place':'Hall 1'}}"
        );
        await agent.SayAsync($"'t1':70");

        Assert.Null(agent.Monitor.Requests.Command("a", "field Oil unit °C"));
        Assert.Null(agent.Monitor.Requests.Command("all", "place Hall 2"));
        Assert.NotNull(agent.Monitor.Requests.Command("a", "field t2 unit V"));
        await agent.RestartAsync();
        await agent.SayAsync($"'t1':91");

        Assert.Equal("Press: Oil is 91 °C, above the limit of 80 °C", agent.Alarm("a")?.Text);
        var field = agent.Shown("a")?.Shown?["t1"];
        Assert.Equal(("Hall 2", "Oil", "°C"), (agent.Shown("a")?.Place, field?.Name, field?.Unit));
    }

    [Fact]
    public async Task Unusual_behaviour_has_the_unit_of_a_column_head()
    {
        var agent = PlayedPlant.Of(PlayedPlant.Measuring("'Flow (l/min)'"));
        await agent.PlayAsync(2 * PlayedPlant.Day, 10 * PlayedPlant.Minute, () =>
            agent.Say($"'Flow (l/min)':{50 + (agent.Time.Elapsed.Minutes % 7)}")
        );

        await agent.PlayAsync(PlayedPlant.Hour, 10 * PlayedPlant.Minute, () => agent.Say($"'Flow (l/min)':90"));

        Assert.Contains("Flow mean is 90 l/min, usually ", agent.Alarm("a")?.Text, StringComparison.Ordinal);
        Assert.Equal("Flow (l/min) mean", agent.Alarm("a")?.Because[0].Value);
    }

    [Fact]
    public async Task A_rule_of_one_device_holds_for_no_other()
    {
        var agent = PlayedPlant.Of("'states':['in3']", "'devices':{'a':{'when':{'in3':['ON']}}}");

        await agent.PlayAsync(s_step, s_step, () => Array.ForEach(["a", "b"], device => agent.Say($"'in3':'ON'", device)));

        Assert.Equal(("a: in3 is ON", null), (agent.Alarm("a")?.Text, agent.Alarm("b")));
    }

    [Theory]
    [InlineData("[1]", "true", "[1]")]
    [InlineData("'[1]'", "'[1]'", "[1]")]
    [InlineData("['E7']", "'E7'", "[\"E7\"]")]
    public async Task A_state_that_is_a_list_of_one_value_keeps_its_text_and_fits_both_forms_of_a_rule(
        string sent,
        string rule,
        string shown
    )
    {
        var agent = PlayedPlant.Of("'states':['in3']", $"'alarm':{{'when':{{'in3':[{rule}]}}}}");

        await agent.PlayAsync(s_step, s_step, () => agent.Say($"'in3':{sent}"));

        Assert.Equal($"a: in3 is {shown}", agent.Alarm("a")?.Text);
    }

    [Fact]
    public async Task A_notification_names_the_place()
    {
        var agent = PlayedPlant.Of(s_oil, "'limits':[{'field':'t1','above':80}],'devices':{'a':{'place':'Hall 1'}}");
        await using var bench = await agent.NotifyAsync();

        await agent.PlayAsync(PlayedPlant.Minute, s_step, () => agent.Say($"'t1':91"));

        using var body = WebhookBody.Of(WebhookBody.Json, Assert.Single(await bench.StoredAsync()), agent.Time.GetUtcNow());
        var message = JsonNode.Parse(await body.ReadAsStringAsync(TestContext.Current.CancellationToken));
        Assert.Equal("Hall 1", (string?)message?["place"]);
        Assert.Contains("Place: Hall 1.", (string?)message?["message"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_successor_of_a_successor_has_the_history_and_the_rules_of_the_first_device()
    {
        var agent = PlayedPlant.Of($"{s_oil},'states':['in3']", "'silentAfter':'1m','devices':{'91':{'when':{'in3':['ON']}}}");
        await agent.PlayAsync(10 * PlayedPlant.Minute, s_step, () => agent.Say($"'t1':-18,'in3':'OFF'", "91"));
        foreach (var next in new[] { "204", "17" })
        {
            await agent.PlayAsync(3 * PlayedPlant.Minute, s_step, () => agent.Say($"'t1':-17,'in3':'OFF'", next));
            Assert.Null(agent.Monitor.Requests.Command("91", $"successor {next}"));
        }

        await agent.RestartAsync();
        Assert.Null(agent.Monitor.Requests.Command("91", "history 1h a1"));
        await agent.PlayAsync(s_step, s_step, () => agent.Say($"'t1':-17,'in3':'ON'", "17"));

        Assert.Equal("91: in3 is ON", agent.Alarm("91")?.Text);
        var history = agent.Board.Sent.Find(static message => message.Kind == LiveKind.History).Text;
        Assert.Equal(-18, (double?)JsonNode.Parse(history)?["rows"]?[0]?[1]);
    }

    [Fact]
    public async Task A_gateway_reports_one_of_its_devices_as_offline()
    {
        var agent = PlayedPlant.Of($"{s_oil},'offlineWhen':{{'a':{{'topic':'gw','field':'links.a.status','is':['bad']}}}}");
        await agent.SayAsync($"'t1':70");

        await agent.PlayAsync(s_step, s_step, () =>
            agent.Send("gw", """{"links":[{"name":"b","status":"bad"},{"name":"a","status":"good"}]}""")
        );
        Assert.Null(agent.Alarm("a"));
        await agent.PlayAsync(s_step, s_step, () => agent.Send("gw", """{"links":[{"name":"a","status":"bad"}]}"""));

        Assert.Equal("a: is offline", agent.Alarm("a")?.Text);
    }

    [Fact]
    public async Task The_alarms_of_a_sender_last_until_the_last_has_ended_also_while_the_agent_was_away()
    {
        var agent = PlayedPlant.Of(
            $"{s_oil},'states':['alarms'],'alarmTopic':'plant/+/a/+'",
            "'alarm':{'when':{'alarms':{'not':['none']}}}"
        );
        await agent.SayAsync($"'t1':70");
        agent.Send("plant/a/a/hot", "{}");
        agent.Send("plant/a/a/dry", "{}");
        agent.Send("plant/a/a/hot", string.Empty);
        await agent.SayAsync($"'t1':70");
        Assert.Equal("a: alarms is dry", agent.Alarm("a")?.Text);

        await agent.RestartAsync();
        await agent.PlayAsync(3 * s_step, s_step, () => agent.Say($"'t1':70"));

        Assert.Null(agent.Alarm("a"));
    }

    [Fact]
    public async Task A_topic_is_both_a_state_and_the_report_of_being_offline()
    {
        var agent = PlayedPlant.Of(
            $"{s_oil},'states':['s'],'topics':{{'s':'plant/+/s'}},'offlineTopic':'plant/+/s'",
            "'alarm':{'when':{'s':['alert']}}"
        );
        await agent.SayAsync($"'t1':70");
        List<string?> texts = [];

        foreach (var word in new[] { "alert", "ready", "lost" })
        {
            await agent.PlayAsync(7 * s_step, s_step, () => agent.Send("plant/a/s", word));
            texts.Add(agent.Alarm("a")?.Kind);
        }

        Assert.Equal(["state", null, "silent"], texts);
    }

    [Fact]
    public async Task A_successor_is_suggested_and_takes_over_name_limits_and_topics()
    {
        var agent = PlayedPlant.Of(s_oil, "'silentAfter':'1m'");
        await agent.PlayAsync(PlayedPlant.Hour, s_step, () => agent.Say($"'t1':-18", "91"));
        agent.Monitor.Requests.Command("91", "name Freezer");
        agent.Monitor.Requests.Command("91", "limit t1 above -10");
        await agent.PlayAsync(3 * PlayedPlant.Minute, s_step, () => agent.Say($"'t1':-18", "204"));
        Assert.EndsWith("; 204 may be its successor", agent.Alarm("91")?.Text, StringComparison.Ordinal);
        Assert.NotNull(agent.Monitor.Requests.Command("204", "successor 91"));

        Assert.Null(agent.Monitor.Requests.Command("91", "successor 204"));
        await agent.PlayAsync(s_step, s_step);
        Assert.Equal((null, null, false), (agent.Alarm("91"), agent.Shown("204"), agent.Shown("91")?.Silent));
        await agent.RestartAsync();
        await agent.PlayAsync(s_step, s_step, () => agent.Say($"'t1':-4", "204"));

        Assert.Equal("Freezer: t1 is -4, above the limit of -10", agent.Alarm("91")?.Text);
        Assert.Equal(1, agent.Monitor.Count);
    }
}
