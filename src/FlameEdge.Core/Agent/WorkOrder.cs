using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>A job's current instructions for one of its workers.</summary>
internal sealed record WorkOrder
{
    /// <summary>Run or pause.</summary>
    public required DesiredWork Desired { get; init; }

    /// <summary>SHA-256 of the checkpoint to start from; null for none.</summary>
    public string? Checkpoint { get; init; }

    /// <summary>SHA-256 of the model that the job starts from; null for one from its seed.</summary>
    public string? Start { get; init; }

    /// <inheritdoc cref="JobDocument.Series"/>
    public string? Series { get; init; }

    /// <inheritdoc cref="JobDocument.Copies"/>
    public CopyRuns? Copies { get; init; }

    /// <summary>True for a stored run that learns fewer tensors of an ONNX file.</summary>
    public bool HasFormerTensors { get; init; }

    /// <inheritdoc cref="TaskReconciler.Mismatch"/>
    public string? Mismatch { get; init; }

    /// <summary>The job's plan; null until it has been fetched.</summary>
    public JobPlan? Plan { get; init; }

    /// <summary>The data that the job may read here; set together with the plan.</summary>
    public DataAccess? Data { get; init; }

    /// <summary>Why there is no plan.</summary>
    public string? Trouble { get; init; }

    /// <summary>True if the job's text is invalid, so that waiting does not help.</summary>
    public bool IsRefused { get; init; }

    /// <inheritdoc cref="TaskJob.Submission"/>
    public int Submission { get; init; }
}
