using System.Text.Json.Serialization;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>The controller's stored state of a worker. The worker keeps its name when it moves.</summary>
internal sealed class WorkerRecord
{
    private RoleName? _role;

    public required string Id { get; set; }

    /// <summary>The worker's role, taken from the start of its name.</summary>
    [JsonIgnore]
    public RoleName Role => _role ??= new(Id[..Math.Max(0, Id.LastIndexOf('_'))]);

    public string? Dataset { get; set; }

    public Dictionary<string, string> Groups { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The worker's agent; null if it is not placed.</summary>
    public string? Agent { get; set; }

    /// <summary>The number of this placement; 0 before the first.</summary>
    public int Attempt { get; set; }

    /// <summary>
    /// The longest lease that the agent may hold for this placement, in seconds. Null if the worker is not leased and cannot be moved.
    /// </summary>
    public double? LeaseSeconds { get; set; }

    /// <summary>
    /// True if the agent stops this worker by itself when it is lost, so the worker may be moved. This holds if the placement was leased
    /// from the start, or the agent has confirmed the lease.
    /// </summary>
    public bool IsLeaseSure { get; set; }

    /// <summary>The number of failures that count against the worker.</summary>
    public int Failures { get; set; }

    /// <summary>
    /// The number of failures in a row, including those while other workers were missing. The pause before the next attempt grows with it.
    /// </summary>
    public int Tries { get; set; }

    /// <summary>The reason for its last failure; null if it gave none, or has recovered.</summary>
    public string? Failure { get; set; }

    /// <summary>True if other workers were missing during this attempt, so a failure does not count against this worker.</summary>
    public bool WasShort { get; set; }

    /// <summary>When this attempt began; null before the first.</summary>
    public DateTimeOffset? BeganAt { get; set; }

    /// <summary>The last committed round when this attempt began.</summary>
    public int BeganAfterRound { get; set; }

    /// <summary>When the controller saw that the worker had completed; null if it has not.</summary>
    public DateTimeOffset? DoneSince { get; set; }

    /// <summary>When the worker went missing; null if it is not missing.</summary>
    public DateTimeOffset? MissingSince { get; set; }

    /// <summary>Why the worker is missing, in one word; null if it is not missing.</summary>
    [JsonIgnore]
    public string? MissingWhy { get; set; }

    /// <summary>When the worker is tried again; null if it does not wait for a retry.</summary>
    public DateTimeOffset? RetryAt { get; set; }

    /// <summary>True if the worker must leave its agent, which is drained or isolated, and another one can run it.</summary>
    public bool IsLeaving { get; set; }

    /// <summary>SHA-256 of the checkpoint this placement starts from; null for none.</summary>
    public string? Checkpoint { get; set; }

    /// <summary>The agents that have refused the worker, with their reasons.</summary>
    public Dictionary<string, string> Refused { get; set; } = new(StringComparer.Ordinal);

    /// <summary>The phase that the agent last reported for this placement.</summary>
    public WorkPhase? Phase { get; set; }

    /// <summary>The reason for the phase, or why the worker has no place.</summary>
    public string? Why { get; set; }

    /// <summary>True if all stored members are equal. Groups never change.</summary>
    public static bool AreStoredAlike(WorkerRecord one, WorkerRecord other) =>
        one.Id == other.Id
        && one.Dataset == other.Dataset
        && ReferenceEquals(one.Groups, other.Groups)
        && one.Agent == other.Agent
        && one.Attempt == other.Attempt
        && one.IsLeaving == other.IsLeaving
        && Nullable.Equals(one.LeaseSeconds, other.LeaseSeconds)
        && one.IsLeaseSure == other.IsLeaseSure
        && one.Checkpoint == other.Checkpoint
        && one.Failures == other.Failures
        && one.Tries == other.Tries
        && one.Failure == other.Failure
        && one.WasShort == other.WasShort
        && one.BeganAt == other.BeganAt
        && one.BeganAfterRound == other.BeganAfterRound
        && one.DoneSince == other.DoneSince
        && one.MissingSince == other.MissingSince
        && one.RetryAt == other.RetryAt
        && one.Phase == other.Phase
        && one.Why == other.Why
        && one.Refused.Count == other.Refused.Count
        && (one.Refused.Count == 0 || one.Refused.SequenceEqual(other.Refused));

    /// <summary>A copy that later changes do not affect.</summary>
    public WorkerRecord Copy()
    {
        var copy = (WorkerRecord)MemberwiseClone();
        copy.Refused = new(Refused, StringComparer.Ordinal);
        return copy;
    }

    public WorkerPlan ToPlan() => new PlacedWorker(Id, Agent ?? "", Dataset, Groups, Attempt).ToPlan();
}
