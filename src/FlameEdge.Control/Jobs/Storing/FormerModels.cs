using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Rounds;

namespace FlameEdge.Control.Jobs.Storing;

/// <summary>The keys in which controllers up to 3bb77835 store the models of a job.</summary>
/// <remarks>A record still gets them, because an older standby that takes over would delete all content that it finds no key for.</remarks>
/// <param name="Models">The current predictor, and the one before it.</param>
/// <param name="ModelFrom">The checkpoint from which the controller last tried to build a predictor.</param>
internal sealed record FormerModels(
    List<CheckpointNote>? Checkpoints,
    CheckpointNote? LastCheckpoint,
    EarlierModel? Earlier,
    IReadOnlyList<string>? EarlierFiles,
    List<string>? Models,
    List<string>? PinnedModels,
    List<string>? LeftModels,
    string? ModelFrom,
    FormerRuns? Runs
)
{
    private const int Kept = 2;

    /// <summary>Adds these keys to a stored record, for the job's first result.</summary>
    public static byte[] AddTo(byte[] json, JobRecord record) =>
        record.Results is [var first, ..]
            ? [.. json[..^1], (byte)',', .. FleetJson.Write(Of(record, first), ControllerJson.Default.FormerModels)[1..]]
            : json;

    private static FormerModels Of(JobRecord record, ResultRecord result)
    {
        var accepted = result.Versions.FindAll(static version => version.State == VersionState.Accepted);
        var models = accepted.Select(static version => version.Predictor).OfType<string>().ToList();
        var earlier = result.Run.Versioned is null ? (result.Find(VersionState.Unfinished) ?? result.Current)?.Source : null;
        var runs = new FormerRuns(
            record.Run,
            record.Start is { } start ? new(start.Checkpoint, null, start.Score?.Accuracy, start.Score?.Numbers) : null,
            [.. accepted.Select(ModelOf).OfType<FormerModel>().Take(Kept)],
            result.OnTrial is { Trial: { } trial, Source: { } source } tried
                ? new(trial)
                {
                    Checkpoint = source.Checkpoint,
                    Model = tried.Predictor,
                    IsMade = tried.IsMade,
                    Accuracy = tried.Score?.Accuracy,
                }
                : null,
            result.Run.Versioned,
            result.Refusal
        );
        return new(
            [.. record.Results.SelectMany(static one => one.Run.Checkpoints)],
            result.Run.Last,
            earlier?.Document is { } document ? new(document, earlier.Checkpoint) : null,
            earlier?.Files,
            [.. models.Take(Kept)],
            [.. models.Skip(Kept)],
            result.Left,
            result.Versions is [{ IsMade: true }, ..] ? result.Run.Versioned : null,
            runs
        );
    }

    private static FormerModel? ModelOf(StoredVersion version) =>
        version.Source is { } source ? new(source.Checkpoint, version.Predictor, version.Score?.Accuracy, version.Score?.Numbers) : null;
}

/// <summary>What these controllers keep between the runs of a job that repeats or has canaries.</summary>
/// <param name="Last">The checkpoint of the last completed run.</param>
/// <param name="Refused">Why its model is not in use.</param>
internal sealed record FormerRuns(
    int Count,
    FormerModel? Start,
    List<FormerModel>? Accepted,
    FormerTrial? Trial,
    string? Last,
    string? Refused
);

internal sealed record FormerModel(string Checkpoint, string? Model, double? Accuracy, IReadOnlyList<NumberScore>? Numbers);

internal sealed record FormerTrial : FleetTrial
{
    public FormerTrial() { }

    public FormerTrial(FleetTrial trial)
        : base(trial) { }

    public required string Checkpoint { get; init; }

    public string? Model { get; init; }

    public bool IsMade { get; init; }

    public double? Accuracy { get; init; }

    public IReadOnlyList<NumberScore>? Numbers { get; init; }
}
