using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Telemetry.Readings;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Senders with the same states, and the settings that watch those.</summary>
/// <param name="group">The senders, with their states as their fields.</param>
internal sealed class StateGroup(SourceGroup group)
{
    private readonly ILookup<string, FieldTrace> _states = group
        .Sources.SelectMany(static source => source.Fields)
        .OrderBy(static state => StateNames.RuleOf(state) is null)
        .ToLookup(static state => state.Name, StringComparer.Ordinal);

    /// <summary>The names of the states, those that can raise an alarm first.</summary>
    public List<string> Names => [.. _states.Select(static state => state.Key)];

    /// <summary>The topics of the senders.</summary>
    public HashSet<string> Topics { get; } =
    [.. group.Sources.SelectMany(static source => source.Topics).Select(static topic => topic.Name)];

    private TelemetrySettings Own => field ??= GroupSettings.OfStates(group, Names).Settings;

    private HashSet<string> Devices => field ??= [.. Topics.Select(new DeviceNames(Own).Of)];

    /// <summary>A dataset with only these states. It gets the senders' availability topic, if the survey has seen one.</summary>
    public DatasetDraft Alone(List<SurveyedTopic> all)
    {
        var draft = GroupSettings.OfStates(group, [.. Names.Take(TelemetryChecks.MaximumFields)]);
        var device = string.Join('/', group.Pattern().Take(draft.Settings.DeviceLevel + 1 ?? 0));
        string[] filters = [$"{device}/availability", $"{device}/status", $"{device}/LWT"];
        var offline = Array.Find(filters, filter =>
            device.Length > 0
            && !device.Contains(SensorSource.FieldPlace, StringComparison.Ordinal)
            && !draft.Filters.Contains(filter)
            && all.Exists(topic => TopicFilter.Matches(filter, topic.Name) && IsAvailability(topic))
        );
        return draft.With(("offlineTopic", offline));
    }

    /// <summary>A dataset of measurements with these states added; null if its messages come from other senders.</summary>
    public DatasetDraft? Beside(FoundDataset dataset)
    {
        // A trial reads thousands of topics, so most datasets must be ruled out before it.
        var isNear =
            Own.Topics.Count > 0
                ? Devices.Overlaps(dataset.Devices)
                : dataset.Topics.Overlaps(Topics) || (dataset.IsOfProduct && group.Sources[0].Product is not null);
        if (!isNear)
        {
            return null;
        }

        var draft = new DatasetDraft(dataset.Telemetry);
        var isPlain = Own.Topics.Count > 0;
        var fits = isPlain
            ? draft.Settings.Filter.Length == 0 && Own.DeviceLevels.SequenceEqual(draft.Settings.DeviceLevels)
            : Own.Format == draft.Settings.Format
                && (Own.DevicesIn, Own.ReadingsIn) == (draft.Settings.DevicesIn, draft.Settings.ReadingsIn)
                && Topics.Any(draft.Matches);
        if (!fits)
        {
            return null;
        }

        draft = draft.With(
            ("states", new JsonArray([.. (draft.Settings.States ?? []).Union(Names).Select(static name => (JsonNode?)name)]))
        );

        // A profile may give each field the same topic in place of a filter.
        if (isPlain || draft is { Settings.Filter: "", Filters: [_] })
        {
            var topics =
                from name in draft.Settings.ReadFields.Distinct(StringComparer.Ordinal)
                let topic = draft.Settings.Topics.GetValueOrDefault(name) ?? Own.Topics.GetValueOrDefault(name) ?? draft.Filters[0]
                select KeyValuePair.Create(name, (JsonNode?)topic);
            draft = draft.With(("topics", new JsonObject(topics)));
        }

        return draft.Refusal() is null ? draft : null;
    }

    /// <summary>Writes the states' rules into the monitor of a dataset that reads them.</summary>
    public void AddRules(FoundDataset dataset)
    {
        foreach (var state in _states.Take(TelemetryChecks.MaximumFields))
        {
            // A declared rule holds for one device only, so DatasetDescriber writes it.
            if (
                state.FirstOrDefault(static trace =>
                    trace.Description is not { Subject.Length: > 0, Faults: not null } && trace.Meaning == trace.Name
                ) is
                { } guessed
            )
            {
                StateNames.AddRule(dataset.Monitor, guessed);
            }
        }
    }

    private static bool IsAvailability(SurveyedTopic topic) =>
        Array.TrueForAll(topic.Messages, static message => OfflineText.IsOffline(message.Payload.Span) is not null);
}
