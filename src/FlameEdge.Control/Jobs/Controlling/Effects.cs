using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Slices;
using FlameEdge.State;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>The results of a review. The controller first stores content and records, then publishes the messages in order.</summary>
internal sealed class Effects
{
    /// <summary>Content to keep, by SHA-256.</summary>
    public List<(string Hash, byte[] Content)> Content { get; } = [];

    /// <summary>The new slices of jobs. They are served from memory.</summary>
    public Dictionary<string, JobSlices?> Slices { get; } = new(StringComparer.Ordinal);

    public List<StateChange> Changes { get; } = [];

    /// <summary>Messages to publish. A message without JSON deletes the retained one.</summary>
    public List<(BulletinTopic Topic, byte[]? Json)> Notices { get; } = [];

    /// <summary>Retired agents whose retained messages must be deleted.</summary>
    public List<string> Retired { get; } = [];

    /// <summary>Warnings for the log.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>Files to fetch from an operator.</summary>
    public List<Submission> Fetches { get; } = [];

    /// <summary>Checkpoints to fetch from agents.</summary>
    public List<(string Job, string Agent, CheckpointNote Note)> Checkpoints { get; } = [];

    /// <summary>Models to make.</summary>
    public List<ModelOrder> Models { get; } = [];

    /// <summary>True if the controller needs an echo from the broker before it acts on a lost agent.</summary>
    public bool WantsEcho { get; set; }

    /// <summary>The time until the next review if nothing happens; null if none is needed.</summary>
    public TimeSpan? DueIn { get; private set; }

    /// <summary>True if content may have become unused.</summary>
    public bool HasWaste { get; set; }

    /// <summary>Requests another review after the given time.</summary>
    public void Due(TimeSpan after)
    {
        var bounded = after < TimeSpan.FromMilliseconds(10) ? TimeSpan.FromMilliseconds(10) : after;
        DueIn = DueIn is { } sooner && sooner < bounded ? sooner : bounded;
    }
}

/// <summary>A submitted job that is not stored yet.</summary>
/// <param name="Job">The job.</param>
/// <param name="Operator">The operator that submitted the job and serves its files.</param>
/// <param name="Wish">The request.</param>
internal sealed record Submission(string Job, string Operator, DesiredJob Wish)
{
    /// <summary>The SHA-256 of the model file that was sent with the job; null if there is none.</summary>
    public string? ModelFile =>
        Wish.Text is { ValueKind: JsonValueKind.Object } job
        && JsonObject.Create(job)?["model"] is JsonObject model
        && model["path"] is { } path
            ? Wish.Files?.GetValueOrDefault(path.ToString())
            : null;

    /// <summary>The size of the job's model file; 0 if the file was not examined.</summary>
    public long ModelFileBytes { get; init; }
}

/// <summary>
/// The current time on two clocks: a monotonic one that measures losses, and the wall clock for times that outlive the process.
/// </summary>
internal readonly record struct Moment(TimeSpan Own, DateTimeOffset World);
