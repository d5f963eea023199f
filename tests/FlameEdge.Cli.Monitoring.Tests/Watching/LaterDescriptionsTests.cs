using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Watching;
using FlameEdge.Cli.Watching.Fields;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>What descriptions add to the settings of an earlier start. JSON has single quotes.</summary>
public sealed class LaterDescriptionsTests : IDisposable
{
    private const string Config = "homeassistant/binary_sensor/1/config";
    private const string Rows = "'window':{'samples':1},'features':['mean'],'classes':['ok']";

    private readonly TemporaryFolder _folder = new();
    private readonly TestClock _time = new(DateTimeOffset.UnixEpoch);
    private readonly GatewayFile _file;
    private readonly CollectedSensors _sensors;

    public LaterDescriptionsTests()
    {
        _file = new(new(_folder["flame-edge"]), new() { Broker = new("mqtt://plant.example") }, new());
        _sensors = new("flameedge", ["#"], "gw-1", _time);
        _file.Create("gw-1");
    }

    private string KeptPath => _folder["search.json"];

    private List<DatasetItem> Items => DatasetItem.AllIn(_file.ReadJson());

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_later_description_counts_once_and_what_a_person_removes_stays_away_after_a_restart()
    {
        Send("io/box1/in3", "OFF");
        Search(again: true);
        Send(Config, "{'name':'Sump','stat_t':'io/box1/in3','dev_cla':'moisture','dev':{'name':'Pump room'}}");

        Assert.Equal(["in3"], Search().Gained);
        Assert.Equal(
            "{'box1':{'shown':{'in3':{'name':'Sump'}},'name':'Pump room','when':{'in3':['ON']}}}",
            Text(Items[0].Monitor?["devices"])
        );
        Assert.Equal(
            "Pump room",
            $"{JsonNode.Parse(File.ReadAllText(KeptPath))?["described"]?["in3"]?["monitor"]?["devices"]?["box1"]?["name"]}"
        );

        _file.Change(static settings => DatasetItem.AllIn(settings)[0].Monitor?.Remove("devices"));

        Assert.Empty(Search().Gained);
        Assert.Empty(Search(again: true).Gained);
    }

    [Theory]
    [InlineData("'dev_cla':'door'", "")]
    [InlineData("'ent_cat':'config'", "")]
    [InlineData("'dev_cla':'moisture','pl_on':false", "")]
    [InlineData("'dev_cla':'moisture','pl_on':'wet'", "{'leak':['true','wet']}")]
    public void A_later_description_removes_no_field_and_no_fault(string keys, string own)
    {
        Send("io/box1", "{'leak':false,'heat':20.5}");
        Search(again: true);
        var before = Items[0];
        Send(Config, $"{{'stat_t':'io/box1','val_tpl':'{{{{ value_json.leak }}}}',{keys}}}");
        Send("homeassistant/sensor/2/config", "{'stat_t':'io/box1','val_tpl':'{{ value_json.heat }}','ent_cat':'diagnostic'}");

        Search();

        var after = Assert.Single(Items);
        Assert.Equal(Text(before.Telemetry), Text(after.Telemetry));
        Assert.Equal("{'leak':[true]}", Text(after.Monitor?["alarm"]?["when"]));
        Assert.Equal(own, Text(after.Monitor?["devices"]?["box1"]?["when"]));
    }

    [Fact]
    public void An_older_homie_dataset_stays_until_again_and_then_gains_its_state_and_its_name()
    {
        Older(
            $"'topics':{{'temperature':'homie/+/air/temperature','leak':'homie/+/floor/leak'}},"
                + $"'deviceLevel':1,'fields':['temperature'],'states':['leak'],{Rows}"
        );
        SendHomie();
        Send("homie/4f2a/floor/leak", "false");

        var item = Assert.Single(Upgraded());

        Assert.Equal(["temperature", "leak", "$state"], item.Fields);
        Assert.Equal(("homie/+/$state", "homie/+/$state"), (item.Settings.Topics["$state"], item.Settings.OfflineTopic));
        Assert.Equal("{'$state':['alert']}", Text(item.Monitor?["alarm"]?["when"]));
        Assert.Equal("Cellar", $"{item.Monitor?["devices"]?["4f2a"]?["name"]}");
    }

