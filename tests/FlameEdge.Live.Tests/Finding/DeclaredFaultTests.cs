using FlameEdge.Telemetry.Finding;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>Each fault that a sender declares gets a rule before it is sent for the first time.</summary>
public sealed class DeclaredFaultTests
{
    private const string Config = "homeassistant/binary_sensor/1/config";
    private const string Leak = "'stat_t':'io/box1','dev_cla':'moisture'";

    private readonly PlayedSurvey _survey = new();

    [Theory]
    [InlineData($"{Leak},'val_tpl':'{{{{ value_json.in4 }}}}'", "'when':{'in4':['ON']}")]
    [InlineData($"{Leak},'val_tpl':'{{{{ value_json.io.in4 }}}}'", "'when':{'io.in4':['ON']}")]
    [InlineData($"{Leak},'val_tpl':'{{{{ value_json.in4 }}}}','off_dly':90", "'when':{'in4':{'is':['ON'],'endsAfter':'90s'}}")]
    [InlineData($"{Leak},'val_tpl':'{{{{ iif(value_json.water_leak) }}}}'", "'when':{'water_leak':[true]}")]
    [InlineData("'stat_t':'cellar/box2','dev_cla':'smoke','val_tpl':'{{ value_json.in1 }}'", "'when':{'in1':['ON']}")]
    [InlineData("'stat_t':'cellar/box2/in1','dev_cla':'smoke'", "'when':{'in1':['ON']}")]
    public void A_fault_has_its_rule_from_the_start(string keys, string rule)
    {
        _survey.Send(Config, $"{{{keys}}}");
        _survey.Every(3, "io/box1", static at => $"{{'heat':{20 + (at % 3)}.5,'water_leak':false}}");

        Assert.Contains(rule, Proposed(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{{ value_json.a if value_json.a is defined else false }}")]
    [InlineData("{{value_json['a'] if value_json['a'] is defined and value_json['a'] is not none else 0}}")]
    [InlineData("{% if value_json.a is defined %}{{ value_json.a | float }}{% endif %}")]
    public void A_test_that_a_field_is_defined_leaves_its_value(string text) =>
        Assert.True(ValueTemplate.Of(text) is { Path: "a", IsUnchanged: true });

    [Fact]
    public void A_child_device_on_the_topic_of_its_hub_names_its_value()
    {
        _survey.Send(
            "homeassistant/device/hub/config",
            "{'stat_t':'io/box1','cdevs':[{'name':'Cellar',"
                + "'cmps':{'a':{'p':'binary_sensor','dev_cla':'gas','val_tpl':'{{value_json.in3}}'}}}]}"
        );
        _survey.Machine("io/box1");

        Assert.Contains("'when':{'in3':['ON']}", Proposed(), StringComparison.Ordinal);
        Assert.Contains("'in3':{'name':'Cellar'}", Proposed(), StringComparison.Ordinal);
    }

    [Fact]
    public void One_entity_names_the_device_for_all_with_its_id()
    {
        _survey.Send("homeassistant/sensor/1/config", "{'stat_t':'io/box1','val_tpl':'{{value_json.load}}','dev':{'ids':'x'}}");
        _survey.Send("homeassistant/sensor/2/config", "{'stat_t':'other','dev':{'ids':['x'],'name':'Mill','sa':'Barn'}}");
        _survey.Machine("io/box1");

        Assert.Contains("'name':'Mill','place':'Barn'", Proposed(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("all")]
    [InlineData("any")]
    public void Each_topic_of_a_list_of_availability_counts(string mode)
    {
        _survey.Send(Config, $"{{{Leak},'val_tpl':'{{{{value_json.in4}}}}','avty':[{{'t':'hub'}},{{'t':'link'}}],'avty_mode':'{mode}'}}");
        _survey.Machine("io/box1");

        var report = $"{{'topic':'link','is':['offline'],'others':[{{'topic':'hub','is':['offline']}}],'mode':'{mode}'}}";
        Assert.Contains(report, Proposed(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{{'Type':{0},'Body':{1}}}")]
    [InlineData("{{'Value':{{'Type':{0},'Body':{1}}}}}")]
    public void The_body_of_a_variant_of_OPC_UA_is_its_value(string form)
    {
        _survey.Every(3, "ua/mixer", at => $"{{'Feed':{Variant(11, $"{at % 3}.5")},'MotorFault':{Variant(1, "false")}}}");

        var dataset = _survey.Single();

        Assert.Equal(["Feed"], new DatasetDraft(dataset.Telemetry).Settings.Fields);
        Assert.Contains("'when':{'MotorFault':[true]}", PlayedSurvey.Text(dataset.Monitor), StringComparison.Ordinal);

        // An older search has stored the whole path.
        dataset.Telemetry["fields"]?[0] = form.Contains("Value", StringComparison.Ordinal) ? "Feed.Value.Body" : "Feed.Body";
        Assert.Empty(_survey.Propose(dataset).Datasets);

        string Variant(int type, string body) => string.Format(null, form, type, body);
    }

    private string Proposed() =>
        string.Concat(_survey.Propose().Datasets.Select(static one => PlayedSurvey.Text(one.Telemetry) + PlayedSurvey.Text(one.Monitor)));
}
