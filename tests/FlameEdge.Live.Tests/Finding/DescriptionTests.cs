using System.Text;
using System.Text.Json.Nodes;
using CsCheck;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>What senders declare comes before what the search guesses.</summary>
public sealed class DescriptionTests
{
    private const string Flood = "{'name':'Sump','stat_t':'io/box1/in3','dev_cla':'moisture','dev':{'name':'Pump room'}}";

    private readonly PlayedSurvey _survey = new();

    [Theory]
    [InlineData(
        "siemens",
        "'Extruder':{'shown':{'vals.id=102':{'name':'MeltPressure'},'vals.id=101':{'name':'DriveFault'}},'when':{'vals.id=101':[true]}}"
    )]
    [InlineData("siemens", "'offlineWhen':{'Dryer':{'topic':'ie/s/j/simatic/v1/s7c1/status','field':'connections.Dryer.status'")]
    [InlineData("opc-ua", "'hammer-1':{'shown':{'Payload.OilTemp':{'unit':'\\u00B0C'}}}")]
    [InlineData("homie", "'offlineTopic':'homie/+/$state'")]
    [InlineData("homie", "'when':{'$state':['alert']}")]
    [InlineData("homie", "'4f2a19':{'shown':{'soil/wet':{'name':'Soil moisture'}},'name':'Greenhouse'}")]
    [InlineData("homie", "'alarmTopic':'homie/5/+/$alert/+'")]
    [InlineData("homie", "'name':'Cistern'")]
    [InlineData("opc-ua", "'onlyChanges':true")]
    [InlineData("discovery", "'name':'Boiler room','place':'Cellar','when':{'in2':['1']}")]
    [InlineData("discovery", "'offlineWhen':{'c3d4':{'topic':'relay8/c3d4/link','is':['gone']}}")]
    [InlineData("discovery", "'when':{'wassermelder':['true']}")]
    [InlineData("thin-edge", "'alarmTopic':'te/device/+///a/+'")]
    [InlineData("advantech", "'offlineTopic':'Advantech/+/Device_Status'")]
    [InlineData("unified-namespace", "'tunnel1':{'place':'brickworks/kilns'}")]
    [InlineData("zigbee2mqtt", "'offlineTopic':'zigbee2mqtt/+/availability'")]
    [InlineData("home-assistant", "'name':'Lounge temperature'")]
    [InlineData("rtl-433", "'temperature_C':{'unit':'\\u00B0C'}")]
    public void A_broker_of_a_product_gives_names_units_places_rules_and_reports(string file, string part)
    {
        new WrittenBroker(file).Messages.ForEach(one => _survey.Survey.Add(one.Message, one.Second));

        var all = string.Concat(
            _survey.Propose().Datasets.Select(static one => PlayedSurvey.Text(one.Telemetry) + PlayedSurvey.Text(one.Monitor))
        );

        Assert.True(all.Contains(part, StringComparison.Ordinal), all);
    }

    [Theory]
    [InlineData("{{ value_json.a.b | float(0) }}", "a.b", true)]
    [InlineData("{{ value_json['x y'][2] | round(1) }}", "x y.2", true)]
    [InlineData("{{ value }}", "", true)]
    [InlineData("{{ value_json.mw / 1000 }}", "mw", false)]
    [InlineData("{{ value_json.a + value_json.b }}", null, null)]
    public void A_template_is_read_and_not_run(string text, string? path, bool? isUnchanged)
    {
        var template = ValueTemplate.Of(text);

        Assert.Equal((path, isUnchanged), (template?.Path, template?.IsUnchanged));
    }

    [Fact]
    public void One_input_is_a_flood_on_one_device_and_a_door_on_another()
    {
        _survey.Send("homeassistant/binary_sensor/1/config", Flood);
        _survey.Send("homeassistant/binary_sensor/2/config", "{'stat_t':'io/box2/in3','dev_cla':'door'}");
        _survey.Send("io/box1/in3", "OFF");
        _survey.Send("io/box2/in3", "OFF");

        Assert.Equal(
            "{'dataset':'in3','devices':{'box1':{'shown':{'in3':{'name':'Sump'}},'name':'Pump room','when':{'in3':['ON']}}}}",
            PlayedSurvey.Text(_survey.Single().Monitor)
        );
    }

    [Fact]
    public void Our_own_discovery_messages_are_no_source()
    {
        _survey.Send(
            "homeassistant/binary_sensor/1/config",
            Flood.Replace("{'name':'Sump'", "{'o':{'name':'FlameEdge'}", StringComparison.Ordinal)
        );
        _survey.Send("io/box1/in3", "OFF");

        Assert.Equal("{'dataset':'in3'}", PlayedSurvey.Text(_survey.Single().Monitor));
    }

