using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Texts;

/// <summary>The labels by which a job forms groups. A dataset that lacks one takes it from its agent.</summary>
/// <param name="text">The job as it was submitted, which may have any shape.</param>
/// <param name="agents">Finds the datasets that the job's names of agents mean.</param>
internal sealed class GroupLabels(JsonElement text, NamedAgents agents)
{
    public IReadOnlyList<string> Names { get; } =
    [
        .. JobText
            .PartsOf(JsonObject.Create(text), "channels")
            .Select(static channel => (channel["groupBy"] as JsonObject)?["label"]?.ToString())
            .OfType<string>()
            .Distinct(StringComparer.Ordinal),
    ];

    private JsonObject Job => field ??= JsonObject.Create(text) ?? [];

    private List<JsonObject> Patterns => field ??= [.. EntriesOf(Job).Where(static entry => entry["onBoard"] is not null)];

    /// <summary>Names the agents that lack a label, and the command that sets it; null if there are none.</summary>
    public static string? Advice(IReadOnlyList<(string Label, string Agent)> lacking)
    {
        if (lacking is not [var (label, first), ..])
        {
            return null;
        }

        var names = Placement.Names([.. lacking.Where(one => one.Label == label).Select(static one => one.Agent).Distinct()]);
        return $"the tag '{label}' is missing on {names}: set it with `flame-edge fleet config {first} --set labels.{label}=GROUP`";
    }

    /// <summary>The labels that the job's own datasets still need from their agents.</summary>
    public static List<(string Label, string Agent)> OpenIn(JobSpec? job) =>
        [.. from dataset in job?.Datasets.Values ?? [] where dataset.OpenLabel is not null select (dataset.OpenLabel, $"{dataset.Agent}")];

    /// <summary>Writes labels into the entries of the datasets that the job itself declares, so that all agents read them.</summary>
    /// <param name="inherited">The labels of each dataset, by its name in the job.</param>
    public static JsonElement AddTo(JsonElement text, IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? inherited)
    {
        if (inherited is null || JsonObject.Create(text) is not { } job)
        {
            return text;
        }

        foreach (var entry in EntriesOf(job))
        {
            var node = SettingsItem.Parse(JsonSerializer.SerializeToUtf8Bytes(entry, FleetJson.Default.JsonObject));
            var found =
                from dataset in DatasetDeclarations.Read(new(node.Position, [node]), "/", new()).Values
                from label in inherited.GetValueOrDefault(dataset.Id.Value) ?? dataset.Labels
                where !dataset.Labels.ContainsKey(label.Key)
                select (Dataset: dataset.Id.Value, Label: label.Key, label.Value);
            foreach (var (dataset, label, value) in found)
            {
                // A label that only some datasets of an entry have is a mapping by dataset.
                ((entry["labels"] ??= new JsonObject())[label] ??= new JsonObject())[dataset] = value;
            }
        }

        return JsonSerializer.SerializeToElement(job, FleetJson.Default.JsonObject);
    }

    /// <summary>A dataset's own labels, and those of its agent that form groups. Their values are names of groups.</summary>
    public IReadOnlyDictionary<string, string>? Inherit(IReadOnlyDictionary<string, string>? own, AgentBirth agent)
    {
        Dictionary<string, string>? all = null;
        foreach (var label in Names.Where(label => own?.ContainsKey(label) != true))
        {
            if (SafeName.From(agent.Labels.GetValueOrDefault(label) ?? string.Empty) is { } group)
            {
                all ??= own?.ToDictionary(StringComparer.Ordinal) ?? new(StringComparer.Ordinal);
                all[label] = group;
            }
        }

        return all ?? own;
    }

    /// <summary>Adds the labels that the job's own datasets can now take from their agents. Null if none is new.</summary>
    /// <param name="find">Gives the birth message of an agent; null if it is unknown.</param>
    /// <param name="before">The labels that were taken earlier, which do not change.</param>
    public Dictionary<string, IReadOnlyDictionary<string, string>>? Collect(
        JobSpec job,
        Func<string, AgentBirth?> find,
        IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? before = null
    )
    {
        Dictionary<string, IReadOnlyDictionary<string, string>>? all = null;
        foreach (var dataset in job.Datasets.Values.Where(static dataset => dataset.OpenLabel is not null))
        {
            var known = before?.GetValueOrDefault(dataset.Id.Value);
            if (find($"{dataset.Agent}") is { } agent && Inherit(known, agent) is { } labels && !ReferenceEquals(labels, known))
            {
                all ??= before?.ToDictionary(StringComparer.Ordinal) ?? new(StringComparer.Ordinal);
                all[dataset.Id.Value] = labels;
            }
        }

        return all;
    }

    /// <summary>A label that a dataset on board needs, and gets neither from its agent nor from the job; null if there is none.</summary>
    public string? LackOf(JoinedDataset dataset) =>
        Names.FirstOrDefault(label =>
            dataset.Labels?.ContainsKey(label) != true
            && Patterns.Exists(entry =>
                NamePattern.Matches($"{entry["onBoard"]}", dataset.Name)
                && agents.IsLearned(entry, dataset)
                && agents.ValueFor(dataset, (entry["labels"] as JsonObject)?[label]) is null
            )
        );

    private static IEnumerable<JsonObject> EntriesOf(JsonObject job) => (job["datasets"] as JsonArray)?.OfType<JsonObject>() ?? [];
}
