using System.Text.Json.Serialization;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>What a run has left for one result. Its content stays on disk, and is named by SHA-256.</summary>
internal sealed class StoredVersion
{
    /// <summary>Never <see cref="VersionState.Current"/>: that follows from the order of the list.</summary>
    public VersionState State { get; set; } = VersionState.Accepted;

    /// <summary>Null unless it is on trial.</summary>
    public FleetTrial? Trial { get; set; }

    /// <summary>The <see cref="JobRecord.Serial"/> of its run.</summary>
    public int Serial { get; set; }

    public DateTimeOffset? Time { get; set; }

    public ModelScore? Score { get; set; }

    /// <summary>Null if a controller before 0.4.0 kept only the predictor.</summary>
    public VersionSource? Source { get; set; }

    /// <summary>Null before it is built, or if it cannot be built.</summary>
    public string? Predictor { get; set; }

    /// <summary>True if the predictor has been built, or cannot be built.</summary>
    public bool IsMade { get; set; }

    /// <summary>True if the model is so large that its predictor is built only for a monitor.</summary>
    public bool IsPutOff { get; set; }

    /// <summary>The size of the predictor, or else of the checkpoint; 0 if that is not known.</summary>
    public long Bytes { get; set; }

    /// <summary>True if its trial has ended without a vote, or if it is on trial after such a version.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNoVote { get; set; }

    /// <summary>True if its model was rejected before. An old task that names it as withdrawn is then out of date.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRestored { get; set; }

    /// <summary>True for the model of a stopped run, unless that went on from a withdrawn one. The next run may start from it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayContinue { get; set; }

    /// <summary>True once its classes were compared with those of the version before it. Controllers up to 0.5.0 did not do that.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsChecked { get; set; }

    /// <summary>True until that comparison is done. Tools must not take it for the current version.</summary>
    [JsonIgnore]
    public bool AwaitsCheck { get; set; }

    /// <summary>The classes for whose lack it is refused; null for none.</summary>
    public IReadOnlyList<string>? Forgotten { get; set; }

    /// <summary>True if it is accepted or on trial.</summary>
    [JsonIgnore]
    public bool IsUsable => State is VersionState.Accepted or VersionState.Trial;

    public string NameIn(string job) =>
        LearnedModelName.Of(job, Predictor ?? Source?.Checkpoint ?? throw new InvalidDataException($"a version of '{job}' has no model"));

    /// <summary>True if the name means this version. The name that it had before its predictor was built stays valid.</summary>
    public bool Has(LearnedModelName name) =>
        (Predictor is { } model && name.Means(model)) || (Source is { } source && name.Means(source.Checkpoint));

    public IEnumerable<string?> Content() => [Predictor, Source?.Checkpoint, Source?.Document, .. Source?.Files ?? []];

    /// <summary>Changes the state, and ends a trial.</summary>
    public void Become(VersionState state)
    {
        State = state;
        Trial = null;
        MayContinue = false;
        HasNoVote = false;
        Forgotten = null;
    }
}

/// <summary>The content from which the files of a version are built.</summary>
/// <param name="Origin">Its run's <see cref="NextRun.OriginOf"/>; null if no run can start from it.</param>
/// <param name="IsGiven">True if its run has only scored a file.</param>
internal sealed record VersionSource(string Checkpoint, string? Document, IReadOnlyList<string> Files, string? Origin, bool IsGiven = false)
{
    /// <summary>A checkpoint of the present run.</summary>
    public static VersionSource Of(JobRecord record, string checkpoint) =>
        new(checkpoint, record.Document, [.. record.Files.Values], NextRun.OriginOf(record), JobText.OnlyScores(record.Text));
}
