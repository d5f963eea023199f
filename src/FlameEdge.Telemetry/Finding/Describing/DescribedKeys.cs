using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>The keys of a dataset and of its monitor that follow from what its senders declare.</summary>
/// <param name="Telemetry">Keys for the item of <c>telemetry</c>.</param>
/// <param name="Monitor">Keys for the item of <c>monitors</c>.</param>
internal sealed record DescribedKeys(JsonObject Telemetry, JsonObject Monitor)
{
    public bool IsEmpty => Telemetry.Count + Monitor.Count == 0;

    /// <summary>Sets the value at a path of keys, and makes the objects on the way.</summary>
    public static void Set(JsonObject holder, JsonNode? value, params ReadOnlySpan<string> path)
    {
        foreach (var key in value is null ? [] : path[..^1])
        {
            holder = (holder[key] ??= new JsonObject()).AsObject();
        }

        if (value is not null)
        {
            holder[path[^1]] = value;
        }
    }

    /// <summary>A copy whose rules for devices include the monitor's own, which they would else replace.</summary>
    public DescribedKeys KeepingRulesOf(JsonObject? monitor)
    {
        var copy = Monitor.DeepClone().AsObject();
        var common = (monitor?["alarm"] as JsonObject)?["when"] as JsonObject;
        foreach (var (device, keys) in copy["devices"]?.AsObject() ?? [])
        {
            var own = ((monitor?["devices"] as JsonObject)?[device] as JsonObject)?["when"] as JsonObject;
            var rules = keys?["when"]?.AsObject() ?? [];
            foreach (var (name, rule) in rules.Where(one => own?[one.Key] is null).ToList())
            {
                if (ValueSet.Of(common?[name]) is { } earlier && ValueSet.Of(rule) is { } declared)
                {
                    rules.Remove(name);
                    Set(rules, earlier.Union(declared) is { } both && both != earlier ? both.ToJson() : null, name);
                }
            }
        }

        return this with
        {
            Monitor = copy,
        };
    }

    /// <summary>Adds the keys to the settings. What a person has set, changed or removed stays so, and no rule is changed.</summary>
    /// <param name="earlier">The keys that were added before; null for none.</param>
    /// <returns>All keys that have been added so far.</returns>
    public DescribedKeys AddTo(JsonObject telemetry, JsonObject? monitor, DescribedKeys? earlier)
    {
        var known = new DescribedKeys(earlier?.Telemetry.DeepClone().AsObject() ?? [], earlier?.Monitor.DeepClone().AsObject() ?? []);
        var hadAlarms = telemetry["alarmTopic"] is not null;
        var lacking = (Telemetry["topics"]?.AsObject() ?? []).Select(static one => one.Key).Where(name => !HasTopic(name)).ToList();
        Merge(Telemetry, telemetry, known.Telemetry, isRule: false);
        Merge(Monitor, monitor ?? [], known.Monitor, isRule: false);
        lacking.FindAll(HasTopic).ForEach(name => (telemetry["states"] ??= new JsonArray()).AsArray().Add((JsonNode)name));
        if (!hadAlarms && telemetry["alarmTopic"] is not null)
        {
            (telemetry["states"] ??= new JsonArray()).AsArray().Add((JsonNode)OpenAlarms.State);
            Set(monitor ?? [], new JsonObject { ["not"] = new JsonArray(OpenAlarms.None) }, "alarm", "when", OpenAlarms.State);
        }

        return known;

        bool HasTopic(string name) => (telemetry["topics"] as JsonObject)?[name] is not null;
    }

    // A rule is one value, also if it is an object.
    private static void Merge(JsonObject declared, JsonObject settings, JsonObject known, bool isRule)
    {
        foreach (var (key, value) in declared)
        {
            if (value is JsonObject inner && !isRule)
            {
                MergeObject(key, inner, settings, known);
            }
            else if (JsonNode.DeepEquals(settings[key], known[key]) && !(isRule && known[key] is { } rule && !IsExemption(rule)))
            {
                settings[key] = value?.DeepClone();
                known[key] = value?.DeepClone();
            }
        }
    }

    private static bool IsExemption(JsonNode rule) => ValueSet.Of(rule) is { Listed: [ValueSet.NoFault] };

    private static void MergeObject(string key, JsonObject declared, JsonObject settings, JsonObject known)
    {
        if (settings[key] is not (null or JsonObject) || known[key] is not (null or JsonObject))
        {
            return;
        }

        var own = settings[key]?.AsObject() ?? [];
        Merge(declared, own, (known[key] ??= new JsonObject()).AsObject(), isRule: key is "when" or "offlineWhen");
        if (own is { Count: > 0, Parent: null })
        {
            settings[key] = own;
        }
    }
}
