using System.Text.Json.Serialization;

namespace FlameEdge.Control.Fleet;

/// <summary>All work of an agent. Its controller publishes it at each change.</summary>
internal sealed record AgentTask
{
    /// <summary>Epoch of the controller. Agents obey the highest one.</summary>
    public required long Epoch { get; init; }

    /// <summary>Name of the controller.</summary>
    public required string Controller { get; init; }

    /// <summary>The controller's protocol number. An agent with another one runs only live sites, and takes no model. Missing counts as 0.</summary>
    public int Protocol { get; init; }

    /// <summary>Number of this task for the agent.</summary>
    public required long Revision { get; init; }

    /// <summary>Jobs with workers on this agent.</summary>
    public IReadOnlyList<TaskJob> Jobs
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary><c>true</c> if the agent gets no new work.</summary>
    public bool IsDraining { get; init; }

    /// <summary>SHA-256 of the models that the agent uses on live data, by name.</summary>
    public IReadOnlyDictionary<string, string>? Models { get; init; }

    /// <summary>
    /// For each model in <see cref="Models"/> that is on trial, SHA-256 of the job's current version. A monitor without a model takes that
    /// one first.
    /// </summary>
    public IReadOnlyDictionary<string, string>? CurrentModels { get; init; }

    /// <summary>
    /// Folders that the agent deletes, each as <c>JOB.GENERATION</c>. Other jobs that are not listed keep their state. A name can also
    /// mean the copies of a repeating job's rows.
    /// </summary>
    public IReadOnlyList<string>? Remove { get; init; }

    /// <summary>Versions of the last models that were taken back, for the jobs in <see cref="Models"/>.</summary>
    public IReadOnlyList<string>? Withdrawn { get; init; }

    /// <summary>Why the agent gets no model of a job that it asks for, by the name that it uses.</summary>
    public IReadOnlyDictionary<string, string>? RefusedModels { get; init; }

    /// <summary>The classes that people have given up, by the name of a job. Its new models need not know them.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>>? GivenUp { get; init; }

    /// <summary>Runs that have left the task because they have completed, each as <c>JOB.GENERATION</c>.</summary>
    public IReadOnlyList<string>? Completed { get; init; }
}

/// <summary>The workers of a job on an agent.</summary>
internal sealed record TaskJob
{
    /// <summary>Name of the job.</summary>
    public required string Job { get; init; }

    /// <summary>The submission of the job: 12 hexadecimal digits.</summary>
    public required string Generation { get; init; }

    /// <summary>SHA-256 of the job's document or of the agent's slice of it, which the agent fetches from the controller.</summary>
    public required string Document { get; init; }

    /// <summary>What the workers should do.</summary>
    public required DesiredWork Desired { get; init; }

    /// <summary>Seconds within which the agent stops its <see cref="Leased"/> workers if it receives nothing from the broker.</summary>
    public required double LeaseSeconds { get; init; }

    /// <summary>The workers, each with the number of its placement.</summary>
    public required IReadOnlyDictionary<string, int> Workers { get; init; }

    /// <summary>Workers that another agent takes over if this one is lost.</summary>
    public IReadOnlyList<string> Leased
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>SHA-256 of the checkpoint that a worker starts from, by worker.</summary>
    public IReadOnlyDictionary<string, string>? Checkpoints { get; init; }

    /// <summary><c>true</c> if the job learns all tensors of its ONNX file. A run that an earlier release began may learn fewer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LearnsWholeFile { get; init; }

    /// <summary>How often the job was submitted again while workers were refused. Each time gives them a new try.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Submission { get; init; }
}

/// <summary>What workers should do.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<DesiredWork>))]
internal enum DesiredWork
{
    /// <summary>Work, and continue where they stopped.</summary>
    [JsonStringEnumMemberName("run")]
    Run,

    /// <summary>Stop, and keep their state.</summary>
    [JsonStringEnumMemberName("pause")]
    Pause,
}
