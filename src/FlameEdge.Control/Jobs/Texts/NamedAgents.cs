using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Texts;

/// <summary>The agents that a job with data on board names in its groups and labels. A name stands for that agent's datasets.</summary>
/// <param name="text">The job as it was submitted, which may have any shape.</param>
/// <param name="replaced">Maps each replaced agent to its replacement; null for none.</param>
internal sealed class NamedAgents(JsonElement text, IReadOnlyDictionary<string, string>? replaced = null)
{
    private JsonObject Job => field ??= JsonObject.Create(text) ?? [];

    /// <summary>The names in the roles' <c>datasets</c> that are no entries of the job.</summary>
    public IEnumerable<string> Names =>
        Mentions.Except((Job["datasets"] as JsonArray)?.Select(static entry => $"{(entry as JsonObject)?["name"] ?? entry}") ?? []);

    private HashSet<string> Mentions => field ??= [.. JobText.PartsOf(Job, "roles").SelectMany(static role => NamesIn(role["datasets"]))];

    private HashSet<string> Agents => field ??= [.. Mentions.Select(LatestOf)];

    private ILookup<string?, string> Former =>
        field ??= (replaced?.Keys ?? []).ToLookup(string? (agent) => LatestOf(agent), StringComparer.Ordinal);

    /// <summary>The names in a list, or in one list for each group.</summary>
    public static IEnumerable<string> NamesIn(JsonNode? names) =>
        names switch
        {
            null => [],
            JsonObject groups => groups
                .Where(static group => !group.Key.StartsWith("//", StringComparison.Ordinal))
                .SelectMany(static group => NamesIn(group.Value)),
            JsonArray list => list.Select(static item => $"{item}"),
            _ => [$"{names}"],
        };

    /// <summary>The agent that has taken the place of this one, or this one.</summary>
    public string LatestOf(string agent) => LatestOf(agent, replaced);

    /// <inheritdoc cref="LatestOf(string)"/>
    public static string LatestOf(string agent, IReadOnlyDictionary<string, string>? replaced)
    {
        for (var steps = 0; replaced is not null && steps <= replaced.Count && replaced.TryGetValue(agent, out var next); steps++)
        {
            agent = next;
        }

        return agent;
    }

    /// <summary>True if a role learns from this dataset of an <c>onBoard</c> entry.</summary>
    public bool IsLearned(JsonObject entry, JoinedDataset dataset) =>
        Mentions.Count == 0
            ? $"{Job["evaluation"]}" != dataset.Id
            : Mentions.Contains($"{entry["name"]}") || Mentions.Contains(dataset.Id) || Agents.Contains(dataset.Agent ?? string.Empty);

    /// <summary>A dataset's value of an entry's label, which is one value for all or a mapping by agent; null if it has none.</summary>
    public string? ValueFor(JoinedDataset dataset, JsonNode? label) =>
        label is JsonObject byAgent
            ? Former[dataset.Agent]
                .Prepend(dataset.Agent ?? dataset.Id)
                .Append(dataset.Id)
                .Select(name => byAgent[name])
                .FirstOrDefault(static value => value is not null)
                ?.ToString()
            : label?.ToString();

    /// <summary>Names the agents that the groups wait for, and those that no group names; null if there are none.</summary>
    /// <param name="job">The job, for the names of its other datasets.</param>
    public string? Warning(IReadOnlyList<JoinedDataset> joined, JobSpec? job)
    {
        var present = joined
            .SelectMany(static dataset => (string?[])[dataset.Id, dataset.Agent])
            .Concat(job?.Datasets.Values.Where(static dataset => dataset.OnBoard is null).Select(static dataset => dataset.Id.Value) ?? [])
            .ToHashSet(StringComparer.Ordinal);
        string[] absent = [.. Names.Where(name => !present.Contains(SafeName.From(name)) && !present.Contains(LatestOf(name)))];
        JsonObject[] entries =
        [
            .. (Job["datasets"] as JsonArray)?.OfType<JsonObject>().Where(static entry => entry["onBoard"] is not null) ?? [],
        ];
        string[] unnamed =
        [
            .. from dataset in Names.Any() ? joined : []
            where $"{Job["evaluation"]}" != dataset.Id && !Array.Exists(entries, entry => IsLearned(entry, dataset))
            select dataset.Agent ?? dataset.Id,
        ];
        return absent.Length > 0 ? $"the job names {Placement.Names(absent)}, but no such agent has joined it with data on board"
            : unnamed.Length > 0 ? $"no group names {Placement.Names(unnamed)}, so the job does not learn from the data there"
            : null;
    }
}
