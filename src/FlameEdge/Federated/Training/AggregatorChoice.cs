using FlameEdge.Channels;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>Which aggregator a trainer works with: the one that sends it the model. Where there is a coordinator, that one decides which does.</summary>
/// <param name="channel">To the aggregators.</param>
/// <param name="coordinator">To the coordinator; null where there is none.</param>
internal class AggregatorChoice(IChannel channel, IChannel? coordinator = null) : IAsyncDisposable
{
    /// <summary>True where a coordinator goes by how long trainers train.</summary>
    public bool IsCoordinated => coordinator is not null;

    /// <summary>Shows the trainer to all of them.</summary>
    public virtual async Task JoinAsync(PeerCard card, CancellationToken cancellationToken)
    {
        await (coordinator?.JoinAsync(card, cancellationToken) ?? Task.CompletedTask);
        await channel.JoinAsync(card, cancellationToken);
    }

    /// <summary>An aggregator has come or gone; quick.</summary>
    public virtual void Review() { }

    /// <summary>The trainer waits for a model.</summary>
    public virtual void Rest() { }

    /// <summary>The trainer has a model to work on.</summary>
    public virtual void Work() { }

    /// <summary>The only aggregator that may have the update of a round; null where none is bound to it yet.</summary>
    public virtual WorkerId? HolderOf(string run, int round) => null;

    /// <summary>Who gets the update of a round. The changes say so durably and belong into the commit that keeps the update.</summary>
    public virtual (WorkerId To, IReadOnlyList<StateChange> Changes) Bind(string run, int round, WorkerId asker) => (asker, []);

    /// <summary>Binds the update of a round to the replica that takes over from a lost one, and stores this.</summary>
    public virtual Task RebindAsync(string run, int round, WorkerId to, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Tells all of them that the trainer leaves.</summary>
    public virtual async Task LeaveAsync(CancellationToken cancellationToken)
    {
        await channel.LeaveAsync(cancellationToken);
        await (coordinator?.LeaveAsync(cancellationToken) ?? Task.CompletedTask);
    }

    /// <inheritdoc/>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
