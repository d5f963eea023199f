using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.HomeAssistant;

/// <summary>Builds the discovery message that describes all entities of a device to Home Assistant.</summary>
/// <param name="board">Names the topics.</param>
/// <param name="agent">The agent that watches the device.</param>
/// <seealso href="https://www.home-assistant.io/integrations/mqtt/#device-discovery-payload">Device discovery</seealso>
internal sealed class DeviceAnnouncement(ILiveBoard board, AgentId agent, MonitorRules terms)
{
    // Home Assistant shows this as unknown. As a select's state it lets the same answer be given twice.
    private const string Unknown = "None";

    private static readonly string s_version = typeof(DeviceAnnouncement).Assembly.GetName().Version?.ToString(3) ?? "0";

    /// <summary>Replaces the agent's name in the ids of devices and entities; null to use the agent's name.</summary>
    public string? Id { get; init; }

    /// <summary>The entities that were announced before.</summary>
    public AnnouncedEntities Entities { get; init; } = new([]);

    /// <summary>Receives a warning if something does not fit the message.</summary>
    public Action<string> Warn { get; init; } = static _ => { };

    /// <summary>Builds the message. If it is too long, measured values are left out from the end, then the classes and states.</summary>
    /// <param name="level">The device as a topic level.</param>
    /// <param name="name">The device's own name; <c>all</c> for all devices together, which have no values.</param>
    /// <param name="outputs">The model's outputs. People answer with the classes of the dataset, if it names any.</param>
    /// <param name="captions">The device's place, names and units; null for none.</param>
    public byte[] Of(string level, string name, ModelOutputs outputs, DeviceCaptions? captions = null)
    {
        captions ??= DeviceCaptions.None;
        var isOpen = terms.Model is null || (!outputs.IsAssumed && outputs.Classes.Count + outputs.Numbers.Count > 0);
        Entities.Numbers = isOpen ? AnnouncedNumbers.Of(outputs) : Entities.Numbers;
        var shown = isOpen ? outputs : Entities.Numbers?.AddTo(outputs) ?? outputs;
        var areChoices = true;
        while (true)
        {
            var components = Components(level, name, shown, areChoices, captions);
            if (isOpen && !IsShared(level, name))
            {
                Entities.AddRemovals(level, components);
            }

            var message = Message(level, name, captions.Place, components);
            if (message.Length <= LiveTopic.LongestListBytes || !areChoices)
            {
                Entities.Note(level, components, isOpen);
                return message;
            }

            areChoices = shown.Numbers.Count > 0;
            shown = shown with { Numbers = [.. shown.Numbers.Take(shown.Numbers.Count * 3 / 4)] };
            Warn(
                $"Home Assistant does not get all {(areChoices ? "measured values" : "classes and states")} of '{terms.Dataset}', "
                    + $"because an announcement has at most {LiveTopic.LongestListBytes} bytes. Use fewer or shorter names"
            );
        }
    }

    // Both are checked: a device named "all" has another level, and the only device of a dataset has another name.
    private static bool IsShared(string level, string name) => level == LiveTopic.All && name == LiveTopic.All;

    private string IdOf(string level)
    {
        var state = TextOf(level, LiveKind.State);
        return $"{state[..state.IndexOf('/', StringComparison.Ordinal)]}_{Id ?? agent.Value}_{terms.Dataset}_{level}";
    }

    private byte[] Message(string level, string name, string? place, JsonObject components) =>
        Encoding.UTF8.GetBytes(
            new JsonObject
            {
                ["dev"] = DeviceOf(level, name, place),
                ["o"] = new JsonObject { ["name"] = "FlameEdge", ["sw"] = s_version },
                ["avty_t"] = board.AliveTextOf(agent),
                ["avty_tpl"] = "{{ value_json.state | default('') }}",
                ["pl_avail"] = "online",
                ["pl_not_avail"] = "lost",
                ["stat_t"] = TextOf(level, LiveKind.State),
                ["qos"] = 1,
                ["cmps"] = components,
            }.ToJsonString()
        );

    private JsonObject DeviceOf(string level, string name, string? place)
    {
        var device = new JsonObject
        {
            ["ids"] = new JsonArray(IdOf(level)),
            ["name"] = IsShared(level, name) ? terms.Dataset : name,
            ["mf"] = "FlameEdge",
            ["mdl"] = terms.Dataset,
        };
        if (place is not null)
        {
            device["sa"] = place;
        }

        return device;
    }

    private JsonObject Components(string level, string name, ModelOutputs outputs, bool areChoices, DeviceCaptions captions)
    {
        var id = IdOf(level);
        var entities = new AlarmEntities(id, kind => TextOf(level, kind));
        var components = new JsonObject
        {
            ["alarm"] = entities.Alarm(),
            ["sending"] = entities.Sending(),
            ["test"] = entities.Test(),
            ["agent"] = entities.Agent(board.AliveTextOf(agent)),
        };
        if (IsShared(level, name))
        {
            return components;
        }

        components["pause"] = entities.Pause();
        components["incident"] = entities.Incident();
        components["repaired"] = entities.Repaired();
        if (terms.QuestionsPerDay > 0)
        {
            components["question"] = entities.Question();
        }

        foreach (var state in areChoices ? terms.States : [])
        {
            var key = DeviceName.LevelsOf(state).Select(static one => $"{one}_state").First(one => !components.ContainsKey(one));
            components[key] = entities.State(key, state, captions.NameOf(state));
        }

        AddValues(components, id, level, outputs, areChoices, captions);
        return components;
    }

    private void AddValues(JsonObject components, string id, string level, ModelOutputs outputs, bool areChoices, DeviceCaptions captions)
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
            NumberSensors.Add(components, id, outputs, captions);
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
                ["qos"] = 1,
                ["ops"] = ArrayOf(["usual", .. terms.Classes.Count > 0 ? terms.AllClasses : classes, "unusual"]),
                ["val_tpl"] = Unknown,
            };
        }
    }

    // If the sensor has a list of classes, Home Assistant ignores any other class and keeps showing the last one.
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
