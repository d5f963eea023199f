using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Channels;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>The entities of a device that show and control its alarms.</summary>
/// <remarks>Each entity that sends has its own <c>qos</c>: older versions of Home Assistant ignore that of the device.</remarks>
/// <param name="id">The device's id in Home Assistant.</param>
/// <param name="topicOf">Names the device's topics.</param>
internal sealed class AlarmEntities(string id, Func<LiveKind, string> topicOf)
{
    /// <summary>On while there is an alarm.</summary>
    public JsonObject Alarm() =>
        new()
        {
            ["p"] = "binary_sensor",
            ["uniq_id"] = $"{id}_alarm",
            ["name"] = "Alarm",
            ["dev_cla"] = "problem",
            ["val_tpl"] = "{{ 'ON' if value_json.alarm else 'OFF' }}",
            ["json_attr_t"] = topicOf(LiveKind.State),
            ["json_attr_tpl"] = "{{ {'text': value_json.text, 'covered': value_json.get('covered', false)} | to_json }}",
        };

    /// <summary>The state of the device's incident. Its id, start and headline are the attributes.</summary>
    public JsonObject Incident() =>
        new()
        {
            ["p"] = "sensor",
            ["uniq_id"] = $"{id}_incident",
            ["name"] = "Incident",
            ["val_tpl"] = "{{ value_json.get('incident', {}).get('state', 'closed') }}",
            ["json_attr_t"] = topicOf(LiveKind.State),
            ["json_attr_tpl"] = "{{ value_json.get('incident', {}) | to_json }}",
        };

    /// <summary>Closes the incident.</summary>
    public JsonObject Repaired() => Button("repaired", "Repaired");

    /// <summary>Off while the device is silent.</summary>
    public JsonObject Sending() =>
        new()
        {
            ["p"] = "binary_sensor",
            ["uniq_id"] = $"{id}_sending",
            ["name"] = "Sending",
            ["dev_cla"] = "connectivity",
            ["val_tpl"] = "{{ 'OFF' if value_json.silent else 'ON' }}",
        };

    /// <summary>The last value of one of the dataset's states.</summary>
    /// <param name="key">The entity's key.</param>
    public JsonObject State(string key, string name, string shown) =>
        new()
        {
            ["p"] = "sensor",
            ["uniq_id"] = $"{id}_{key}",
            ["name"] = shown,

            // Escaping keeps a name from ending the quoted text around it.
            ["val_tpl"] = $$$"""{{ value_json.get('states', {}).get('{{{JsonEncodedText.Encode(name)}}}', 'None') }}""",
        };

    /// <summary>Raises a test alarm.</summary>
    public JsonObject Test() => Button("test", "Test alarm");

    /// <summary>Off while the agent is lost. Unlike the other entities it stays available, so that an automation can report it.</summary>
    public JsonObject Agent(string aliveTopic) =>
        new()
        {
            ["p"] = "binary_sensor",
            ["uniq_id"] = $"{id}_agent",
            ["name"] = "Agent connected",
            ["dev_cla"] = "connectivity",
            ["stat_t"] = aliveTopic,
            ["val_tpl"] = "{{ 'ON' if value and value_json.state == 'online' else 'OFF' }}",
            ["avty_tpl"] = "{{ 'online' }}",
        };

    /// <summary>Pauses the device for 8 hours, or ends its pause.</summary>
    public JsonObject Pause() =>
        new()
        {
            ["p"] = "switch",
            ["uniq_id"] = $"{id}_pause",
            ["name"] = "Pause",
            ["cmd_t"] = topicOf(LiveKind.Command),
            ["qos"] = 1,
            ["pl_on"] = "pause 8h",
            ["pl_off"] = "resume",
            ["stat_on"] = "ON",
            ["stat_off"] = "OFF",
            ["val_tpl"] = "{{ 'ON' if value_json.get('paused') else 'OFF' }}",
        };

    /// <summary>On while a question is open. The question's fields are its attributes.</summary>
    public JsonObject Question() =>
        new()
        {
            ["p"] = "binary_sensor",
            ["uniq_id"] = $"{id}_question",
            ["name"] = "Question",
            ["val_tpl"] = "{{ 'ON' if value_json.get('question') else 'OFF' }}",
            ["json_attr_t"] = topicOf(LiveKind.Question),
            ["json_attr_tpl"] = "{{ value or '{}' }}",
        };

    private JsonObject Button(string command, string name) =>
        new()
        {
            ["p"] = "button",
            ["uniq_id"] = $"{id}_{command}",
            ["name"] = name,
            ["cmd_t"] = topicOf(LiveKind.Command),
            ["qos"] = 1,
            ["pl_prs"] = command,
        };
}
