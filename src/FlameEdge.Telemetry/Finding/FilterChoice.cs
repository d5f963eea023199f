using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Signals;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Narrows a dataset's filters until they match only the wanted topics. This may split it into several datasets.</summary>
/// <param name="allowed">The filters that the user has named.</param>
/// <param name="maxDevices">The maximum number of devices in one dataset.</param>
internal sealed class FilterChoice(IReadOnlyList<string> allowed, int maxDevices)
{
    /// <summary>Returns the datasets, each with its topics. Topics that no filter can separate are left out.</summary>
    /// <param name="draft">The dataset with its widest filters.</param>
    /// <param name="own">The topics that it should read.</param>
    /// <param name="blocked">The topics that it must not read.</param>
    public List<(DatasetDraft Draft, List<TopicTrial> Topics)> Parts(DatasetDraft draft, List<TopicTrial> own, List<TopicTrial> blocked)
    {
        blocked = blocked.FindAll(topic => draft.Matches(topic.Topic.Name));
        var isClean = blocked.Count == 0 && draft.Filters.TrueForAll(IsUsable);
        if (isClean && !HasTooMany(own))
        {
            return [(Completed(draft), own)];
        }

        // If no topic level divides the devices, they stay in one dataset, and the agent watches only some of them.
        var parts = Divided(draft, own, blocked);
        return parts.Count == 0 && isClean ? [(Completed(draft), own)] : parts;
    }

    private List<(DatasetDraft Draft, List<TopicTrial> Topics)> Divided(DatasetDraft draft, List<TopicTrial> own, List<TopicTrial> blocked)
    {
        var fewest = draft
            .OpenLevels.Select(level =>
                (Level: level, Parts: own.ToLookup(topic => topic.Topic.Name.Split('/')[level], StringComparer.Ordinal))
            )
            .Where(static choice => !choice.Parts.Contains(MeasurementLevels.Any))
            .OrderBy(static choice => choice.Parts.Count)
            .Take(1)
            .Where(static choice => choice.Parts.Count <= TelemetryReading.MaximumCount);
        return
        [
            .. fewest.SelectMany(choice =>
                choice.Parts.SelectMany(part => Parts(draft.Narrowed(choice.Level, part.Key), [.. part], blocked))
            ),
        ];
    }

    private bool HasTooMany(IEnumerable<TopicTrial> topics) =>
        topics.SelectMany(static topic => topic.Devices).Distinct(StringComparer.Ordinal).Skip(maxDevices).Any();

    /// <summary>True if the agent accepts a filter, and the user has named its topics.</summary>
    public bool IsUsable(string filter) =>
        TopicFilter.Problem(DatasetDraft.Accepted(filter)) is null && allowed.Any(wide => TopicFilter.Covers(wide, filter));

    private DatasetDraft Completed(DatasetDraft draft)
    {
        // The broker may refuse topics that the user has not named.
        if (draft.Settings.OfflineTopic is { } offline && !IsUsable(offline))
        {
            return draft.With(("offlineTopic", null));
        }

        // The birth and death messages of a Sparkplug node also apply to its devices.
        return
            draft.Settings.Format == "sparkplug"
            && draft.Filters[0].Split('/') is [_, _, _, _, "+"]
            && $"{draft.Filters[0][..^1]}#" is var whole
            && IsUsable(whole)
            ? draft.With(("filter", whole))
            : draft;
    }
}
