using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>A job as the controller gives it to agents. Agents fetch it by its SHA-256.</summary>
internal sealed record JobDocument
{
    /// <summary>Name of the job.</summary>
    public required string Job { get; init; }

    /// <summary>The submission of the job.</summary>
    public required string Generation { get; init; }

    /// <summary>Number of this document.</summary>
    public required int Revision { get; init; }

    /// <summary>The job file as JSON, with the values of its parameters inserted.</summary>
    public required JsonElement Text { get; init; }

    /// <summary>All workers.</summary>
    public required IReadOnlyList<PlacedWorker> Workers { get; init; }

    /// <summary>SHA-256 of the files that the job names.</summary>
    public IReadOnlyDictionary<string, string> Files
    {
        get;
        init => field = value ?? new Dictionary<string, string>(StringComparer.Ordinal);
    } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Names of datasets on their agents, if the job uses other names.</summary>
    public IReadOnlyDictionary<string, string>? OnBoard { get; init; }

    /// <summary>SHA-256 of the checkpoint whose model the top aggregator starts from, if an earlier run of the job has left one.</summary>
    public string? Start { get; init; }

    /// <summary>
    /// In a job that repeats, the name under which trainers keep copies of rows: 12 hexadecimal digits. It is the same in all runs.
    /// </summary>
    public string? Series { get; init; }

    /// <summary>In a job that repeats, which of those copies this run learns. If it is missing, the run learns the newest ones.</summary>
    public CopyRuns? Copies { get; init; }
}

/// <summary>A worker and the agent that runs it.</summary>
/// <param name="Id">Name of the worker.</param>
/// <param name="Agent">Its agent.</param>
/// <param name="Dataset">Its dataset.</param>
/// <param name="Groups">Its group on each channel.</param>
/// <param name="Attempt">Number of this placement of the worker.</param>
internal sealed record PlacedWorker(
    string Id,
    string Agent,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Dataset,
    IReadOnlyDictionary<string, string> Groups,
    int Attempt
)
{
    /// <summary>Converts the worker to the plan that roles use.</summary>
    public WorkerPlan ToPlan() =>
        new()
        {
            Id = new WorkerId(Id),
            Role = new RoleName(Id[..Math.Max(0, Id.LastIndexOf('_'))]),
            Dataset = Dataset is null ? null : new DatasetId(Dataset),
            Agent = new AgentId(Agent),
            Groups = Groups.ToDictionary(group => new ChannelName(group.Key), group => new GroupName(group.Value)),
        };
}
