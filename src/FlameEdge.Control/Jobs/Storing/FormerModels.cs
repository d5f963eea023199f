using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Rounds;

namespace FlameEdge.Control.Jobs.Storing;

/// <summary>The keys in which controllers up to 3bb77835 store the models of a job.</summary>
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
);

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
    public required string Checkpoint { get; init; }

    public string? Model { get; init; }

    public bool IsMade { get; init; }

    public double? Accuracy { get; init; }

    public IReadOnlyList<NumberScore>? Numbers { get; init; }
}
