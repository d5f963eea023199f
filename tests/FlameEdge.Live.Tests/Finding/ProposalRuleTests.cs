namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>Which topics make a dataset, and its name, fields, window and limit for silence.</summary>
public sealed class ProposalRuleTests
{
    private readonly PlayedSurvey _survey = new();

    [Fact]
    public void Three_machines_make_one_dataset_without_times_counters_and_radio()
    {
        foreach (var topic in new[] { "factory/hall-1/cnc-1/data", "factory/hall-1/cnc-2/data", "factory/hall-2/cnc-3/data" })
        {
            _survey.Every(0.5, topic, static at => $$"""
                    {'ts':{{1_767_571_200_000 + (at * 500)}},'spindle':{'temp':{{40 + at}}},'vib':{{at % 3}},'limit':4,
                     'made':{{at / 40}},'rssi':-60,'battery':90,'uptime':{{at}}}
                    """);
        }

        var proposal = _survey.Propose();

        var dataset = Assert.Single(proposal.Datasets);
        Assert.Equal(
            "{'name':'cnc','filter':'factory/+/+/data','deviceLevel':2,'timeField':'ts','fields':['spindle.temp','vib','limit'],"
                + "'window':{'samples':4},'features':['mean','std'],'classes':['ok']}",
            PlayedSurvey.Text(dataset.Telemetry)
        );
        Assert.Equal(
            "{'dataset':'cnc','model':'cnc','firstSilentAfter':'1m','alarm':{'acceptAfter':'24h'},"
                + "'devices':{'cnc-1':{'place':'hall-1'},'cnc-2':{'place':'hall-1'},'cnc-3':{'place':'hall-2'}}}",
            PlayedSurvey.Text(dataset.Monitor)
        );
        Assert.Equal(["cnc-1", "cnc-2", "cnc-3"], dataset.Devices);
        Assert.Equal(
            ["made counters", "ts times", "rssi radio", "battery battery", "uptime uptime"],
            proposal.LeftOut.Select(static one => $"{one.What} {one.Why}")
        );
    }

    [Theory]
    [InlineData("f/press1/data f/press2/data", "press", "'filter':'f/+/data','deviceLevel':1")]
    [InlineData("rooms/attic rooms/cellar", "rooms", "'filter':'rooms/+','deviceLevel':1")]
    [InlineData("left/pumps/data right/pumps/data", "pumps", "'filter':'+/pumps/data','deviceLevel':0")]
    [InlineData("f/a/fan f/a/pump f/b/fan", "f", "'filter':'f/+/+','deviceLevel':[1,2]")]
    [InlineData("f/hall-1/oven/state", "f", "'filter':'f/hall-1/+/state','deviceLevel':2")]
    [InlineData("f/saw-2/spindle", "saw", "'filter':'f/+/spindle','deviceLevel':1")]
    [InlineData("oven", "oven", "'filter':'oven','deviceLevel':0")]
    [InlineData("炉/一 炉/二", "load", "'deviceLevel':1")]
    public void Topics_give_the_name_and_the_device(string topics, string name, string keys)
    {
        Array.ForEach(topics.Split(' '), _survey.Machine);

        var dataset = _survey.Single();

        Assert.Equal(name, dataset.Name);
        Assert.Contains(keys, PlayedSurvey.Text(dataset.Telemetry), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0.1, "{'samples':20}", "1m")]
    [InlineData(0.104, "{'samples':20}", "1m")]
    [InlineData(1, "{'samples':4}", "1m")]
    [InlineData(2, "{'samples':1}", "1m")]
    [InlineData(10, "{'samples':1}", "100s")]
    [InlineData(14, "{'samples':1}", null)]
    [InlineData(20, "{'samples':1}", null)]
    public void The_pause_gives_window_and_silence(double pause, string window, string? silence)
    {
        _survey.Every(pause, "a/b", static at => $"{{'heat':{at % 2}}}");

        var dataset = _survey.Single();

        Assert.Equal((window, silence), (PlayedSurvey.Text(dataset.Telemetry["window"]), (string?)dataset.Monitor["firstSilentAfter"]));
    }

