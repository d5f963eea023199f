using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Cli.Watching.Fields;
using FlameEdge.Diagnostics;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Cli.Watching;

/// <summary>What the search needs to go on at the next start of <c>watch</c>.</summary>
/// <param name="Filters">The topic filters that the user has named.</param>
/// <param name="Added">The datasets that the search has added. What a person removes from the settings is not added again.</param>
internal sealed record SearchFile(IReadOnlyList<string> Filters, List<JsonObject> Added)
{
    /// <summary>The fields that people have left out on the page.</summary>
    public List<UnreadField> LeftOut { get; init; } = [];

    /// <summary>
    /// The keys that descriptions have added, by dataset. Null in the file of an older search, whose settings stay until <c>--again</c>.
    /// </summary>
    public Dictionary<string, DescribedKeys>? Described { get; init; } = [];

    /// <summary>The datasets whose fields the search must not add again.</summary>
    public IEnumerable<JsonObject> Earlier => Added.Concat(LeftOut.Select(static one => one.Source.Telemetry));

    /// <summary>Reads the file; null if there is none.</summary>
    /// <exception cref="TopologyException">The file is damaged.</exception>
    public static SearchFile? Read(string path)
    {
        try
        {
            return File.Exists(path) && JsonNode.Parse(File.ReadAllText(path)) is { } json
                ? new(
                    [.. (json["filters"]?.AsArray() ?? []).Select(static filter => $"{filter}")],
                    [.. (json["added"]?.AsArray() ?? []).OfType<JsonObject>()]
                )
                {
                    LeftOut = [.. (json["leftOut"]?.AsArray() ?? []).Select(FieldOf)],
                    Described = json["described"]
                        ?.AsObject()
                        .ToDictionary(static one => one.Key, static one => KeysOf(one.Value), StringComparer.Ordinal),
                }
                : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException or IOException)
        {
            throw new TopologyException($"{path} cannot be read: {error.Message.TrimEnd('.')}; search anew with --again");
        }
    }

    /// <summary>The file for a new search. It keeps only what people have chosen, unless that is damaged.</summary>
    public static SearchFile Anew(string path)
    {
        try
        {
            return Read(path) is { } kept ? kept with { Added = [], Described = kept.Described ?? [] } : new([], []);
        }
        catch (TopologyException)
        {
            return new([], []);
        }
    }

    /// <summary>Adds the datasets that people have left out wholly, so that the search gives their names and places to no others.</summary>
    public JsonObject Reserve(JsonObject settings)
    {
        var all = DatasetItem.AllIn(settings).Concat(LeftOut.Select(static one => one.Source));
        settings["telemetry"] = new JsonArray([
            .. all.DistinctBy(static one => one.Name, StringComparer.Ordinal).Select(static one => one.Telemetry.DeepClone()),
        ]);
        return settings;
    }

    public void Write(string path, SmallFiles files)
    {
        var json = new JsonObject
        {
            ["filters"] = new JsonArray([.. Filters.Select(static filter => (JsonNode?)filter)]),
            ["added"] = new JsonArray([.. Added.Select(static dataset => dataset.DeepClone())]),
            ["leftOut"] = new JsonArray([.. LeftOut.Select(JsonOf)]),
        };
        if (Described is not null)
        {
            json["described"] = new JsonObject(Described.Select(static one => KeyValuePair.Create(one.Key, (JsonNode?)JsonOf(one.Value))));
        }

        files.Write(path, Encoding.UTF8.GetBytes($"{json}\n"));
    }

    private static DescribedKeys KeysOf(JsonNode? json) => new(json?["telemetry"]?.AsObject() ?? [], json?["monitor"]?.AsObject() ?? []);

    private static JsonObject JsonOf(DescribedKeys keys) =>
        new() { ["telemetry"] = keys.Telemetry.DeepClone(), ["monitor"] = keys.Monitor.DeepClone() };

    private static UnreadField FieldOf(JsonNode? json) =>
        new($"{json?["field"]}", new(json?["telemetry"]?.AsObject() ?? [], json?["monitor"]?.AsObject()));

    private static JsonObject JsonOf(UnreadField one) =>
        new()
        {
            ["field"] = one.Name,
            ["telemetry"] = one.Source.Telemetry.DeepClone(),
            ["monitor"] = one.Source.Monitor?.DeepClone(),
        };
}
