using System.Text.Json;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Texts;

/// <summary>A job as read for the current fleet. Its patterns are replaced with the datasets that agents have on board.</summary>
internal sealed class JobReading
{
    private readonly HashSet<RoleName> _tops = [];
    private readonly Dictionary<RoleName, RoleNeeds?> _needs = [];
    private readonly long _modelFileBytes;

    public JobReading(JobRecord record, IReadOnlyList<string> patterns)
    {
        _modelFileBytes = record.ModelFileBytes;
        var problems = new SpecProblems();
        var joined = record.IsByDevice ? record.Joined : [.. record.OnBoard.Select(JoinedDataset.Of)];
        var text = GroupLabels.AddTo(record.Text, record.InheritedLabels);
        Filled = patterns.Count == 0 ? text : JobText.Fill(text, joined, record.Replaced);
        var isEmpty = patterns.Count > 0 && !patterns.Any(pattern => joined.Exists(dataset => NamePattern.Matches(pattern, dataset.Name)));
        Job = isEmpty ? null : JobText.Read(Filled, problems);
        if (record.IsByDevice && Job is not null)
        {
            Filled = FleetRounds.AddTo(Filled, Job, record.MaxRounds);
            Job = JobText.OnDevices(JobText.Read(Filled, problems), joined, record.Replaced);
        }

        var open = GroupLabels.Advice(GroupLabels.OpenIn(Job));
        var known = Job ?? JobText.Read(record.Text, new());
        FleetSettings = known?.Fleet ?? new();
        LacksData = isEmpty;
        Unlabelled = open is null ? null : Job;
        Job = open is null ? Job : null;
        Fault = isEmpty
            ? $"no agent has a dataset {string.Join(" or ", patterns)} on board"
            : open ?? problems.All.Select(static one => $"{one}").FirstOrDefault();
        Warning = patterns.Count == 0 ? null : new NamedAgents(record.Text, record.Replaced).Warning(joined, known);
        _tops.UnionWith(Job?.Graph.Roles.Select(role => role.Name).Where(role => Placement.IsTop(Job, role)) ?? []);
    }

    /// <summary>The job file as JSON, with its patterns replaced by datasets.</summary>
    public JsonElement Filled { get; }

    /// <summary>The job that can be run; null while its patterns match nothing.</summary>
    public JobSpec? Job { get; }

    /// <summary>True while no dataset has joined for its patterns.</summary>
    public bool LacksData { get; }

    /// <summary>The job while it waits for labels of its agents; else null.</summary>
    public JobSpec? Unlabelled { get; }

    /// <inheritdoc cref="NamedAgents.Warning"/>
    public string? Warning { get; }

    /// <summary>Why the job cannot be run; null if it can.</summary>
    public string? Fault { get; }

    /// <summary>The job's fleet settings. They are known even while its patterns match nothing.</summary>
    public FleetSpec FleetSettings { get; }

    /// <summary>True if the worker's dataset is bound to one agent.</summary>
    public bool IsBound(WorkerRecord worker) =>
        worker.Dataset is { } dataset && Job?.Datasets.GetValueOrDefault(new(dataset))?.NameOnDevice is not null;

    /// <summary>True for a Canoe job. Its sites need no quorum.</summary>
    public bool HasSites => Job is { } job && FleetRounds.HasSites(job);

    /// <summary>True for a top aggregator.</summary>
    public bool IsTop(WorkerRecord worker) => _tops.Contains(worker.Role);

    /// <summary>True for a worker that learns from a dataset of its own.</summary>
    public bool IsLearner(WorkerRecord worker) => worker.Dataset is not null && !IsTop(worker);

    /// <summary>What a worker's role needs; null if the job cannot be run.</summary>
    public RoleNeeds? NeedsOf(WorkerRecord worker) =>
        _needs.TryGetValue(worker.Role, out var known) ? known : _needs[worker.Role] = NeedsOf(worker.Role);

    private RoleNeeds? NeedsOf(RoleName name) =>
        Job?.Graph.Roles.FirstOrDefault(role => role.Name == name) is { } role ? new(Job, role, _modelFileBytes) : null;
}
