using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Who takes part in the rounds of one aggregator. Everybody does, unless a feature chooses: it has a subclass in its folder.</summary>
internal abstract class Participation : IAsyncDisposable
{
    /// <summary>True where nobody chooses. Only then may a model leave before the former round is on disk.</summary>
    public virtual bool IsEverybody => false;

    /// <summary>True where a worker that has no part in a round may have one at another aggregator, which answers it.</summary>
    public virtual bool SharesWorkers => false;

    /// <summary>True where workers may come from another aggregator, or go to one, while a round goes on.</summary>
    public virtual bool MovesWorkers => false;

    /// <summary>Meets those who choose, before workers are waited for.</summary>
    public virtual Task JoinAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Announces that this aggregator takes workers.</summary>
    public virtual Task OpenAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Sends those who choose the end of the job.</summary>
    public virtual Task EndAsync(Message end, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Workers that must be there before the first round; null for the job's quorum.</summary>
    /// <param name="expected">How many could take part.</param>
    public virtual int? NeededOf(int expected) => null;

    /// <summary>Chooses for a round; after a crash it chooses the same workers again.</summary>
    /// <param name="terms">The round.</param>
    /// <param name="members">Who could take part.</param>
    /// <param name="model">What the chosen ones will be sent.</param>
    /// <param name="deadline">How long the round may take.</param>
    /// <param name="cancellationToken">Stops the choice.</param>
    public abstract Task<Participants> ChooseAsync(
        RoundTerms terms,
        CohortMembers members,
        OutgoingModel model,
        TimeSpan deadline,
        CancellationToken cancellationToken
    );

    /// <summary>True for a worker whose update of the round belongs to this aggregator, as of now.</summary>
    public virtual bool Has(WorkerId worker, RoundTerms terms) => true;

    /// <summary>How long to keep a model while all workers that are there have given their update of the round to another aggregator; null where that is not so.</summary>
    public virtual TimeSpan? PatienceBehind(RoundTerms terms) => null;

    /// <summary>Reports what a round took to those who plan by it. To report a round twice changes nothing.</summary>
    public virtual void Report(CollectedRound round)
    {
        // Most choose by themselves.
    }

    /// <summary>What a round showed of its workers, as changes to be committed with the round. To learn a round twice changes nothing.</summary>
    public virtual IEnumerable<StateChange> Learn(CollectedRound round) => [];

    /// <inheritdoc/>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
