using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Rounds;

namespace FlameEdge.Control.Jobs;

/// <summary>The state of a job on a fleet. The controller publishes it at each change.</summary>
public sealed record JobStatus
{
    /// <summary>Name of the job.</summary>
    public required string Job { get; init; }

    /// <summary>The submission of the job: 12 hexadecimal digits.</summary>
    public required string Generation { get; init; }

    /// <summary>The job's phase.</summary>
    public required JobPhase State { get; init; }

    /// <summary>The reason for the phase, as readable text. For a completed job, it lists the doubts about the model.</summary>
    public string? Reason { get; init; }

    /// <summary>The last completed round.</summary>
    public int Round { get; init; }

    /// <summary>Number of rounds of the job.</summary>
    public int Rounds { get; init; }

    /// <summary><c>true</c> for a job that learns from live data. It has no rounds, whatever <see cref="Rounds"/> is.</summary>
    public bool? IsLive { get; init; }

    /// <summary>
    /// The version that the scores belong to. After a revert it is the current one, which has no scores by class. Missing while the run
    /// has left no version.
    /// </summary>
    public string? ScoredVersion { get; init; }

    /// <summary>Accuracy after the last completed round, from 0 to 1.</summary>
    public double? Accuracy { get; init; }

    /// <summary>Number of rows that the accuracy was measured on.</summary>
    public int? EvaluationRows { get; init; }

    /// <summary>How many trainers these rows are from. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? Coverage { get; init; }

    /// <summary>Scores of each class. Left out if it does not fit.</summary>
    public ConfusionMatrix? Matrix { get; init; }

    /// <summary>Errors in each measured value, in a job with <c>predict: number</c>.</summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <summary>The loss that an own loop gives for the model. Missing for other kinds of model.</summary>
    public double? Loss { get; init; }

    /// <summary>The other numbers of an own loop, by name. Left out if they do not fit.</summary>
    public IReadOnlyDictionary<string, double>? Metrics { get; init; }

    /// <summary>The ten features that boosted trees learned most from, once the job has ended. Left out if they do not fit.</summary>
    public IReadOnlyList<FeatureShare>? Importance { get; init; }

    /// <summary>The three workers that delayed the rounds most, once the job has ended. Left out if they do not fit.</summary>
    public IReadOnlyList<WorkerDelay>? Delays { get; init; }

    /// <summary>Number of workers by phase; <c>unplaced</c> if no agent has them.</summary>
    public IReadOnlyDictionary<string, int> Workers
    {
        get;
        init => field = value ?? new Dictionary<string, int>(StringComparer.Ordinal);
    } = new Dictionary<string, int>(StringComparer.Ordinal);

    /// <summary>Up to ten workers that are not working at present. Those missing the longest come first.</summary>
    public IReadOnlyList<MissingWorker>? Missing { get; init; }

    /// <summary>Number of missing workers.</summary>
    public int? MissingCount { get; init; }

    /// <summary>Up to ten sites of a Canoe job that are done, with their models. Left out if they do not fit.</summary>
    public IReadOnlyList<DoneSite>? Sites { get; init; }

    /// <summary>Number of this run, for a job that repeats.</summary>
    public int? Run { get; init; }

    /// <summary>Start of the next run.</summary>
    [JsonConverter(typeof(UtcSeconds))]
    public DateTimeOffset? NextRun { get; init; }

    /// <summary>Accuracy of the model that this run started from, on this run's rows.</summary>
    public double? FormerAccuracy { get; init; }

    /// <summary>Errors of that model, in a job with <c>predict: number</c>.</summary>
    public IReadOnlyList<NumberScore>? FormerNumbers { get; init; }

    /// <summary>How many trainers have scored that model. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? FormerCoverage { get; init; }

    /// <summary><c>true</c> if that score is of the model's own run: before the first round, or with trees.</summary>
    public bool? IsFormerOfOtherRows { get; init; }

    /// <summary>The versions of each result, the newest first. Those that do not fit are left out.</summary>
    public IReadOnlyList<JobVersion>? Versions { get; init; }

    /// <summary>Number of all versions.</summary>
    public int? VersionCount { get; init; }

    /// <summary>The model that monitors get, such as <c>machines@3fa1c0de</c>. Its version counts the gateways that use it.</summary>
    public string? Model { get; init; }

    /// <summary>A newer model that agents try on live data.</summary>
    public JobTrial? Trial { get; init; }

    /// <summary>Why the newest model is not in use.</summary>
    public string? RefusedModel { get; init; }

    /// <summary>Name of the controller.</summary>
    public required string Controller { get; init; }

