using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Control.Profiles;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>Each form of payload gets the settings that a person would write, and the agent's intake makes windows with them.</summary>
public sealed class PayloadFormTests
{
    public static TheoryData<string> Profiles =>
        [
            .. Directory
                .EnumerateDirectories(PlayedSurvey.Profiles)
                .Where(static folder =>
                    !File.Exists(Path.Combine(folder, "publish.props")) && File.Exists(Path.Combine(folder, "profile.json"))
                )
                .Select(static folder => Path.GetFileName(folder)),
        ];

    [Theory]
    [InlineData("a/b", "{'motor':{'heat':61},'mode':'auto'}", "'fields':['motor.heat']", 61)]
    [InlineData("a/b", "{'SML':{'16.7.0':320}}", "'fields':['SML.16.7.0']", 320)]
    [InlineData("a/b", "{'current':[4,5,6]}", "'fields':['current.0','current.1','current.2']", 4)]
    [InlineData("a/b", "{'x':[1,2,3,4,5,6,7,8,9],'y':[1,2,3,4,5,6,7,8,9,10]}", "'fields':['y'],'window':{'samples':10}", 5.5)]
    [InlineData("a/b", "{'values':[{'id':'Oven.Heat','v':180,'q':true},{'id':7,'v':3}]}", "['values.Oven.Heat','values.id=7']", 180)]
    [InlineData("a/b", "[{'bn':'urn:a:','bv':20,'n':'heat','u':'Cel','v':1.5},{'n':'rh','v':4}]", "1,'fields':['heat','rh']", 21.5)]
    [InlineData("a/b", "[{'bn':'left:','n':'heat','v':2},{'bn':'right:','n':'heat','v':3}]", "'deviceField':'bn'", 2)]
    [InlineData("a/b", "{'name':'rpm','value':900}", "'fields':['rpm']", 900)]
    [InlineData("a/b", "{'bar':{'value':1.5,'unit':'bar'},'phase':{'u':1,'v':2}}", "['bar','phase.u','phase.v']", 1.5)]
    [InlineData("a/b", "{'heat':'21.5','running':'yes','gone':NaN}", "'states':['running']", 21.5)]
    [InlineData("a/b", "[{'id':1,'heat':5},{'id':2,'heat':6}]", "'filter':'a/b','deviceField':'id','fields':['heat']", 5)]
    [InlineData("a/b", "{'model':'Probe','id':11,'heat':-18}", "'deviceField':['model','id']", -18)]
    [InlineData("a/b", "{'deviceId':'k7','heat':3}", "'deviceField':'deviceId'", 3)]
    [InlineData("a/k7", "{'deviceId':'k7','heat':3}", "'filter':'a/+','deviceLevel':1,'fields'", 3)]
    [InlineData("home/attic/heat", "21.5", "'topics':{'heat':'home/+/heat'},'deviceLevel':1", 21.5)]
    [InlineData("temperature/attic", "21.5", "'topics':{'temperature':'temperature/+'}", 21.5)]
    [InlineData("boat/dc/Voltage", "{'value':52.5}", "'topics':{'Voltage':'boat/+/Voltage'}", 52.5)]
    [InlineData("/lab/b", "{'heat':3}", "'filter':'+/lab/+','deviceLevel':2", 3)]
    [InlineData("a/b", "1.5;2.5", "'format':'csv','columns':['column1','column2']", 1.5)]
    [InlineData("a/b", "x,y\n1.5,2", "'columns':['x','y']", 1.5)]
    [InlineData("a/b", "press-1,1.5,2", "'columns':['device','column2','column3'],'deviceField':'device'", 1.5)]
    [InlineData("a/b", "air,room=1 heat=2.5,rh=7i\nair,room=2 heat=3,rh=8i", "'influx','deviceField':'room','fields':['heat','rh']", 2.5)]
    public void A_form_gets_its_settings_and_gives_a_window(string topic, string message, string keys, float first)
    {
        var survey = new PlayedSurvey();
        survey.Send(topic, message, second: 5);
        survey.Send(topic, message, second: 25);

        var dataset = survey.Single();
        var intake = IntakeOf(dataset);
        intake.Send(topic, message);
        intake.Pass(10);

        Assert.Contains(keys, PlayedSurvey.Text(dataset.Telemetry), StringComparison.Ordinal);
        Assert.Equal(first, intake.Firsts[0]);
        Assert.Equal(string.Empty, intake.Dropped);
    }

