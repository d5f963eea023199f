using FlameEdge.Channels;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>
/// Decides which aggregator a trainer works with. By default, it is the one that sends the model, which a coordinator may assign.
/// </summary>
/// <param name="channel">The channel to the aggregators.</param>
/// <param name="coordinator">The channel to the coordinator; null if there is none.</param>
internal class AggregatorChoice(IChannel channel, IChannel? coordinator = null) : IAsyncDisposable
{
    /// <summary>True if a coordinator uses the trainers' training times.</summary>
    public bool IsCoordinated => coordinator is not null;

    /// <summary>Announces the trainer to the coordinator and the aggregators.</summary>
    public virtual async Task JoinAsync(PeerCard card, CancellationToken cancellationToken)
    {
        await (coordinator?.JoinAsync(card, cancellationToken) ?? Task.CompletedTask);
        await channel.JoinAsync(card, cancellationToken);
    }

    /// <summary>Called when an aggregator joins or leaves. It must return quickly.</summary>
    public virtual void Review() { }

    /// <summary>The trainer waits for a model.</summary>
    public virtual void Rest() { }

    /// <summary>The trainer has a model to work on.</summary>
    public virtual void Work() { }

    /// <summary>The only aggregator that may get the update of a round; null if the update is not bound yet.</summary>
    public virtual WorkerId? HolderOf(string run, int round) => null;

    /// <summary>Chooses the receiver of a round's update. Commit the returned changes together with the update.</summary>
    public virtual (WorkerId To, IReadOnlyList<StateChange> Changes) Bind(string run, int round, WorkerId asker) => (asker, []);

    /// <summary>Binds the update of a round to the replica that takes over from a lost one, and stores this.</summary>
    public virtual Task RebindAsync(string run, int round, WorkerId to, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Leaves the channels to the aggregators and the coordinator.</summary>
    public virtual async Task LeaveAsync(CancellationToken cancellationToken)
    {
        await channel.LeaveAsync(cancellationToken);
        await (coordinator?.LeaveAsync(cancellationToken) ?? Task.CompletedTask);
    }

    /// <inheritdoc/>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
