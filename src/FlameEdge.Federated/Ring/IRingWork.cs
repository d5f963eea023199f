using System.Buffers;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Ring;

/// <summary>
/// The state that the members of a ring agree on, driven by a <see cref="RingCircle"/>. All methods and properties except
/// <see cref="TrainAsync"/> are called from one task.
/// </summary>
internal interface IRingWork
{
    /// <summary>This member's progress. It is durable where necessary.</summary>
    RingStanding Standing { get; }

    /// <summary>The number of values of a change.</summary>
    int Length { get; }

    /// <summary>True if there is a model to train from, and the job has not ended.</summary>
    bool CanTrain { get; }

    /// <summary>Trains from the current state, which does not change meanwhile.</summary>
    Task<RingChange> TrainAsync(CancellationToken cancellationToken);

    /// <summary>Encodes this member's state for a member that is behind.</summary>
    ReadOnlySequence<byte> Snapshot();

    /// <summary>Replaces this member's state with another member's snapshot.</summary>
    /// <exception cref="Diagnostics.PayloadException">The snapshot does not match <paramref name="standing"/>.</exception>
    Task AdoptAsync(RingStanding standing, ReadOnlySequence<byte> snapshot, CancellationToken cancellationToken);

    /// <summary>At the coordinator: applies the mean that all members hold, and returns the hash and body for the commit message.</summary>
    Task<(string Hash, byte[] Body)> AgreeAsync(RingOutcome outcome, CancellationToken cancellationToken);

    /// <summary>At the other members: applies the mean that the coordinator has committed.</summary>
    /// <exception cref="Diagnostics.PayloadException">This member's result differs from the coordinator's.</exception>
    Task FollowAsync(RingOutcome outcome, string hash, ReadOnlySequence<byte> body, CancellationToken cancellationToken);
}

/// <summary>The result of a complete sum.</summary>
/// <param name="Run">The run, which gets its name at the first sum.</param>
/// <param name="Attempt">The sum.</param>
/// <param name="Verdicts">A verdict for each member; empty except at the coordinator.</param>
/// <param name="Seconds">The time since the round began at this member.</param>
internal sealed record RingOutcome(string Run, RingAttempt Attempt, IReadOnlyList<WorkerVerdict> Verdicts, double Seconds)
{
    /// <summary>The round that the sum ends.</summary>
    public required int Round { get; init; }

    /// <summary>The bytes of each member since the last sum; empty except at the coordinator.</summary>
    public IReadOnlyList<WorkerTraffic> Traffic { get; init; } = [];

    /// <summary>How much longer the round has taken because members waited for a core; null except at the coordinator.</summary>
    public CoreTime? Cores { get; init; }

    /// <summary>The sample-weighted mean of the reported training losses, in nats; null if no member reported one.</summary>
    public double? Loss
    {
        get
        {
            var reported = Verdicts.Where(verdict => verdict is { Verdict: Verdict.Counted, Loss: not null }).ToList();
            return reported.Count == 0
                ? null
                : reported.Sum(verdict => verdict.Loss!.Value * verdict.Samples) / reported.Sum(verdict => verdict.Samples);
        }
    }
}
