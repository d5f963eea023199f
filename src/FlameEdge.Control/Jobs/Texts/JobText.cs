using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Checks;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Texts;

/// <summary>Reads and checks a submitted job, and replaces its patterns with the datasets that agents have on board.</summary>
internal static class JobText
{
    /// <summary>Largest text accepted, in bytes.</summary>
    public const int MaximumBytes = 4 << 20;

    private const string File = "job";

    private static readonly KindCatalog s_allKinds = new KindCatalog().AmongOthers();

    /// <summary>
    /// Reads the job; null if it has <paramref name="problems"/>. Programs are not checked here, because only agents have them.
    /// </summary>
    public static JobSpec? Read(JsonElement text, SpecProblems problems)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(text, FleetJson.Default.JsonElement);
        return JsonSpecReader.Read(bytes, File, problems) is { } root ? JobReader.Read(root, "/", [], null, s_allKinds, problems) : null;
    }

    /// <summary>The patterns of the job's <c>onBoard</c> entries.</summary>
    public static IReadOnlyList<string> Patterns(JsonElement text) =>
        [
            .. (JsonObject.Create(text)?["datasets"] as JsonArray)
                ?.OfType<JsonObject>()
                .Select(entry => entry["onBoard"]?.ToString())
                .OfType<string>()
                ?? [],
        ];

    /// <summary>True for a Canoe job on live data.</summary>
    public static bool IsLive(JsonElement text) =>
        text.ValueKind == JsonValueKind.Object
        && text.TryGetProperty("canoe", out var canoe)
        && canoe.ValueKind == JsonValueKind.Object
        && canoe.TryGetProperty("live", out var live)
        && string.Equals(live.ToString(), bool.TrueString, StringComparison.OrdinalIgnoreCase);

    /// <summary>True for a job that only scores its model file.</summary>
    public static bool OnlyScores(JsonElement text) => double.TryParse(ValueOf(text, "rounds", "count"), out var count) && count == 0;

    /// <summary>The model's kind in lower case; null if the job names none.</summary>
    public static string? KindOfModel(JsonElement text) => ValueOf(text, "model", "kind")?.ToLowerInvariant();

    /// <summary>The value of a key in a section; null if either is missing.</summary>
    public static string? ValueOf(JsonElement text, string section, string key) =>
        (JsonObject.Create(text)?[section] as JsonObject)?[key]?.ToString();

    /// <summary>The names of the job's datasets that are not <c>onBoard</c> entries.</summary>
    public static IEnumerable<string> OwnDatasets(JsonElement text) =>
        (JsonObject.Create(text)?["datasets"] as JsonArray)
            ?.OfType<JsonObject>()
            .Where(entry => entry["onBoard"] is null)
            .Select(entry => entry["name"]?.ToString())
            .OfType<string>()
        ?? [];

    /// <summary>Checks a job even if its agents are not online yet. A pattern that matches no dataset is checked with an example.</summary>
    public static JobSpec? Check(JsonElement text, IReadOnlyList<DatasetOnBoard> onBoard, SpecProblems problems)
    {
        // Invalid patterns are checked as written. Examples get every label that the job needs, because a missing label is no error here.
        var agents = new NamedAgents(text);
        var groups = new GroupLabels(text, agents);
        var labels = groups.Names.ToDictionary(static label => label, static _ => DatasetLabels.AnyGroup, StringComparer.Ordinal);
        var patterns = Patterns(text);
        var known = onBoard.Where(dataset => groups.LackOf(JoinedDataset.Of(dataset)) is null).ToList();
        var examples = patterns
            .Where(pattern => !known.Exists(dataset => NamePattern.Matches(pattern, dataset.Name)))
            .Select(pattern => new DatasetOnBoard(pattern.Replace('*', 'x'), null, labels));
        var names = new DatasetNames(OwnDatasets(text));
        var joined = known
            .Concat(examples)
            .Select(dataset => new JoinedDataset(names.For(dataset.Name, "device"), dataset.Name, null, dataset.Labels))
            .ToList();

        // The reader itself takes a name in a group for an agent that will join.
        var isAsWritten = patterns.Count == 0 || patterns.Any(pattern => !NamePattern.IsOne(pattern)) || agents.Names.Any();
        return Read(isAsWritten ? text : WithoutQuorum(Fill(text, joined)), problems);
    }

    /// <summary>
    /// Replaces each <c>onBoard</c> entry with the datasets that match it, in the given order. An entry without a match is left out.
    /// </summary>
    /// <param name="replaced">Maps each replaced agent to its replacement; null for none.</param>
    public static JsonElement Fill(
        JsonElement text,
        IReadOnlyList<JoinedDataset> onBoard,
        IReadOnlyDictionary<string, string>? replaced = null
    )
    {
        if (JsonObject.Create(text) is not { } job || job["datasets"] is not JsonArray datasets)
        {
            return text;
        }

        var agents = new NamedAgents(text, replaced);
        var made = new Dictionary<string, string[]>(StringComparer.Ordinal);
        var filled = new JsonArray();
        foreach (var entry in datasets)
        {
            if (entry is not JsonObject pattern || pattern["onBoard"] is not JsonValue value)
            {
                filled.Add(entry?.DeepClone());
                continue;
            }

            var found = onBoard.Where(dataset => NamePattern.Matches(value.ToString(), dataset.Name)).ToList();
            made[pattern["name"]?.ToString() ?? ""] =
            [
                .. found.OrderBy(dataset => !agents.IsLearned(pattern, dataset)).Select(dataset => dataset.Id),
            ];
            found.ForEach(dataset => filled.Add((JsonNode)Entry(dataset, pattern, agents)));
        }

        if (made.Count == 0)
        {
            return text;
        }

        job["datasets"] = filled;
        foreach (var entry in filled.OfType<JsonObject>())
        {
            PointToOne(entry, made);
        }

        var named = DatasetsOfAgents(agents, onBoard, filled);
        var all = made.UnionBy(named, static one => one.Key).ToDictionary(StringComparer.Ordinal);
        foreach (var role in PartsOf(job, "roles").Where(static role => role["datasets"] is not null))
        {
            // A group of agents gets its workers when the first of them joins.
            role["datasets"] = role["datasets"] is JsonObject groups
                ? new JsonObject(
                    from part in groups
                    let names = Named(part.Value, all)
                    where names.Count > 0 || !NamedAgents.NamesIn(part.Value).Any(named.ContainsKey)
                    select KeyValuePair.Create(part.Key, (JsonNode?)names)
                )
                : Named(role["datasets"], all);
        }

        return JsonSerializer.SerializeToElement(job, FleetJson.Default.JsonObject);
    }

    /// <summary>
    /// Returns the job with each joined dataset bound to its agent, and with replaced agents changed to their replacements.
    /// </summary>
    public static JobSpec? OnDevices(JobSpec? job, IReadOnlyList<JoinedDataset> joined, IReadOnlyDictionary<string, string> replaced)
    {
        var devices = joined.ToDictionary(dataset => new DatasetId(dataset.Id));
        return job is null || joined.Count + replaced.Count == 0
            ? job
            : job with
            {
                Datasets = job.Datasets.ToDictionary(
                    dataset => dataset.Key,
                    dataset =>
                        devices.GetValueOrDefault(dataset.Key) is { Agent: { } agent } known
                            ? dataset.Value with
                            {
                                Agent = new AgentId(agent),
                                NameOnDevice = known.Name,
                            }
                            : dataset.Value with
                            {
                                Agent = dataset.Value.Agent is { } named ? new AgentId(NamedAgents.LatestOf(named.Value, replaced)) : null,
                            }
                ),
            };
    }

    /// <summary>True if two texts differ in their <c>rounds</c>.</summary>
    public static bool HasOtherRounds(JsonElement running, JsonElement wanted) =>
        !JsonNode.DeepEquals(JsonObject.Create(running)?["rounds"], JsonObject.Create(wanted)?["rounds"]);

    /// <summary>
    /// The top-level keys in which two texts differ. The datasets, the rounds and the section <c>fleet</c> are ignored, because they may
    /// change while a job runs.
    /// </summary>
    public static IReadOnlyList<string> Differences(JsonElement running, JsonElement wanted)
    {
        var one = Fixed(running);
        var other = Fixed(wanted);
        return
        [
            .. one.Select(pair => pair.Key)
                .Union(other.Select(pair => pair.Key), StringComparer.Ordinal)
                .Where(key => !JsonNode.DeepEquals(one[key], other[key]))
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>The roles or the channels of a text that is not checked yet, and may have any shape.</summary>
    public static IEnumerable<JsonObject> PartsOf(JsonObject? job, string name) =>
        ((job?["topology"] as JsonObject)?[name] as JsonArray)?.OfType<JsonObject>() ?? [];

    // The name of a dataset counts before that of an agent.
    private static Dictionary<string, string[]> DatasetsOfAgents(NamedAgents agents, IReadOnlyList<JoinedDataset> onBoard, JsonArray filled)
    {
        if (!agents.Names.Any())
        {
            return [];
        }

        var entries = SettingsItem.Parse(Encoding.UTF8.GetBytes(filled.ToJsonString()));
        var datasets = DatasetDeclarations.Read((SpecSequence)entries, "/", new(), s_allKinds);
        var byAgent = onBoard.ToLookup(static dataset => dataset.Agent, static dataset => dataset.Id, StringComparer.Ordinal);
        return agents
            .Names.Where(name => !datasets.ContainsKey(new(SafeName.From(name) ?? name)))
            .ToDictionary(static name => name, name => byAgent[agents.LatestOf(name)].ToArray(), StringComparer.Ordinal);
    }

    private static JsonObject Fixed(JsonElement text)
    {
        var job = JsonObject.Create(text) ?? [];
        foreach (var key in new[] { "datasets", "rounds", "fleet", "description" })
        {
            job.Remove(key);
        }

        foreach (var role in PartsOf(job, "roles"))
        {
            role.Remove("datasets");
            role.Remove("description");
        }

        return job;
    }

    // A quorum above the current number of workers is no error, because the job waits for more agents.
    private static JsonElement WithoutQuorum(JsonElement text)
    {
        if (
            JsonObject.Create(text) is not { } job
            || job["rounds"] is not JsonObject rounds
            || rounds["quorum"]?.GetValueKind() != JsonValueKind.Number
        )
        {
            return text;
        }

        rounds.Remove("quorum");
        return JsonSerializer.SerializeToElement(job, FleetJson.Default.JsonObject);
    }

    private static JsonObject Entry(JoinedDataset dataset, JsonObject pattern, NamedAgents agents)
    {
        // The job's labels override the agents' labels.
        var all = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (label, value) in dataset.Labels ?? new Dictionary<string, string>(StringComparer.Ordinal))
        {
            all[label] = value;
        }

        foreach (var (label, value) in pattern["labels"] as JsonObject ?? [])
        {
            if (value is not JsonObject || agents.ValueFor(dataset, value) is not null)
            {
                all[label] = agents.ValueFor(dataset, value) ?? "";
            }
        }

        var entry = new JsonObject { ["name"] = dataset.Id };
        if (all.Count > 0)
        {
            entry["labels"] = new JsonObject(all.Select(pair => KeyValuePair.Create(pair.Key, (JsonNode?)JsonValue.Create(pair.Value))));
        }

        foreach (var key in new[] { "holdOut", "standardize" })
        {
            if (pattern[key] is { } value)
            {
                entry[key] = value.DeepClone();
            }
        }

        return entry;
    }

    // All datasets of an entry share one scale, so the first represents them. If there is none, the job waits and the scale is not read.
    private static void PointToOne(JsonObject entry, Dictionary<string, string[]> made)
    {
        if (entry["standardize"] is JsonObject standardize && made.TryGetValue(standardize["like"]?.ToString() ?? "", out var names))
        {
            entry.Remove("standardize");
            if (names is [var first, ..])
            {
                entry["standardize"] = new JsonObject { ["like"] = first };
            }
        }
    }

    private static JsonArray Named(JsonNode? names, Dictionary<string, string[]> made) =>
        new([
            .. NamedAgents
                .NamesIn(names)
                .SelectMany(name => made.TryGetValue(name, out var all) ? all : [name])
                .Select(name => (JsonNode?)JsonValue.Create(name)),
        ]);
}
