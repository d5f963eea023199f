using FlameEdge.Federated.Exchange;

namespace FlameEdge.Federated.Ring;

/// <summary>
/// The work of a group whose rounds an aggregator begins and ends. Only the group's coordinator, its leader, talks to the aggregator.
/// </summary>
internal interface ILedWork : IRingWork
{
    /// <summary>How long the group waits for its members' changes. It is shorter than the aggregator's deadline.</summary>
    TimeSpan Deadline { get; }

    /// <summary>
    /// True while this member is connected to the aggregator. A group without a quorum then waits for the next round and does not fail.
    /// </summary>
    bool IsLed { get; }

    /// <summary>How the aggregator ended the job; null while the job runs.</summary>
    EndHead? End { get; }

    /// <summary>Completes when <see cref="LeadAsync"/> has something to do; null if there is nothing to wait for.</summary>
    Task? News { get; }

    /// <summary>
    /// Does the leader's work: receives models from the aggregator, which may change <see cref="IRingWork.Standing"/>, and sends the
    /// group's update.
    /// </summary>
    /// <param name="samples">The group's number of samples; null if this member does not lead.</param>
    Task LeadAsync(long? samples, CancellationToken cancellationToken);
}
