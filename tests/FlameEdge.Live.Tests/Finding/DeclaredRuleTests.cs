using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>The monitor's rules find a fault for the values for which Home Assistant shows one.</summary>
public sealed class DeclaredRuleTests
{
    private readonly PlayedSurvey _survey = new();

    [Theory]
    [InlineData("{{ 'ON' if value_json.s else 'OFF' }}", "ON", "true;1;2;-1;E4", "false;0;0.0;;null")]
    [InlineData("{{ 'OFF' if value_json.s else 'ON' }}", "ON", "false;0", "true;2")]
    [InlineData("{{ \"ON\" if not value_json['s'] else \"OFF\" }}", "ON", "false;0", "true;2")]
    [InlineData("{{ 'ON' if value_json.s == 'door open' else 'OFF' }}", "ON", "door open", "dooropen;shut")]
    [InlineData("{{ 'ON' if value_json.s == \"won't run\" else 'OFF' }}", "ON", "won't run", "wontrun")]
    [InlineData("{{ 'OFF' if (value_json.s == 0) else 'ON' }}", "ON", "1;2", "0")]
    [InlineData("{{ 'ON' if value_json.s != 'ok' else 'OFF' }}", "ON", "jam;2", "ok")]
    [InlineData("{{ 'ON' if value_json.s in [3, 'low oil'] else 'OFF' }}", "ON", "3;low oil", "0;1")]
    [InlineData("{{ 'ON' if value_json.s not in ['ok', 'idle'] else 'OFF' }}", "ON", "jam", "ok;idle")]
    [InlineData("{%- if value_json.s | lower == 'high' -%} is wet {% else %} dry {% endif %}", "is wet", "High", "low")]
    [InlineData("{{ 'ON' if value_json.s | int(0) else 'OFF' }}", "ON", "2", "0")]
    [InlineData("{{ value_json.s | bool }}", "True", "true;2;enable", "false;0;disable")]
    [InlineData("{{ value_json.s == 0 }}", "True", "0", "1")]
    [InlineData("{{ value_json.s | upper }}", "WET", "wet", "dry")]
    [InlineData("{{ value_json.s | default('dry') }}", "wet", "wet", "dry")]
    public void A_template_gives_the_rule_that_it_means(string template, string on, string faults, string normal)
    {
        Declare("box1", ("dev_cla", "problem"), ("val_tpl", template), ("pl_on", on));
        _survey.Send("io/box1", "{'s':0}");

        var rule = RuleOf(_survey.Single(), "box1", "s");

        Assert.All(faults.Split(';'), value => Assert.True(rule?.IsFault(value), value));
        Assert.All(normal.Split(';'), value => Assert.False(rule?.IsFault(value), value));
        Assert.Empty(_survey.Propose().Doubts);
    }

