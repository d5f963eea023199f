using FlameEdge.Channels;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Models;

namespace FlameEdge.Federated.Training;

/// <summary>
/// A feature's hooks into a trainer's rounds. The default hooks do nothing. Calls never overlap, except for <see cref="OnMessage"/>. A part
/// is
/// disposed before the trainer's model.
/// </summary>
internal abstract class TrainerPart : IAsyncDisposable
{
    /// <summary>
    /// The state that is carried from round to round. It is stored with its update, and restored when a round is repeated.
    /// </summary>
    public virtual IReadOnlyList<StateVector> Carried => [];

    /// <summary>Called at any time with each message from an aggregator. It must return quickly.</summary>
    /// <exception cref="Diagnostics.PayloadException">The message cannot be read.</exception>
    public virtual void OnMessage(MessageArrived message) { }

    /// <summary>Checks the values of a received model, before any part uses them.</summary>
    /// <exception cref="Diagnostics.PayloadException">The model is damaged.</exception>
    public virtual void Check(LocalRound round) { }

    /// <summary>Called for each received model before training, and also for a model that is only scored.</summary>
    public virtual Task ReceiveAsync(LocalRound round, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Wraps the training. A part may act before and after <paramref name="next"/>, or replace it.</summary>
    /// <param name="next">Runs the later parts, and then the engine.</param>
    public virtual TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken) => next();

    /// <summary>Prepares the change and its head for sending. It runs after the steps that users add after <c>train</c>.</summary>
    /// <returns>False if this worker may send nothing more. It then takes no further part in the job.</returns>
    public virtual Task<bool> ReleaseAsync(LocalRound round, CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Sends the update, by <paramref name="next"/> or in its own way.</summary>
    /// <returns>False if the round ended first.</returns>
    public virtual Task<bool> SendAsync(LocalRound round, Func<Task<bool>> next, CancellationToken cancellationToken) => next();

    /// <summary>Called when the job is over. The carried state is that of the last stored update.</summary>
    public virtual Task EndAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