    [Theory]
    [MemberData(nameof(Profiles))]
    public void A_profile_is_recognised_among_all_others(string name)
    {
        var survey = new PlayedSurvey();
        foreach (var other in Profiles.Select(static row => row.Data))
        {
            Simulate(survey, other, "left");
            Simulate(survey, other, "right");
        }

        var proposal = survey.Propose();

        var settings = ProfileOf(name).Settings?.GetProperty("telemetry")[0];
        var measuring = proposal.Datasets.Take(Profiles.Count).ToList();
        var dataset = Assert.Single(measuring, dataset => dataset.Devices.Contains(DeviceOf(name, "left")));
        Assert.Equal([DeviceOf(name, "left"), DeviceOf(name, "right")], dataset.Devices);
        Assert.All(["fields", "window"], key =>
            Assert.Equal(
                $"{settings?.GetProperty(key)}".Replace(" ", string.Empty, StringComparison.Ordinal),
                dataset.Telemetry[key]?.ToJsonString()
            )
        );
        Assert.Equal(
            ["['pressure']", "['Supply/Voltage']"],
            proposal.Datasets.Except(measuring).Select(static one => PlayedSurvey.Text(one.Telemetry["fields"]))
        );
        Assert.Equal(
            "['overtemperature']",
            PlayedSurvey.Text(Assert.Single(measuring.Select(static one => one.Telemetry["states"]).OfType<JsonNode>()))
        );
    }

    [Fact]
    public void A_board_with_another_rate_than_its_profile_gets_settings_of_its_own()
    {
        var survey = new PlayedSurvey();
        var samples = string.Join(',', Enumerable.Range(0, 50));
        survey.Every(0.5, "plant/fan-1/vibration", at => $"{{'t':{at * 500},'vibration':{{'x':[{samples}]}}}}");

        var text = PlayedSurvey.Text(survey.Single().Telemetry);

        Assert.Contains("'fields':['vibration.x'],'window':{'samples':256}", text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sparkplug_device_is_read_with_its_node_and_needs_a_birth()
    {
        var survey = new PlayedSurvey();
        foreach (var (node, skipped) in new[] { ("edge", 0), ("late", 1) })
        {
            var reports = new SparkplugReports();
            var messages = Enumerable.Range(0, 3).Select(at => reports.Next(string.Empty, 1_767_571_200_000 + at, [("Oven/Heat", 7 - at)]));
            foreach (var (at, message) in messages.Index().Skip(skipped))
            {
                survey.Survey.Add(new($"spBv1.0/works/{(at == 0 ? "DBIRTH" : "DDATA")}/{node}/oven", message.Payload), at);
            }
        }

        var proposal = survey.Propose();

        Assert.Contains(
            "'filter':'spBv1.0/works/+/edge/#','format':'sparkplug','deviceLevel':4,'fields':['Oven/Heat']",
            PlayedSurvey.Text(Assert.Single(proposal.Datasets).Telemetry),
            StringComparison.Ordinal
        );
        Assert.StartsWith("Sparkplug aliases without a birth", Assert.Single(proposal.LeftOut).Why, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cam/door", "\u00ff\u00d8\0\u0010", "binary")]
    [InlineData("log/door", "opened by hand", "text")]
    [InlineData("a/b", "{\"heat\":", "broken JSON")]
    [InlineData("a/b", "[\"x\",\"y\"]", "a list without names")]
    [InlineData("a/b", "21,5", "a decimal comma, or two values without names")]
    [InlineData("a/online", "true", "settings")]
    [InlineData("z/lamp", "{\"state\":\"ON\",\"brightness\":254,\"linkquality\":87}", "measures nothing")]
    [InlineData("homeassistant/sensor/a/config", "{\"expire_after\":5}", "descriptions")]
    [InlineData("zigbee2mqtt/bridge/health", "{\"load\":5}", "a program's own state")]
    [InlineData("zigbee2mqtt/heater/set", "{\"temperature\":5}", "commands")]
    [InlineData("a/\u001b[2J", "5", "no filter can name this topic")]
    public void What_is_not_read_has_its_reason(string topic, string bytes, string why)
    {
        var survey = new PlayedSurvey();
        survey.Survey.Add(new TopicMessage(topic, Encoding.Latin1.GetBytes(bytes)), 1);

        var proposal = survey.Propose();

        Assert.Empty(proposal.Datasets);
        Assert.Equal(why, Assert.Single(proposal.LeftOut.Concat(survey.Survey.Read().Skipped)).Why);
    }

    private static PlayedIntake IntakeOf(FoundDataset dataset)
    {
        dataset.Telemetry.Remove("name");
        return new(PlayedSurvey.Text(dataset.Telemetry)[1..^1]);
    }

    private static SensorProfile ProfileOf(string name) => SensorProfile.Read(Path.Combine(PlayedSurvey.Profiles, name, "profile.json"));

    private static string DeviceOf(string profile, string side) => $"{side}-{profile}";

    private static void Simulate(PlayedSurvey survey, string name, string side)
    {
        var sensor = new SensorSimulator(ProfileOf(name), DeviceOf(name, side), seed: 1, ["healthy"], dwellSeconds: 4);
        var messages = Enumerable.Range(0, int.MaxValue).Select(_ => sensor.Next().ToList()).Where(static step => step.Count > 0).Take(3);
        foreach (var (at, step) in messages.Index())
        {
            step.ForEach(message => survey.Survey.Add(new(message.Topic, message.Payload), at));
        }
    }
}
