using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Keeping;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Privacy;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Requests;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Control.Jobs.Storing;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>The stored state of a job. The controller stores each change before it publishes it.</summary>
internal sealed class JobRecord
{
    private const int MaxDropped = 16;

    public required string Job { get; set; }

    public required string Generation { get; set; }

    /// <summary>The last request acted on.</summary>
    public string? Request { get; set; }

    /// <summary>The last requests acted on, the newest first; null for none.</summary>
    public List<DoneRequest>? Requests { get; set; }

    /// <summary>The job as it was submitted.</summary>
    public required JsonElement Text { get; set; }

    public Dictionary<string, string> Files { get; set; } = new(StringComparer.Ordinal);

    public DateTimeOffset Submitted { get; set; }

    /// <inheritdoc cref="TaskJob.Submission"/>
    public int Submission { get; set; }

    public DesiredState Wish { get; set; }

    /// <summary>The job's outcome; null until the job has ended.</summary>
    public JobPhase? Outcome { get; set; }

    public DateTimeOffset? OverSince { get; set; }

    /// <summary>When this controller last took the job back from one with another state; null for never.</summary>
    public DateTimeOffset? TakenBackAt { get; set; }

    /// <summary>The last published phase.</summary>
    public JobPhase Phase { get; set; }

    public string? Reason { get; set; }

    /// <summary>
    /// True if the job's document has the defaults of <see cref="FleetRounds"/>, and datasets are identified by agent and name. False if a
    /// controller of the first release accepted the job; its document and names then stay unchanged.
    /// </summary>
    public bool IsByDevice { get; set; }

    /// <summary>False for a stored run that learns only the tensors that versions up to 3d9c7400 found in an ONNX file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LearnsWholeFile { get; set; }

    /// <summary>The size of the model file that came with the job; 0 if that is not known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long ModelFileBytes { get; set; }

    /// <summary>When the run last waited for an upgrade; the highest value while it waits, and null if it never has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public DateTimeOffset? HeldUntil { get; set; }

    /// <summary>The datasets on board that match the job's patterns, if they are identified by name alone.</summary>
    public List<DatasetOnBoard> OnBoard { get; set; } = [];

    /// <summary>The datasets on board that match the job's patterns, if they are identified by agent and name.</summary>
    public List<JoinedDataset> Joined { get; set; } = [];

    /// <summary>The labels that datasets of the job's own entries have taken from their agents; null for none.</summary>
    public Dictionary<string, IReadOnlyDictionary<string, string>>? InheritedLabels { get; set; }

    /// <summary>Names of datasets that have left the job. No other dataset gets them.</summary>
    public List<string> UsedNames { get; set; } = [];

    /// <summary>Maps each replaced agent to its replacement.</summary>
    public Dictionary<string, string> Replaced { get; set; } = new(StringComparer.Ordinal);

    /// <summary>SHA-256 of the newest document; null before the first.</summary>
    public string? Document { get; set; }

    public int Revision { get; set; }

    public List<WorkerRecord> Workers { get; set; } = [];

    /// <summary>Agents that have had a worker of this run, and may still have its folder.</summary>
    public HashSet<string> FormerAgents { get; set; } = new(StringComparer.Ordinal);

    /// <summary>Workers whose dataset has left the job. They keep their names, under which their state is stored.</summary>
    public List<AbsentWorker> AbsentWorkers { get; set; } = [];

    /// <summary>Datasets on board that have left the job. They get the same names when they return.</summary>
    public List<JoinedDataset> AbsentDatasets { get; set; } = [];

    /// <summary>The generations of the last runs before this one, the newest first.</summary>
    public List<string> EarlierGenerations { get; set; } = [];

    /// <summary>The next index of each role; names are never given twice.</summary>
    public Dictionary<string, int> NextIndex { get; set; } = new(StringComparer.Ordinal);

    /// <summary>True once all workers have run.</summary>
    public bool HasRun { get; set; }

    /// <summary>True once a round had a quorum.</summary>
    public bool HasLearned { get; set; }

    /// <summary>The top workers of a stopped run that have not handed over their last checkpoint yet; null for none.</summary>
    public HashSet<string>? OwedCheckpoints { get; set; }

