using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// Decides which workers take part in the rounds of one aggregator. By default, all do. A feature that chooses workers has a subclass in
/// its folder.
/// </summary>
internal abstract class Participation : IAsyncDisposable
{
    /// <summary>True if all workers take part. Only then may a model be sent before the previous round is on disk.</summary>
    public virtual bool IncludesAllWorkers => false;

    /// <summary>True if a worker without a part in a round may take part at another aggregator, which then answers it.</summary>
    public virtual bool SharesWorkers => false;

    /// <summary>True if workers may move to or from another aggregator during a round.</summary>
    public virtual bool MovesWorkers => false;

    /// <summary>Joins the coordinator, if there is one, before the aggregator waits for workers.</summary>
    public virtual Task JoinAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Announces that this aggregator takes workers.</summary>
    public virtual Task OpenAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Sends the end of the job to the coordinator, if there is one.</summary>
    public virtual Task EndAsync(Message end, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// The number of workers, out of <paramref name="expected"/>, that must be online before the first round; null for the job's quorum.
    /// </summary>
    public virtual int? NeededOf(int expected) => null;

    /// <summary>Chooses the workers of a round. After a crash, it chooses the same workers again.</summary>
    /// <param name="members">The workers that could take part.</param>
    /// <param name="model">The model that the chosen workers will be sent.</param>
    /// <param name="deadline">How long the round may take.</param>
    public abstract Task<Participants> ChooseAsync(
        RoundTerms terms,
        CohortMembers members,
        OutgoingModel model,
        TimeSpan deadline,
        CancellationToken cancellationToken
    );

    /// <summary>True if the worker's update of this round currently belongs to this aggregator.</summary>
    public virtual bool Has(WorkerId worker, RoundTerms terms) => true;

    /// <summary>
    /// How long to keep a model if all online workers have sent their update of this round to another aggregator; otherwise null.
    /// </summary>
    public virtual TimeSpan? PatienceBehind(RoundTerms terms) => null;

    /// <summary>
    /// Reports a round's measurements to the coordinator, which plans with them. A second report of the same round changes nothing.
    /// </summary>
    public virtual void Report(CollectedRound round)
    {
        // Most subclasses choose without a coordinator.
    }

    /// <summary>
    /// Returns a round's measurements of its workers as changes to commit with the round. A second call for the same round changes nothing.
    /// </summary>
    public virtual IEnumerable<StateChange> Learn(CollectedRound round) => [];

    /// <inheritdoc/>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