    [Fact]
    public void A_plug_that_sends_fast_while_its_power_changes_may_pause_for_three_of_its_intervals()
    {
        _survey.Every(2, "zigbee2mqtt/washer", static at => $"{{'power':{at}}}");

        Assert.Equal("3m", (string?)_survey.Single().Monitor["firstSilentAfter"]);
    }

    [Theory]
    [InlineData(1, 1.01, 1.02, 1.03)]
    [InlineData(29.9, 29.91, 29.92, 29.93)]
    [InlineData(2, 3, 4, 28)]
    public void A_burst_is_neither_fast_nor_steady(double first, double second, double third, double fourth)
    {
        Array.ForEach([first, second, third, fourth], at => _survey.Send("a/b", "{'heat':1}", at));

        var dataset = _survey.Single();

        Assert.Equal("{'samples':1}", PlayedSurvey.Text(dataset.Telemetry["window"]));
        Assert.Null(dataset.Monitor["firstSilentAfter"]);
    }

    [Fact]
    public void A_backlog_with_repeats_has_the_pause_of_its_own_times()
    {
        foreach (var minute in new[] { 0, 0, 5, 5, 10, 15 })
        {
            _survey.Send("a/b", $"{{'at':'2026-03-02 08:{minute:00}:00','heat':{minute}}}");
        }

        var dataset = _survey.Single();

        Assert.Equal(("at", "50m"), ((string?)dataset.Telemetry["timeField"], (string?)dataset.Monitor["firstSilentAfter"]));
    }

    [Fact]
    public void A_time_that_stands_still_between_readings_is_no_time_field()
    {
        _survey.Every(0.5, "a/b", static at => $"{{'time':{1_767_571_200 + (at / 2)},'heat':{at % 5}}}");

        Assert.Null(_survey.Single().Telemetry["timeField"]);
    }

    [Fact]
    public void An_id_that_never_returns_numbers_the_messages()
    {
        _survey.Every(1, "a/b", static at => $"{{'id':{at},'heat':1}}");

        Assert.Equal(["b"], _survey.Single().Devices);
    }

    [Fact]
    public void Devices_under_one_filter_share_a_dataset_only_if_they_share_a_field()
    {
        _survey.Every(5, "w/fan-1", static at => $"{{'heat':1{(at == 0 ? ",'rpm':2" : string.Empty)}}}");
        _survey.Send("w/fan-2", "{'heat':1}");
        _survey.Send("w/tank-1", "{'level':1}");

        var datasets = _survey.Propose().Datasets.Select(static one => $"{one.Name} {PlayedSurvey.Text(one.Telemetry["fields"])}");

        Assert.Equal(["fan ['heat','rpm']", "tank ['level']"], datasets);
    }

    [Fact]
    public void Sibling_topics_are_the_fields_of_one_device_without_those_that_are_only_retained()
    {
        _survey.Send("home/attic/heat", "20");
        _survey.Send("home/attic/rh", "50");
        _survey.Send("home/cellar/heat", "10");
        _survey.Send("home/cellar/offset", "2", isRetained: true);

        var proposal = _survey.Propose();

        Assert.Equal("{'heat':'home/+/heat','rh':'home/+/rh'}", PlayedSurvey.Text(Assert.Single(proposal.Datasets).Telemetry["topics"]));
        Assert.Equal([new("home/cellar/offset", "only a retained message")], proposal.LeftOut);
    }

    [Fact]
    public void A_meter_is_watched_by_its_increase_and_a_heartbeat_is_not()
    {
        _survey.Every(5, "m/gas", static at => $"{{'reading':{100.25 + at}}}");
        _survey.Every(5, "alive/gw", static at => $"{{'count':{at}}}");

        var proposal = _survey.Propose();

        Assert.Equal("['reading']", PlayedSurvey.Text(Assert.Single(proposal.Datasets).Telemetry["counters"]));
        Assert.Equal([new("alive/gw", "counters")], proposal.LeftOut);
    }
}