    /// <summary>The models that the job learns, with their versions. Those of the present run come first.</summary>
    public List<ResultRecord> Results { get; set; } = [];

    /// <summary>SHA-256 of the last two lists of versions, the newest first.</summary>
    public List<string> VersionLists { get; set; } = [];

    /// <summary>
    /// Versions that monitors must leave, although a later run may learn the same model: undecided trials, and those of a deleted job.
    /// The newest first; null for none.
    /// </summary>
    public List<string>? Dropped { get; set; }

    /// <summary>How the job goes on learning after this run; null unless this run only scores a file.</summary>
    public PausedLearning? Learning { get; set; }

    /// <summary>True once a monitor has named the job.</summary>
    public bool IsUsedLive { get; set; }

    /// <summary>Until when the job counts as followed by a monitor; the latest time while one follows it. Null if none ever has.</summary>
    public DateTimeOffset? FollowedUntil { get; set; }

    /// <summary>Counts all runs of the job from 1; 0 in the record of a controller that knows no results.</summary>
    public int Serial { get; set; }

    /// <summary>Counts the runs since the job's model or seed has changed, from 1.</summary>
    public int Run { get; set; } = 1;

    /// <summary>The version that this run starts from; null if it starts from the seed or from the job's file.</summary>
    public RunStart? Start { get; set; }

    /// <summary>The name under which agents keep copies of the job's rows; null until a run repeats.</summary>
    public string? Series { get; set; }

    /// <summary>The runs that operators have taken back, in order; null for none.</summary>
    public List<RunRange>? WithdrawnRuns { get; set; }

    /// <summary>Which copies of rows this run learns. It does not change once agents know the run. Null without a series.</summary>
    public CopyRuns? Copies { get; set; }

    /// <summary>What operators should know about the start of this run.</summary>
    public string? StartNote { get; set; }

    /// <summary>The rounds that earlier runs have left of the privacy budget; null if they have spent nothing.</summary>
    public int? MaxRounds { get; set; }

    public int Round { get; set; }

    public double? Accuracy { get; set; }

    public int? EvaluationRows { get; set; }

    public ScoreCoverage? Coverage { get; set; }

    public ConfusionMatrix? Matrix { get; set; }

    public IReadOnlyList<NumberScore>? Numbers { get; set; }

    public double? Loss { get; set; }

    public IReadOnlyDictionary<string, double>? Metrics { get; set; }

    public IReadOnlyList<FeatureShare>? Importance { get; set; }

    public IReadOnlyList<WorkerDelay>? Delays { get; set; }

    /// <summary>The parts that are stored beside the record; null for a small job.</summary>
    public JobPages? Pages { get; set; }

    /// <summary>SHA-256 of a top worker's newest checkpoint; null if the controller has none.</summary>
    public string? CheckpointOf(WorkerRecord worker) =>
        Results.SelectMany(static result => result.Run.Checkpoints).FirstOrDefault(checkpoint => checkpoint.Worker == worker.Id)?.Hash;

    /// <summary>SHA-256 of all content that the job needs.</summary>
    public IEnumerable<string> Content() =>
        Results
            .SelectMany(static result => result.Content())
            .Concat(Workers.Select(static worker => worker.Checkpoint))
            .Concat([Document, Start?.Checkpoint, .. Files.Values, .. VersionLists, .. Pages?.Hashes() ?? []])
            .Concat(Learning?.Files.Values.AsEnumerable() ?? [])
            .OfType<string>();

    /// <summary>Adds a model to <see cref="Dropped"/>. Null changes nothing.</summary>
    public void Drop(string? model)
    {
        if (model is not null && LearnedModelName.VersionOf(model) is var version)
        {
            Dropped = [version, .. (Dropped ?? []).Where(known => known != version).Take(MaxDropped - 1)];
        }
    }

    /// <summary>The hashes and versions of all models that were refused, withdrawn or dropped.</summary>
    public IEnumerable<string> Rejected() => Results.SelectMany(static result => result.Left).Concat(Dropped ?? []);

    /// <summary>Gives a worker another agent or none, and remembers the one that has its state.</summary>
    public void Move(WorkerRecord worker, string? agent)
    {
        if (worker.Agent is { } former && former != agent)
        {
            FormerAgents.Add(former);
        }

        worker.Agent = agent;
    }

