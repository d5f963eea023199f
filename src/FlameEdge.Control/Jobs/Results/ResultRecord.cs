using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>One model that a job learns, with its versions. Groups that no role connects have one result each.</summary>
internal sealed class ResultRecord
{
    private const int MaxLeft = 16;

    /// <summary>The group of its top workers, by which the next run finds it; null for the default group.</summary>
    public string? Group { get; set; }

    /// <summary>The label that gives agents this group; null if the job names none.</summary>
    public string? Label { get; set; }

    /// <summary>The agents with the data of this group; null without a group.</summary>
    public HashSet<string>? Agents { get; set; }

    /// <summary>Its first top worker.</summary>
    public string Name { get; set; } = "model";

    /// <summary>The <see cref="JobRecord.Serial"/> of the last run that had this result.</summary>
    public int Serial { get; set; }

    public ResultProgress Run { get; set; } = new();

    /// <summary>The newest first.</summary>
    public List<StoredVersion> Versions { get; set; } = [];

    /// <summary>The last predictors that were withdrawn or refused, the newest first. They outlast their versions.</summary>
    public List<string> Left { get; set; } = [];

    /// <summary>Why the model of the last run is not in use; null if it is.</summary>
    public string? Refusal { get; set; }

    /// <summary>The last classes that people have removed, or whose loss an operator has accepted; null for none.</summary>
    public List<string>? GivenUp { get; set; }

    /// <summary>True if a version was added since the bound was applied.</summary>
    [JsonIgnore]
    public bool HasGrown { get; set; }

    [JsonIgnore]
    public StoredVersion? Current => Find(VersionState.Accepted);

    /// <summary>The version that tools get as the current one.</summary>
    [JsonIgnore]
    public StoredVersion? Shown => Versions.Find(static version => version is { State: VersionState.Accepted, AwaitsCheck: false });

    [JsonIgnore]
    public StoredVersion? OnTrial => Find(VersionState.Trial);

    /// <summary>The version for monitors: the current one, unless that has no predictor.</summary>
    [JsonIgnore]
    public StoredVersion? Offered => Versions.Find(static version => version is { State: VersionState.Accepted, Predictor: not null });

    /// <summary>The newest version that is accepted or on trial.</summary>
    [JsonIgnore]
    public StoredVersion? Newest => Versions.Find(static version => version.IsUsable);

    /// <summary>The newest version, if the last trial that has ended had no vote.</summary>
    [JsonIgnore]
    public StoredVersion? WithoutVote =>
        Versions.Find(static version => version.State != VersionState.Unfinished) is { HasNoVote: true } newest ? newest : null;

    /// <summary>The newest version, if it is refused because it has not learned a class of the current one.</summary>
    [JsonIgnore]
    public StoredVersion? Forgetful =>
        Versions.Find(static version => version.State != VersionState.Unfinished) is { Forgotten: not null } newest ? newest : null;

    /// <summary>The newest accepted version that is older than this one.</summary>
    public StoredVersion? AcceptedBefore(StoredVersion version) =>
        Versions.Skip(Versions.IndexOf(version) + 1).FirstOrDefault(static other => other.State == VersionState.Accepted);

    /// <summary>Adds classes to <see cref="GivenUp"/>.</summary>
    public void GiveUp(IReadOnlyList<string> classes) =>
        GivenUp = classes is [] ? GivenUp : [.. classes.Union(GivenUp ?? [], StringComparer.Ordinal).Take(LostClasses.MaxNames)];

    /// <summary>True if it has an accepted version, or else a result that serves the same gateways has one.</summary>
    public bool HasEarlier(JobRecord record) =>
        Current is not null || record.Results.Exists(other => Overlaps(other) && other.Current is not null);

    public StoredVersion? Find(VersionState state) => Versions.Find(version => version.State == state);

    /// <summary>True if the two serve the same gateways, because the job has changed between one model and one for each group.</summary>
    public bool Overlaps(ResultRecord other) => (Group is null) != (other.Group is null);

    /// <summary>True if such a result has a later version that is accepted or on trial.</summary>
    public bool IsReplacedIn(JobRecord record) =>
        record.Results.Exists(other => Overlaps(other) && other.Newest?.Serial > (Newest?.Serial ?? -1));

    /// <summary>Refuses or withdraws a version. Monitors leave its model, and do not get it again if a later run learns the same.</summary>
    public void Reject(StoredVersion version, VersionState state, string? why)
    {
        version.Become(state);
        Refusal = why ?? Refusal;
        if (version.Predictor is { } model)
        {
            Left = [model, .. Left.Where(known => known != model).Take(MaxLeft - 1)];
        }
    }

    /// <summary>The newest checkpoint of the present run, if it has learned something and is neither a version nor taken back.</summary>
    public CheckpointNote? Unfinished(JobRecord record) =>
        record.HasLearned && Run is { IsPassedOver: false, Newest: { Round: > 0 } newest } && newest.Hash != Run.Versioned ? newest : null;

    public IEnumerable<string?> Content() =>
        Versions.SelectMany(static version => version.Content()).Concat(Run.Checkpoints.Select(static checkpoint => checkpoint.Hash));
}