    [Theory]
    [InlineData("{{ 'ON' if value_json.leak > 3 else 'OFF' }}")]
    [InlineData("{{ 'ON' if value_json.leak | lower else 'OFF' }}")]
    [InlineData("{{ 'ON' if value_json.leak | string else 'OFF' }}")]
    [InlineData("{{ 'ON' if value_json.leak | upper == 'wet' else 'OFF' }}")]
    [InlineData("{{ 'ON' if value_json.leak | int(0, 16) == 16 else 'OFF' }}")]
    [InlineData("{{ 'ON' if value_json.leak | round == 1 else 'OFF' }}")]
    [InlineData("{{ 'ON' if value_json.leak.startswith('E') else 'OFF' }}")]
    [InlineData("{{ 'wet' if value_json.leak else 'dry' }}")]
    [InlineData("{{ value_json.leak | default('ON', true) }}")]
    [InlineData("{{ value_json.leak | bool(true) }}")]
    [InlineData("{{ value_json.leak | lower }}")]
    public void A_template_that_is_not_understood_gives_a_note_and_the_rule_of_its_name(string template)
    {
        Declare("box1", ("dev_cla", "moisture"), ("val_tpl", template), ("name", "Sump"));
        _survey.Send("io/box1", "{'leak':0}");

        var proposal = _survey.Propose();

        Assert.True(RuleOf(Assert.Single(proposal.Datasets), "box1", "leak")?.IsFault("true"));
        Assert.StartsWith("Sump on io/box1 is declared as a fault, but its", Assert.Single(proposal.Doubts), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{{ 'ON' if value else 'OFF' }}")]
    [InlineData("{{ 'ON' if value[0] == '1' else 'OFF' }}")]
    public void A_whole_message_is_a_text_and_no_truth_value(string template) => Assert.Null(ValueTemplate.Of(template)?.ValuesFor("ON"));

    [Fact]
    public void Each_of_several_sensors_on_one_field_counts()
    {
        Declare("box1", ("dev_cla", "smoke"), ("val_tpl", "{{ 'ON' if value_json.s == 'fire' else 'OFF' }}"));
        Declare("box1", ("dev_cla", "moisture"), ("val_tpl", "{{ 'ON' if value_json.s == 'wet' else 'OFF' }}"));
        Declare("box1", ("dev_cla", "gas"), ("val_tpl", "{{ 'ON' if 'gas' in value_json.s else 'OFF' }}"), ("name", "Gas"));
        _survey.Send("io/box1", "{'s':'ok'}");

        Assert.Equal(["fire", "wet"], RuleOf(_survey.Single(), "box1", "s")?.Values.Order(StringComparer.Ordinal));
        Assert.StartsWith("Gas on io/box1", Assert.Single(_survey.Propose().Doubts), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("binary_sensor", "problem", "s", "false")]
    [InlineData("binary_sensor", null, "fault", "false")]
    [InlineData("binary_sensor", "heat", "overtemperature", "false")]
    [InlineData("sensor", null, "leak", "0")]
    [InlineData("sensor", null, "error_code", "0")]
    public void A_diagnostic_value_that_is_a_fault_raises_an_alarm(string component, string? deviceClass, string name, string normal)
    {
        var json = $"'ent_cat':'diagnostic','dev_cla':{(deviceClass is null ? "null" : $"'{deviceClass}'")}";
        _survey.Send($"homeassistant/{component}/1/config", $"{{'stat_t':'io/box1','val_tpl':'{{{{ value_json.{name} }}}}',{json}}}");
        _survey.Send($"homeassistant/{component}/2/config", $"{{'stat_t':'yard/box2/{name}',{json}}}");
        _survey.Send("homeassistant/sensor/3/config", "{'stat_t':'io/box1','val_tpl':'{{ value_json.funk }}','ent_cat':'diagnostic'}");
        _survey.Send("io/box1", $"{{'{name}':{normal},'funk':71.5}}");
        _survey.Send($"yard/box2/{name}", normal);

        var proposal = _survey.Propose();

        Assert.Equal(2, proposal.Datasets.Count);
        Assert.All(proposal.Datasets, dataset => Assert.True(RuleOf(dataset, dataset.Devices[0], name)?.IsFault("1")));
        Assert.Contains(new("funk", "diagnostic"), proposal.LeftOut);
    }

    [Fact]
    public void A_door_is_exempt_from_the_rule_that_is_guessed_for_its_dataset_until_it_is_declared_a_fault()
    {
        Declare("box2", ("dev_cla", "door"), ("val_tpl", "{{ value_json.alarm }}"));
        _survey.Send("io/box1", "{'alarm':false}");
        _survey.Send("io/box2", "{'alarm':false}");

        var dataset = _survey.Single();

        Assert.True(RuleOf(dataset, "box1", "alarm")?.IsFault("true"));
        Assert.False(RuleOf(dataset, "box2", "alarm")?.IsFault("true"));

        Declare("box2", ("dev_cla", "smoke"), ("val_tpl", "{{ value_json.alarm }}"));
        var later = Assert.Single(_survey.Propose(dataset).Described).Keys;
        later.KeepingRulesOf(dataset.Monitor).AddTo(dataset.Telemetry, dataset.Monitor, dataset.Described);

        Assert.True(RuleOf(dataset, "box2", "alarm")?.IsFault("true"));
    }

    private static StateRule? RuleOf(FoundDataset dataset, string device, string name)
    {
        var monitor = Assert.Single(MonitorReading.Read(Encoding.UTF8.GetBytes($"[{dataset.Monitor}]")).Monitors);
        return FixedRules
            .RulesIn(monitor.Devices?.GetValueOrDefault(device)?.When)
            .Concat(FixedRules.StatesOf(monitor))
            .FirstOrDefault(rule => rule.Field == name);
    }

    private void Declare(string device, params (string Key, string Text)[] keys)
    {
        JsonObject json = new() { ["stat_t"] = $"io/{device}" };
        Array.ForEach(keys, one => json[one.Key] = one.Text);
        _survey.Survey.Add(new($"homeassistant/binary_sensor/{device}/{json["dev_cla"]}/config", Encoding.UTF8.GetBytes($"{json}")), 0);
    }
}
