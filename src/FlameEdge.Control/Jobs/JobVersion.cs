using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Rounds;

namespace FlameEdge.Control.Jobs;

/// <summary>A model that a run of a job has left at the controller.</summary>
public sealed record JobVersion
{
    /// <summary>Its name, such as <c>machines@3fa1c0de</c>, from the SHA-256 of its predictor, or else of its checkpoint.</summary>
    public required string Name { get; init; }

    /// <summary>Whether the job uses it.</summary>
    public required VersionState State { get; init; }

    /// <summary>Number of connected gateways whose monitors use it. Only in the state of a job that a monitor has named.</summary>
    public int? Gateways { get; init; }

    /// <summary>The group that has learned it. Missing if the job's top aggregator or ring has no group.</summary>
    public string? Group { get; init; }

    /// <summary>When its run ended. Missing if a controller before 0.4.0 did not store that.</summary>
    [JsonConverter(typeof(UtcSeconds))]
    public DateTimeOffset? Time { get; init; }

    /// <summary>Its accuracy on the rows of its run, from 0 to 1.</summary>
    public double? Accuracy { get; init; }

    /// <summary>Its errors on these rows, in a job with <c>predict: number</c>.</summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <summary>Its loss on these rows. Missing if it has an accuracy or errors.</summary>
    public double? Loss { get; init; }

    /// <summary>Number of these rows.</summary>
    public int? EvaluationRows { get; init; }

    /// <summary>How many trainers these rows are from. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? Coverage { get; init; }

    /// <summary>SHA-256 of its run's document. Missing in a job's state.</summary>
    public string? Document { get; init; }

    /// <summary>SHA-256 of its checkpoint. Missing in a job's state, and if a controller before 0.4.0 kept only the predictor.</summary>
    public string? Checkpoint { get; init; }

    /// <summary>SHA-256 of its <c>predictor.onnx</c>. Missing in a job's state, and for a model without one.</summary>
    public string? Predictor { get; init; }
}