    /// <summary>A copy that shares its lists.</summary>
    public JobRecord Copy() => (JobRecord)MemberwiseClone();
}

/// <summary>The state that the operator has requested for a job.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<DesiredState>))]
internal enum DesiredState
{
    Run,
    Pause,
    Stop,
    Delete,
}

/// <summary>Source-generated JSON for the controller's stored state.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(JobRecord))]
[JsonSerializable(typeof(List<WorkerRecord>))]
[JsonSerializable(typeof(List<JoinedDataset>))]
[JsonSerializable(typeof(ControllerMemory))]
[JsonSerializable(typeof(TopAggregatorReport))]
[JsonSerializable(typeof(FormerModels))]
[JsonSerializable(typeof(ModelNote))]
[JsonSerializable(typeof(StateList))]
internal sealed partial class ControllerJson : JsonSerializerContext;

/// <summary>The controller's own stored state.</summary>
internal sealed record ControllerMemory(long Epoch, IReadOnlyList<string> Draining)
{
    /// <summary>A random name that all copies of this state share; null if an earlier version wrote the state.</summary>
    public string? Origin { get; init; }

    /// <summary>The controller that has written this state; null if an earlier version wrote it.</summary>
    public string? Writer { get; init; }

    /// <summary>The last ranges of epochs that other controllers have claimed; null for none.</summary>
    public List<EpochRange>? OtherEpochs { get; init; }

    /// <summary>Runs whose folders are still on agents; null for none.</summary>
    public List<EndedRun>? EndedRuns { get; init; }

    /// <summary>The versions of the last deleted jobs; null for none.</summary>
    public List<DeletedJob>? DeletedJobs { get; init; }

    /// <inheritdoc cref="PrivacyAccounts.Spent"/>
    public Dictionary<string, List<SpentRounds>>? SpentPrivacy { get; init; }

    /// <summary>The placements that have met no peer; null for none.</summary>
    public List<Agents.Isolation>? Isolations { get; init; }

    /// <summary>The agents that were retired; null for none.</summary>
    public IReadOnlyList<string>? Forgotten { get; init; }

    /// <summary>Maps each replaced agent to its replacement; null for none.</summary>
    public IReadOnlyDictionary<string, string>? Replaced { get; init; }

    /// <summary>The configurations of retired agents, oldest first; null for none.</summary>
    public IReadOnlyList<Agents.KeptConfig>? KeptConfigs { get; init; }

    /// <summary>The replacements that may still need the former agent's configuration, by that agent's name; null for none.</summary>
    public IReadOnlyDictionary<string, string>? ConfigHeirs { get; init; }

    /// <summary>The highest number of the signed requests of each operator; null for none.</summary>
    public IReadOnlyDictionary<string, long>? Numbers { get; init; }

    /// <summary>The number of the last signed configuration.</summary>
    public long? ConfigNumber { get; init; }

    /// <summary>The last signed configuration.</summary>
    public Channels.AcceptedSignature? ConfigSignature { get; init; }
}

/// <summary>The fields that the controller reads from the messages of a job's top aggregator.</summary>
internal sealed record TopAggregatorReport(string? State, int? Round, double? Accuracy, string? Reason)
{
    /// <summary>How the round ended, in the words of <see cref="RoundOutcome"/>; null in a message of the job's state.</summary>
    public string? Outcome { get; init; }

    public string? Worker { get; init; }

    public double? FormerAccuracy { get; init; }

    public IReadOnlyList<NumberScore>? FormerNumbers { get; init; }

    public ScoreCoverage? FormerCoverage { get; init; }

    public int? EvaluationRows { get; init; }

    public ScoreCoverage? Coverage { get; init; }

    public bool? IsLastScore { get; init; }

    public ConfusionMatrix? Matrix { get; init; }

    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    public IReadOnlyList<FeatureShare>? Importance { get; init; }

    public IReadOnlyList<WorkerDelay>? Delays { get; init; }

    public double? Seconds { get; init; }

    public double? Loss { get; init; }

    public IReadOnlyDictionary<string, double>? Metrics { get; init; }

    public int Counted { get; init; }

    public int Workers { get; init; }

    public IReadOnlyList<UncountedWorker>? NotCounted { get; init; }
}
