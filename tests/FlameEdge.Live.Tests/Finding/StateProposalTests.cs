namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>Which states a search finds, and which of their values become alarms.</summary>
public sealed class StateProposalTests
{
    private const string Faults = "['fault','error','alarm','trip','tripped','failed','emergency']";

    private readonly PlayedSurvey _played = new();

    [Theory]
    [InlineData("water_leak", "false", "[true]")]
    [InlineData("smoke", "true", "[true]")]
    [InlineData("carbon_monoxide", "false", "[true]")]
    [InlineData("pump_fault", "'OFF'", "[true]")]
    [InlineData("gas", "false", "[true]")]
    [InlineData("fireDetected", "false", "[true]")]
    [InlineData("errorCode", "0", "{'not':[0]}")]
    [InlineData("overtemperature", "0", "{'not':[0]}")]
    [InlineData("state", "'RUNNING'", Faults)]
    [InlineData("water_pump", "true", "")]
    [InlineData("gas_valve", "true", "")]
    [InlineData("alarm_enabled", "true", "")]
    [InlineData("smoke_test", "true", "")]
    [InlineData("no_error", "true", "")]
    [InlineData("error_count", "0", "")]
    [InlineData("position_error", "0", "")]
    [InlineData("contact", "true", "")]
    [InlineData("status", "'online'", "")]
    public void The_name_of_a_state_gives_its_rule(string name, string value, string rule)
    {
        _played.Send("plant/press-1/data", $"{{'load':3.5,'{name}':{value}}}");

        Assert.Equal(rule, PlayedSurvey.Text(_played.Single().Monitor["alarm"]?["when"]?[name]));
    }

    [Theory]
    [InlineData("zigbee2mqtt/boiler", "{'battery':100,'water_leak':false}", "boiler", "water_leak")]
    [InlineData("garage/binary_sensor/water_leak/state", "OFF", "garage", "water_leak")]
    [InlineData("plant/compressor/status", "running", "compressor", "status")]
    [InlineData("plant/saw/fault", "{'value':false}", "saw", "fault")]
    [InlineData("plant/kiln", "kiln state=\"heating\"", "kiln", "state")]
    public void A_retained_message_is_enough_and_is_proposed_once(string topic, string text, string device, string state)
    {
        _played.Send(topic, text, isRetained: true);
        var found = _played.Single();

        Assert.Equal([device], found.Devices);
        Assert.NotNull(found.Monitor["alarm"]?["when"]?[state]);
        Assert.Empty(_played.Propose(found).Datasets);
    }

    [Fact]
    public void A_door_is_shown_and_raises_nothing()
    {
        _played.Send("door-1/contact", "ON");

        Assert.Equal("{'contact':'+/contact'}", PlayedSurvey.Text(_played.Single().Telemetry["topics"]));
        Assert.Null(_played.Single().Monitor["alarm"]);
    }

    [Fact]
    public void A_motion_sensor_that_is_busy_during_the_search_gets_no_time()
    {
        _played.Every(5, "zigbee2mqtt/hall", static at => $"{{'illuminance':{30 + (at % 2)},'occupancy':true}}");

        Assert.Equal(["hall"], _played.Single().Devices);
        Assert.Null(_played.Single().Monitor["firstSilentAfter"]);
    }

    [Fact]
    public void A_switch_raises_nothing()
    {
        _played.Send("hall/switch/alarm/state", "ON");

        Assert.Empty(_played.Propose().Datasets);
    }

    [Fact]
    public void States_join_the_dataset_of_a_profile_and_a_later_kind_gets_its_own()
    {
        _played.Send("zigbee2mqtt/cellar", "{'temperature':17,'water_leak':false}");
        _played.Send("zigbee2mqtt/washer", "{'water_leak':false}");
        var first = _played.Single();
        _played.Send("zigbee2mqtt/attic", "{'smoke':false}");
        _played.Send("zigbee2mqtt/attic/availability", "{'state':'online'}");

        Assert.Equal(["cellar", "washer"], first.Devices);
        Assert.Equal(
            "{'name':'smoke','filter':'zigbee2mqtt/+','deviceLevel':1,'states':['smoke'],"
                + "'offlineTopic':'zigbee2mqtt/+/availability','mixed':true}",
            PlayedSurvey.Text(Assert.Single(_played.Propose(first).Datasets).Telemetry)
        );
    }
}