    /// <summary>The controller's epoch.</summary>
    public required long Epoch { get; init; }

    /// <summary>The last request that the controller has answered, as the operator named it.</summary>
    public string? Request { get; init; }

    /// <summary>The versions that this request has withdrawn.</summary>
    public IReadOnlyList<string>? Withdrawn { get; init; }

    /// <summary>Why the controller refused the last request.</summary>
    public string? Refusal { get; init; }

    /// <summary>A warning that the standby has no copy of the last request, so it would be lost if the controller failed.</summary>
    public string? Warning { get; init; }

    /// <summary>This status with the scores of a version, or with none. What only the last run has measured is left out.</summary>
    internal JobStatus WithScoresOf(JobVersion? version) =>
        version is not null && version.Name == ScoredVersion
            ? this
            : this with
            {
                ScoredVersion = version?.Name,
                Accuracy = version?.Accuracy,
                EvaluationRows = version?.EvaluationRows,
                Coverage = version?.Coverage,
                Numbers = version?.Numbers,
                Loss = version?.Loss,
                Matrix = null,
                Metrics = null,
                Importance = null,
                FormerAccuracy = null,
                FormerNumbers = null,
                FormerCoverage = null,
                IsFormerOfOtherRows = null,
            };
}

/// <summary>A worker that is not working at present.</summary>
/// <param name="Worker">Name of the worker.</param>
/// <param name="Since">When the worker went missing.</param>
/// <param name="Why">
/// <c>lost</c>: its agent is offline. <c>failed</c>: it ended with an error and is tried again. <c>waiting</c>: its agent holds it back.
/// <c>refused</c>, <c>unplaced</c>: no agent takes it.
/// </param>
/// <param name="Agent">The worker's agent.</param>
public sealed record MissingWorker(
    string Worker,
    [property: JsonConverter(typeof(UtcSeconds))] DateTimeOffset Since,
    string Why,
    string? Agent = null
)
{
    /// <summary>The reason that the agent reported.</summary>
    public string? Reason { get; init; }
}

/// <summary>A model that some agents try on live data before it is adopted.</summary>
/// <param name="Agents">Agents that try it, at most ten.</param>
/// <param name="AgentCount">Number of agents that try it.</param>
/// <param name="Taken">Number of these agents that have accepted the model.</param>
public sealed record JobTrial(IReadOnlyList<string> Agents, int AgentCount, int Taken)
{
    /// <summary>Name and version of the model. Missing while it is being made.</summary>
    public string? Model { get; init; }

    /// <summary>End of the trial, as the agents report it.</summary>
    [JsonConverter(typeof(UtcSeconds))]
    public DateTimeOffset? Until { get; init; }
}

/// <summary>Phase of a job.</summary>
/// <remarks>
/// The usual order is <c>submitted → deploying → running → completed</c>. A job is <c>waiting</c> while agents or data are missing.
/// Operators cause <c>paused</c> and <c>stopping → stopped</c>. A job is <c>failed</c> by its own stop rules or after its retries. It is
/// <c>refused</c> if it cannot work as written or no agent can run it.
/// </remarks>
[JsonConverter(typeof(JsonStringEnumConverter<JobPhase>))]
public enum JobPhase
{
    /// <summary>The controller has accepted the job.</summary>
    [JsonStringEnumMemberName("submitted")]
    Submitted,

    /// <summary>Agents or data are missing. The reason names them.</summary>
    [JsonStringEnumMemberName("waiting")]
    Waiting,

    /// <summary>Agents have their tasks, and not all workers run yet.</summary>
    [JsonStringEnumMemberName("deploying")]
    Deploying,

    /// <summary>All workers run.</summary>
    [JsonStringEnumMemberName("running")]
    Running,

    /// <summary>An operator has paused the job.</summary>
    [JsonStringEnumMemberName("paused")]
    Paused,

    /// <summary>The job is being stopped.</summary>
    [JsonStringEnumMemberName("stopping")]
    Stopping,

    /// <summary>An operator has stopped the job. Its last checkpoint is kept.</summary>
    [JsonStringEnumMemberName("stopped")]
    Stopped,

    /// <summary>The job has finished successfully.</summary>
    [JsonStringEnumMemberName("completed")]
    Completed,

    /// <summary>The job has failed. The reason names the cause.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,

    /// <summary>The job never started, because it cannot work as written or no agent can run it.</summary>
    [JsonStringEnumMemberName("refused")]
    Refused,

    /// <summary>Agents work on the job, but the controller has no record of it. The reason explains what to do.</summary>
    [JsonStringEnumMemberName("unknown")]
    Unknown,
}
