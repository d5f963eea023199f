using FlameEdge.Channels;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Models;

namespace FlameEdge.Federated.Training;

/// <summary>
/// What a feature adds to a trainer's rounds. A part overrides what it needs; the rest does nothing. All calls come one after the other, but for <see cref="Hear"/>. Disposed before the trainer's model.
/// </summary>
internal abstract class TrainerPart : IAsyncDisposable
{
    /// <summary>What goes on from round to round: stored with the update it belongs to, and as it was then when a round is repeated.</summary>
    public virtual IReadOnlyList<StateVector> Carried => [];

    /// <summary>Takes every message of the aggregators, at any time; quick.</summary>
    /// <exception cref="Diagnostics.PayloadException">It cannot be read.</exception>
    public virtual void Hear(MessageArrived message) { }

    /// <summary>Checks the values of a model that has come, before any part uses them.</summary>
    /// <exception cref="Diagnostics.PayloadException">The model is damaged.</exception>
    public virtual void Check(LocalRound round) { }

    /// <summary>A model has come: before it is trained, and where it is only to be scored.</summary>
    public virtual Task ReceiveAsync(LocalRound round, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Trains, which is to do something before and after <paramref name="next"/>, or in its place.</summary>
    /// <param name="round">The round.</param>
    /// <param name="next">The parts behind this one, and then the engine.</param>
    /// <param name="cancellationToken">Stops it.</param>
    public virtual TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken) => next();

    /// <summary>Makes of the change and its head what may leave this worker, after the steps that users add behind <c>train</c>.</summary>
    /// <returns>False where nothing may leave it any more: it takes no further part in the job.</returns>
    public virtual Task<bool> ReleaseAsync(LocalRound round, CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Sends the update, by <paramref name="next"/> or in its own way.</summary>
    /// <returns>False where the round was over first.</returns>
    public virtual Task<bool> SendAsync(LocalRound round, Func<Task<bool>> next, CancellationToken cancellationToken) => next();

    /// <summary>The job is over; what is carried is that of the last update that was kept.</summary>
    public virtual Task EndAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
