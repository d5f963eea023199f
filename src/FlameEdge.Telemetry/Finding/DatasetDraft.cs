using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Products;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The immutable settings of a proposed dataset. Each change returns a new draft.</summary>
/// <param name="json">An item of <c>telemetry</c>. Its filters may begin with an empty level.</param>
internal sealed class DatasetDraft(JsonObject json)
{
    /// <summary>The sensor profile that the draft is based on; null for none.</summary>
    public KnownSender? Profile { get; init; }

    /// <summary>The rule of the product whose devices it reads; null for none.</summary>
    public ProductTopic? Product { get; init; }

    /// <summary>The raw signal that the draft reads; null for other values.</summary>
    public RawSignal? Signal { get; init; }

    /// <summary>The settings, which are not checked yet.</summary>
    public TelemetrySettings Settings => field ??= ToJson().Deserialize(TelemetryJson.Default.TelemetrySettings) ?? new();

    /// <summary>The topic filters that deliver values.</summary>
    public List<string> Filters => field ??= [.. FilterNodes(json).Select(static node => $"{node}").Distinct(StringComparer.Ordinal)];

    /// <summary>The levels at which all filters have a wildcard that may be replaced by a name.</summary>
    public IEnumerable<int> OpenLevels =>
        Enumerable
            .Range(0, Filters[0].Split('/').Length)
            .Where(level => Filters.TrueForAll(filter => filter.Split('/').ElementAtOrDefault(level) == "+"))
            .Where(level => level != SparkplugValues.KindLevel || Settings.Format != "sparkplug");

    /// <summary>Returns the filter in a form that the agent accepts. An empty first level becomes <c>+</c>.</summary>
    public static string Accepted(string filter) => filter.StartsWith('/') ? $"+{filter}" : filter;

    /// <summary>True if one of its filters matches.</summary>
    public bool Matches(string topic) => Filters.Exists(filter => TopicFilter.Matches(Accepted(filter), topic));

    /// <summary>Returns a copy with a name in place of the wildcard at the given level.</summary>
    public DatasetDraft Narrowed(int level, string name) =>
        WithFilters(filter => string.Join('/', filter.Split('/').Select((text, at) => at == level && text == "+" ? name : text)));

    /// <summary>Returns a copy with the given keys set. A null value removes the key.</summary>
    public DatasetDraft With(params (string Key, JsonNode? Value)[] keys)
    {
        var changed = json.DeepClone().AsObject();
        foreach (var (key, value) in keys)
        {
            if (value is null)
            {
                changed.Remove(key);
            }
            else
            {
                changed[key] = value.DeepClone();
            }
        }

        return new(changed)
        {
            Profile = Profile,
            Signal = Signal,
            Product = Product,
        };
    }

    /// <summary>Returns a copy whose wildcards do not read these topics.</summary>
    public DatasetDraft Without(IEnumerable<string> topics) =>
        topics.Except(Filters, StringComparer.Ordinal).Where(Matches).Select(Accepted).ToList() is [_, ..] matching
            ? With(("except", ListOf([.. Settings.Except ?? [], .. matching])))
            : this;

    /// <summary>Returns a copy with other fields. Plain values are expected on sibling topics.</summary>
    public DatasetDraft WithFields(IReadOnlyList<string> fields)
    {
        var draft = With(("fields", ListOf(fields)), ("counters", Settings.Counters.Count == 0 ? null : ListOf(fields)));
        if (json["decode"] is JsonObject decode)
        {
            var kept = decode
                .Where(one => fields.Contains(one.Key))
                .Select(static one => KeyValuePair.Create(one.Key, one.Value?.DeepClone()));
            draft = draft.With(("decode", new JsonObject(kept) is { Count: > 0 } left ? left : null));
        }

        if (json["topics"] is not JsonObject topics)
        {
            return draft;
        }

        var (known, topic) = topics.First();
        var place = $"/{topic}/".LastIndexOf($"/{known}/", StringComparison.Ordinal);
        return draft.With(
            (
                "topics",
                new JsonObject(
                    fields
                        .Concat(Settings.States ?? [])
                        .Distinct(StringComparer.Ordinal)
                        .Select(name => KeyValuePair.Create(name, TopicOf(name)))
                )
            )
        );

        JsonNode? TopicOf(string name) =>
            topics[name]?.DeepClone() ?? (place < 0 ? $"{topic}" : $"{topic}".Remove(place, known.Length).Insert(place, name));
    }

    /// <summary>Why the agent would refuse these settings; null if it accepts them.</summary>
    public string? Refusal() =>
        TelemetryReading.Read(Encoding.UTF8.GetBytes($"[{ToJson().ToJsonString()}]")).Refused is [var first, ..]
            ? $"{first.Key[(first.Key.IndexOf('.', StringComparison.Ordinal) + 1)..]}: {first.Why}"
            : null;

    /// <summary>The item of <c>telemetry</c>, with its name first.</summary>
    public JsonObject ToJson() =>
        new(
            Changed(Accepted)
                .OrderBy(static key => key.Key != "name")
                .Select(static key => KeyValuePair.Create(key.Key, key.Value?.DeepClone()))
        );

    private static JsonArray ListOf(IEnumerable<string> names) => new([.. names.Select(static name => (JsonNode?)name)]);

    private static IEnumerable<JsonNode> FilterNodes(JsonObject dataset) =>
        (dataset["topics"] as JsonObject ?? []).Select(static topic => topic.Value).Prepend(dataset["filter"]).OfType<JsonNode>();

    private DatasetDraft WithFilters(Func<string, string> change) =>
        new(Changed(change))
        {
            Profile = Profile,
            Signal = Signal,
            Product = Product,
        };

    private JsonObject Changed(Func<string, string> change)
    {
        var changed = json.DeepClone().AsObject();
        foreach (var node in FilterNodes(changed).Append(changed["offlineTopic"]).OfType<JsonNode>().ToList())
        {
            node.Parent![node.GetPropertyName()] = change($"{node}"); // The node is a member of an object, so it has a parent.
        }

        return changed;
    }
}