    [Fact]
    public void An_older_homie_dataset_of_nodes_gets_the_report_of_their_device()
    {
        Older($"'topics':{{'temperature':'homie/4f2a/+/temperature'}},'deviceLevel':2,'fields':['temperature'],{Rows}");
        SendHomie();

        var item = Upgraded()[0];

        Assert.Equal("{'air':{'topic':'homie/4f2a/$state','is':['offline','disconnected','lost']}}", Text(item.Telemetry["offlineWhen"]));
    }

    [Fact]
    public void An_older_siemens_dataset_keeps_its_device_and_gains_the_name_and_the_report_of_its_connection()
    {
        const string Topic = "ie/d/j/simatic/v1/s7c1/dp/r/Mixer/default";
        Older($"'filter':'ie/d/j/simatic/v1/+/dp/r/Mixer/default','deviceLevel':5,'fields':['vals.id=102'],{Rows}");
        Send(
            "ie/m/j/simatic/v1/s7c1/dp",
            $"{{'connections':[{{'name':'Mixer','dataPoints':[{{'topic':'{Topic}',"
                + "'dataPointDefinitions':[{'name':'Load','id':'102'}]}]}]}"
        );
        Send(Topic, "{'seq':1,'vals':[{'id':'102','val':12.1,'qc':3}]}");

        var item = Assert.Single(Upgraded());

        Assert.Equal("connections.Mixer.status", item.Settings.OfflineWhen?["s7c1"].Field);
        Assert.Equal("Mixer", $"{item.Monitor?["devices"]?["s7c1"]?["name"]}");
    }

    [Fact]
    public void An_older_number_that_is_declared_a_fault_gets_its_rule_only_after_again()
    {
        Older($"'topics':{{'in3':'io/+/in3'}},'deviceLevel':1,'fields':['in3'],{Rows}");
        Send(Config, "{'name':'Sump','stat_t':'io/box1/in3','dev_cla':'moisture'}");
        Send("io/box1/in3", "0");

        Assert.Equal("{'in3':['ON']}", Text(Upgraded()[^1].Monitor?["devices"]?["box1"]?["when"]));
    }

    private static string Text(JsonNode? node) => $"{node?.ToJsonString()}".Replace('"', '\'');

    private static JsonObject JsonOf(string text) => JsonNode.Parse(text.Replace('\'', '"'))?.AsObject() ?? [];

    private void Send(string topic, string text) => _sensors.Add(new TopicMessage(topic, Encoding.UTF8.GetBytes(text.Replace('\'', '"'))));

    private void SendHomie()
    {
        Send("homie/4f2a/$name", "Cellar");
        Send("homie/4f2a/$state", "ready");
        Send("homie/4f2a/air/temperature", "11.5");
    }

    // An older search has written no key "described".
    private void Older(string keys)
    {
        var telemetry = JsonOf($"{{'name':'old',{keys}}}");
        _file.Add([("telemetry", telemetry), ("monitors", JsonOf("{'dataset':'old'}"))]);
        File.WriteAllText(KeptPath, $$"""{ "filters": [], "added": [{{telemetry}}] }""");
    }

    // The settings stay as they are without --again, and after it a further search finds nothing new.
    private List<DatasetItem> Upgraded()
    {
        var before = File.ReadAllText(_file.Path);
        Assert.Contains(Search().Proposal.Notes, static note => note.Contains("--again", StringComparison.Ordinal));
        Assert.Equal(before, File.ReadAllText(_file.Path));
        Assert.Equal(["old"], Search(again: true).Gained);
        var after = File.ReadAllText(_file.Path);
        Search();
        Assert.Equal(after, File.ReadAllText(_file.Path));
        return Items;
    }

    // One search of a new start.
    private (Proposal Proposal, List<string> Gained) Search(bool again = false)
    {
        _time.Advance(TimeSpan.FromMinutes(1));
        var kept = again ? SearchFile.Anew(KeptPath) : Assert.IsType<SearchFile>(SearchFile.Read(KeptPath));
        var proposal = _sensors.Propose(_file.ReadJson(), kept.Earlier, isOlder: kept.Described is null);
        var gained = LaterDescriptions.Add(proposal, kept, _file);
        foreach (var dataset in proposal.Datasets)
        {
            _file.Add([("telemetry", dataset.Telemetry), ("monitors", dataset.Monitor)]);
            kept.Added.Add(dataset.Telemetry);
            kept.Described?[dataset.Name] = dataset.Described ?? new([], []);
        }

        kept.Write(KeptPath, new());
        _ = _file.Read();
        return (proposal, gained);
    }
}
