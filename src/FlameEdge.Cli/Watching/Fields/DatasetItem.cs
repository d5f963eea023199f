using System.Text.Json.Nodes;
using FlameEdge.Live;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Cli.Watching.Fields;

/// <summary>A dataset and its monitor in the JSON of an agent's settings. Changes are made in place.</summary>
internal sealed record DatasetItem(JsonObject Telemetry, JsonObject? Monitor)
{
    private static readonly string[] s_lists = ["fields", "states", "counters"];

    public string Name => $"{Telemetry["name"]}";

    public TelemetrySettings Settings => new DatasetDraft(Telemetry).Settings;

    /// <summary>The measurements, and then the states.</summary>
    public List<string> Fields => [.. NamesIn("fields"), .. NamesIn("states")];

    public static List<DatasetItem> AllIn(JsonObject settings) =>
        [
            .. ItemsOf(settings["telemetry"])
                .Select(item => new DatasetItem(item, ItemsOf(settings["monitors"]).Find(one => $"{one["dataset"]}" == $"{item["name"]}"))),
        ];

    public DatasetItem Copy() => new(Telemetry.DeepClone().AsObject(), Monitor?.DeepClone().AsObject());

    /// <summary>Removes the dataset and its monitor from the settings.</summary>
    public void Remove()
    {
        Detach(Telemetry);
        Detach(Monitor);
    }

    /// <summary>Removes a field with its topic, its rule and its limits.</summary>
    public void Remove(string name)
    {
        foreach (var list in s_lists)
        {
            Detach((Telemetry[list] as JsonArray)?.FirstOrDefault(item => $"{item}" == name));
        }

        Detach(Telemetry["topics"]?[name]);
        Detach(Telemetry["decode"]?[name]);
        Detach(name == OpenAlarms.State ? Telemetry["alarmTopic"] : null);
        Detach(RuleOf(name));
        DeviceRulesOf(name).ForEach(static rule => Detach(rule.Json));
        LimitsOf(name).ForEach(Detach);
        if (NamesIn("fields").Count == 0)
        {
            Monitor?.Remove("model");
        }
    }

    /// <summary>Adds a field in the way in which <paramref name="source"/> reads and checks it.</summary>
    public void Add(string name, DatasetItem source)
    {
        foreach (var key in s_lists.Where(key => source.NamesIn(key).Contains(name)))
        {
            var list = (Telemetry[key] ??= new JsonArray()).AsArray();
            list.Insert(Math.Min(list.Count, source.NamesIn(key).IndexOf(name)), name);
        }

        if (source.Telemetry["topics"]?[name] is { } topic)
        {
            (Telemetry["topics"] ??= new JsonObject())[name] = topic.DeepClone();
        }

        DescribedKeys.Set(Telemetry, source.Telemetry["decode"]?[name]?.DeepClone(), "decode", name);
        DescribedKeys.Set(Telemetry, name == OpenAlarms.State ? source.Telemetry["alarmTopic"]?.DeepClone() : null, "alarmTopic");
        if (Monitor is not { } monitor)
        {
            return;
        }

        source.LimitsOf(name).ForEach(limit => (monitor["limits"] ??= new JsonArray()).AsArray().Add(limit.DeepClone()));
        source.DeviceRulesOf(name).ForEach(own => DescribedKeys.Set(monitor, own.Json?.DeepClone(), "devices", own.Device, "when", name));
        if (source.RuleOf(name) is { } rule)
        {
            ((monitor["alarm"] ??= new JsonObject())["when"] ??= new JsonObject())[name] = rule.DeepClone();
        }

        if (NamesIn("fields").SequenceEqual([name]) && source.Monitor?["model"] is { } model)
        {
            monitor.TryAdd("model", model.DeepClone());
        }
    }

    /// <summary>The name and the unit of a field in the monitor's <c>shown</c>; null for none.</summary>
    public LiveField? ShownOf(string name) =>
        Monitor?["shown"]?[name] is JsonObject shown ? new(shown["name"]?.ToString(), shown["unit"]?.ToString()) : null;

    /// <summary>Changes <see cref="ShownOf"/>. An empty text removes its key, and null keeps it.</summary>
    public void Describe(string name, LiveField shown)
    {
        Set("name", shown.Name?.Trim());
        Set("unit", shown.Unit?.Trim());

        void Set(string key, string? text)
        {
            if (text is "")
            {
                Detach(Monitor?["shown"]?[name]?[key]);
            }
            else
            {
                DescribedKeys.Set(Monitor ?? [], text, "shown", name, key);
            }
        }
    }

    private static List<JsonObject> ItemsOf(JsonNode? node) =>
        node is JsonObject lone ? [lone] : [.. (node as JsonArray ?? []).OfType<JsonObject>()];

    // A list or an object that becomes empty is removed too.
    private static void Detach(JsonNode? node)
    {
        if (node?.Parent is not { } parent)
        {
            return;
        }

        _ = parent is JsonArray list ? list.Remove(node) : parent.AsObject().Remove(node.GetPropertyName());
        if (parent is JsonArray { Count: 0 } or JsonObject { Count: 0 })
        {
            Detach(parent);
        }
    }

    private List<string> NamesIn(string key) => [.. (Telemetry[key] as JsonArray ?? []).Select(static name => $"{name}")];

    private JsonNode? RuleOf(string name) => Monitor?["alarm"]?["when"]?[name];

    private List<(string Device, JsonNode? Json)> DeviceRulesOf(string name) =>
        [.. (Monitor?["devices"] as JsonObject ?? []).Select(device => (device.Key, device.Value?["when"]?[name]))];

    private List<JsonObject> LimitsOf(string name) => ItemsOf(Monitor?["limits"]).FindAll(limit => $"{limit["field"]}" == name);
}
