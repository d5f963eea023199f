using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Feeding;

/// <summary>A dataset of <c>AddReadings</c>, written as an item of an agent's list <c>telemetry</c>.</summary>
internal sealed class ReadingDataset
{
    /// <summary>The method that messages name as the place of the item.</summary>
    public const string Place = "AddReadings";

    // All other keys describe topics and messages.
    private static readonly string[] s_keys =
    [
        "fields",
        "states",
        "rateHz",
        "window",
        "features",
        "bands",
        "classes",
        "label",
        "ahead",
        "lags",
        "hold",
        "counters",
        "operatingPoint",
        "reservoir",
        "maxDevices",
    ];

    private readonly byte[] _json;

    /// <exception cref="ArgumentException">The name is not valid, or a setting is one for MQTT.</exception>
    public ReadingDataset(string dataset, Action<TelemetrySettings>? configure)
    {
        if (!SafeName.IsSafe(dataset))
        {
            throw new ArgumentException(
                $"'{dataset}' cannot name a dataset: write 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes",
                nameof(dataset)
            );
        }

        var settings = new TelemetrySettings { Name = dataset };
        var usual = JsonOf(settings);
        configure?.Invoke(settings);
        var item = Changes(JsonOf(settings), usual);
        if ((settings.Label?.Topic is null ? item.Select(static key => key.Key).Except(s_keys).FirstOrDefault() : "label.topic") is { } key)
        {
            throw new ArgumentException(
                $"'{key}' has no effect on '{dataset}', because a program writes its readings. Remove it",
                nameof(configure)
            );
        }

        Name = dataset;
        _json = JsonSerializer.SerializeToUtf8Bytes(WithDefaults(item, dataset), FeedingJson.Default.JsonObject);
    }

    public string Name { get; }

    /// <summary>The item. Each call gives a new one.</summary>
    public SpecNode Item => JsonSpecReader.Read(_json, Place, new())!; // The JSON was serialized, so Read does not return null.

    private static JsonObject JsonOf(TelemetrySettings settings) =>
        JsonSerializer.SerializeToNode(settings, TelemetryJson.Default.TelemetrySettings) as JsonObject ?? [];

    // The keys that differ from the defaults, without nulls.
    private static JsonObject Changes(JsonObject given, JsonObject? usual)
    {
        var changes = new JsonObject();
        foreach (var (key, value) in given.Where(one => one.Value is not null && !JsonNode.DeepEquals(one.Value, usual?[one.Key])))
        {
            changes[key] = value switch
            {
                JsonObject inner => Changes(inner, usual?[key] as JsonObject),
                JsonArray list => new JsonArray([
                    .. list.Select(static one => one is JsonObject inner ? Changes(inner, null) : one?.DeepClone()),
                ]),
                _ => value?.DeepClone(),
            };
        }

        return changes;
    }

    private static JsonObject WithDefaults(JsonObject item, string name)
    {
        item["name"] = name;
        item["filter"] = ProgramKeys.Topic;
        item["deviceField"] = ProgramKeys.Device;
        item["timeField"] = ProgramKeys.Time;
        item["timeUnitSeconds"] = 1;
        if (item["fields"] is null && item["states"] is null)
        {
            item["fields"] = new JsonArray(ReadingFields.Unknown);
        }

        if (item["window"] is null)
        {
            // One value has no deviation and no shape.
            item["window"] = new JsonObject { ["samples"] = 1 };
            item["features"] ??= new JsonArray("mean");
        }

        return item;
    }
}