    [Fact]
    public void A_later_description_adds_and_renames_but_leaves_rules_and_the_changes_of_people()
    {
        _survey.Send("io/box1/in3", "OFF");
        var dataset = _survey.Single();
        var known = Describe(Flood, null);
        dataset.Monitor["devices"]?["box1"]?["name"] = "Pit";

        Describe(
            Flood.Replace("Sump", "Well", StringComparison.Ordinal).Replace("'dev_cla'", "'pl_on':'1','dev_cla'", StringComparison.Ordinal),
            known
        );

        Assert.Equal(
            "{'box1':{'shown':{'in3':{'name':'Well'}},'name':'Pit','when':{'in3':['ON']}}}",
            PlayedSurvey.Text(dataset.Monitor["devices"])
        );

        DescribedKeys Describe(string text, DescribedKeys? earlier)
        {
            _survey.Send("homeassistant/binary_sensor/1/config", text);
            return Assert.Single(_survey.Propose(dataset).Described).Keys.AddTo(dataset.Telemetry, dataset.Monitor, earlier);
        }
    }

    [Fact]
    public void A_number_that_is_later_declared_a_fault_stays_watched_and_gets_a_rule()
    {
        _survey.Every(5, "io/box1/in3", static _ => $"0");
        var first = _survey.Single();
        _survey.Send("homeassistant/binary_sensor/1/config", Flood);

        var added = Assert.Single(_survey.Propose(first).Datasets);

        Assert.Equal("{'in3':['ON']}", PlayedSurvey.Text(added.Monitor["devices"]?["box1"]?["when"]));
        Assert.Empty(_survey.Propose(first, added).Datasets);
    }

    [Fact]
    public void A_key_that_splits_a_field_into_ranges_names_the_device()
    {
        _survey.Every(2, "hall/box", static at => $"{{'linie':'{(at % 2 == 0 ? "ost" : "west")}','heat':{(at % 2 * 50) + 20 + (at % 3)}}}");

        Assert.Equal(["ost", "west"], _survey.Single().Devices);
    }

    [Theory]
    [InlineData("{'heat':20.1};{'heat':70.3};{'heat':20.4};{'heat':70.1};{'heat':20.2};{'heat':70.5}", "like two machines in one series")]
    [InlineData("{'size':4,'raw':'01E3'};{'size':4,'raw':'01E9'}", "'raw' is no decimal number")]
    [InlineData("{'size':4,'raw':'12|7|3'};{'size':4,'raw':'12|8|3'}", "'raw' is no decimal number")]
    public void The_search_says_what_it_cannot_read_as_people_expect(string messages, string note)
    {
        messages.Split(';').Index().ToList().ForEach(one => _survey.Send("hall/box", one.Item, one.Index * 4));

        var proposal = _survey.Propose();

        Assert.Contains(note, Assert.Single(proposal.Doubts), StringComparison.Ordinal);
        Assert.DoesNotContain(proposal.Datasets, static one => $"{one.Telemetry["fields"]}".Contains("raw", StringComparison.Ordinal));
    }

    [Fact]
    public void An_inner_list_of_items_with_times_is_several_readings()
    {
        _survey.Every(10, "logger/l7", static at =>
            $"{{'rows':[{{'ts':{1_767_571_200 + (at * 10)},'bar':2.5}},{{'ts':{1_767_571_205 + (at * 10)},'bar':2.4}}]}}"
        );

        var dataset = _survey.Single();

        Assert.Equal(("rows", "ts", 5), ($"{dataset.Telemetry["readingsIn"]}", $"{dataset.Telemetry["timeField"]}", dataset.Pause));
    }

    [Fact]
    public void Any_text_in_a_description_gives_settings_that_the_agent_accepts() =>
        Gen.String[0, 90]
            .Sample(
                text =>
                {
                    var survey = new PlayedSurvey();
                    var json = new JsonObject
                    {
                        ["stat_t"] = "io/box1",
                        ["val_tpl"] = "{{ value_json.heat }}",
                        ["name"] = text,
                        ["unit_of_meas"] = text,
                        ["avty_t"] = text,
                        ["dev"] = new JsonObject { ["name"] = text, ["sa"] = text },
                    };
                    survey.Survey.Add(new("homeassistant/sensor/1/config", Encoding.UTF8.GetBytes($"{json}")), 0);
                    survey.Send("io/box1", "{'heat':1.5}");

                    var name = (string?)survey.Single().Monitor["devices"]?["box1"]?["name"];

                    Assert.True(name is null || (name.Length <= CaptionText.LongestName && !name.Any(char.IsControl)));
                },
                seed: "0000000000000",
                iter: 60,
                threads: 1
            );
}
