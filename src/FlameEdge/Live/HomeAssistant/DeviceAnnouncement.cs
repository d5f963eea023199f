using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Topology;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>What Home Assistant needs to show a device: one message for all its entities.</summary>
/// <param name="board">Names the topics.</param>
/// <param name="agent">Who watches the device.</param>
/// <param name="terms">What it is watched for.</param>
/// <seealso href="https://www.home-assistant.io/integrations/mqtt/#device-discovery-payload">Device discovery</seealso>
internal sealed class DeviceAnnouncement(ILiveBoard board, AgentId agent, MonitorTerms terms)
{
    // Home Assistant shows this as unknown. As a select's state it lets the same answer be given twice.
    private const string Unknown = "None";

    private static readonly string Version = typeof(DeviceAnnouncement).Assembly.GetName().Version?.ToString(3) ?? "0";

    /// <summary>The message.</summary>
    /// <param name="level">The device as a topic's level.</param>
    /// <param name="name">Its own name; <c>all</c> for all devices together, whose values are no device's.</param>
    /// <param name="outputs">What a model gives. People answer with the classes of the dataset, where it names any. Classes are left out where the message is too long with them, and measured values from the end.</param>
    public byte[] Of(string level, string name, ModelOutputs outputs)
    {
        var message = Of(level, name, outputs, areChoices: true);
        return message.Length <= BulletinTopic.MaximumRetainedBytes ? message
            : outputs.Numbers.Count > 0 ? Of(level, name, outputs with { Numbers = [.. outputs.Numbers.SkipLast(1)] })
            : Of(level, name, outputs, areChoices: false);
    }

    private byte[] Of(string level, string name, ModelOutputs outputs, bool areChoices)
    {
        var state = TextOf(level, LiveKind.State);
        var id = $"{state[..state.IndexOf('/', StringComparison.Ordinal)]}_{agent}_{terms.Dataset}_{level}";
        var components = new JsonObject
        {
            ["alarm"] = new JsonObject
            {
                ["p"] = "binary_sensor",
                ["uniq_id"] = $"{id}_alarm",
                ["name"] = "Alarm",
                ["dev_cla"] = "problem",
                ["val_tpl"] = "{{ 'ON' if value_json.alarm else 'OFF' }}",
                ["json_attr_t"] = state,
                ["json_attr_tpl"] = "{{ {'text': value_json.text} | to_json }}",
            },
            ["sending"] = new JsonObject
            {
                ["p"] = "binary_sensor",
                ["uniq_id"] = $"{id}_sending",
                ["name"] = "Sending",
                ["dev_cla"] = "connectivity",
                ["val_tpl"] = "{{ 'OFF' if value_json.silent else 'ON' }}",
            },
            ["test"] = new JsonObject
            {
                ["p"] = "button",
                ["uniq_id"] = $"{id}_test",
                ["name"] = "Test alarm",
                ["cmd_t"] = TextOf(level, LiveKind.Command),
                ["pl_prs"] = "test",
            },
        };
        if (name != LiveTopic.All)
        {
            AddValues(components, id, level, outputs, areChoices);
        }

        return Encoding.UTF8.GetBytes(new JsonObject
        {
            ["dev"] = new JsonObject { ["ids"] = new JsonArray(id), ["name"] = name == LiveTopic.All ? terms.Dataset : name, ["mf"] = "FlameEdge", ["mdl"] = terms.Dataset },
            ["o"] = new JsonObject { ["name"] = "FlameEdge", ["sw"] = Version },
            ["avty_t"] = board.AliveTextOf(agent),
            ["avty_tpl"] = "{{ value_json.state }}",
            ["pl_avail"] = "online",
            ["pl_not_avail"] = "lost",
            ["stat_t"] = state,
            ["qos"] = 1,
            ["cmps"] = components,
        }.ToJsonString());
    }

    private void AddValues(JsonObject components, string id, string level, ModelOutputs outputs, bool areChoices)
    {
        var classes = outputs.Classes;
        components["unusual"] = new JsonObject
        {
            ["p"] = "sensor",
            ["uniq_id"] = $"{id}_unusual",
            ["name"] = "Unusual",
            ["stat_cla"] = "measurement",
            ["val_tpl"] = $$$"""{{ value_json.unusual | default('{{{Unknown}}}') }}""",
        };
        if (outputs.Numbers.Count > 0)
        {
            // A sensor for the class, announced before the model was there, goes by this.
            components["class"] = new JsonObject { ["p"] = "sensor" };
            NumberSensors.Add(components, id, outputs);
        }
        else if (terms.Model is not null)
        {
            components["class"] = ClassOf(id, areChoices ? classes : []);
        }

        if (areChoices)
        {
            components["answer"] = new JsonObject
            {
                ["p"] = "select",
                ["uniq_id"] = $"{id}_answer",
                ["name"] = "What was it?",
                ["cmd_t"] = TextOf(level, LiveKind.Answer),
                ["ops"] = ArrayOf(["usual", .. (terms.Classes.Count > 0 ? terms.Classes : classes).DefaultIfEmpty("unusual")]),
                ["val_tpl"] = Unknown,
            };
        }
    }

    // With a list Home Assistant ignores a class that is not in it, and goes on showing the last one.
    private static JsonObject ClassOf(string id, IReadOnlyList<string> classes)
    {
        var sensor = new JsonObject
        {
            ["p"] = "sensor",
            ["uniq_id"] = $"{id}_class",
            ["name"] = "Class",
            ["val_tpl"] = $$$"""{{ value_json.class | default('{{{Unknown}}}') }}""",
        };
        if (classes.Count > 0)
        {
            sensor["dev_cla"] = "enum";
            sensor["ops"] = ArrayOf(classes);
        }

        return sensor;
    }

    private static JsonArray ArrayOf(IEnumerable<string> texts) => [.. texts.Distinct().Select(static text => (JsonNode)text)];

    private string TextOf(string level, LiveKind kind) => board.TextOf(new(agent, terms.Dataset, level, kind));
}
