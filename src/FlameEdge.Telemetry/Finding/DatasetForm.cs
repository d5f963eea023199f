using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The dataset settings that must be equal on all agents that learn together.</summary>
/// <param name="Agent">The agent that has the dataset.</param>
/// <param name="Fields">The fields in their order.</param>
/// <param name="Keys">The other keys as JSON. They are not checked yet.</param>
internal sealed record DatasetForm(string Agent, IReadOnlyList<string> Fields, IReadOnlyList<(string Key, string Json)> Keys)
{
    /// <summary>The states that the agent watches in this dataset.</summary>
    public IReadOnlyList<string> States { get; init; } = [];

    /// <summary>The dataset's <c>rateHz</c>; null if it has none, or if the agent does not publish it.</summary>
    public double? RateHz { get; init; }

    /// <summary>Reads a <c>model</c> message; null if it lacks the fields or the window.</summary>
    /// <exception cref="InvalidOperationException">A value is of the wrong kind.</exception>
    public static DatasetForm? Of(string agent, JsonNode? model)
    {
        if (model?["fields"] is not JsonArray { Count: > 0 } fields || model["window"] is not JsonObject window)
        {
            return null;
        }

        (string Key, JsonNode? Value)[] keys = [("window", window), ("features", model["features"]), ("classes", model["datasetClasses"])];
        var given = keys.Where(static key => key.Value is JsonObject or JsonArray { Count: > 0 });
        return new(
            agent,
            [.. fields.Select(static name => $"{name}").Distinct(StringComparer.Ordinal)],
            [.. given.Select(static key => (key.Key, key.Value!.ToJsonString()))]
        )
        {
            RateHz = model["rateHz"]?.GetValue<double>(),
            States = [.. (model["states"] as JsonArray ?? []).Select(static name => $"{name}")],
        }; // The filter above keeps only keys that have a value.
    }

    /// <summary>
    /// Applies this form to a draft. Returns null if the agent would refuse the result, if a device would get no values, or if a signal
    /// would lose a field, its bursts or its rate.
    /// </summary>
    public DatasetDraft? ApplyTo(DatasetDraft draft, IReadOnlyList<TopicTrial> topics)
    {
        var copy = draft.WithFields(Fields).With([.. Keys.Select(static key => (key.Key, JsonNode.Parse(key.Json)))]);

        // Gateways that learn together need exactly the same rate.
        copy = draft.Signal?.RateHz is null || RateHz is null ? copy : copy.With(("rateHz", RateHz));
        if (copy.Refusal() is not null || !SignalSettings.Fits(draft, copy.Settings, RateHz))
        {
            return null;
        }

        var read = new DatasetTrial(copy.Settings, topics.Select(static topic => topic.Topic)).Topics;
        return topics.SelectMany(static topic => topic.Devices).Except(read.SelectMany(static topic => topic.Devices)).Any() ? null : copy;
    }
}
