using FlameEdge.Federated.Training;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated;

/// <summary>
/// Fetches the model, trains on its own data, and sends the change, round after round. Steps: <c>initialize >> (fetch >> train >> keep >>
/// upload)* >> leave</c>.
/// </summary>
/// <seealso href="https://arxiv.org/abs/1602.05629">McMahan et al. 2017, algorithm 1, ClientUpdate</seealso>
public class SynchronousTrainer(RoleContext context) : IRole
{
    private OpenTrainer? _open;
    private LocalRound? _round;

    /// <summary>The context this worker runs in.</summary>
    protected RoleContext Context { get; } = context;

    /// <summary>
    /// The change that this round's training made to the model, before it is sent. A step of your own after <c>train</c> may alter it.
    /// </summary>
    protected ParameterSet? Change => _open?.Change;

    private OpenTrainer Open => StepOrder.After("initialize", _open);

    private LocalRound Round => StepOrder.After("fetch", _round);

    /// <inheritdoc/>
    public virtual Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> Loop.Until(
            () => _open is { IsOver: true },
            new Tasklet("fetch", FetchAsync)
                >> new Tasklet("train", token => Open.TrainAsync(Round, token))
                >> new Tasklet("keep", token => Open.KeepAsync(Round, token))
                >> new Tasklet("upload", token => Open.UploadAsync(Round, token))
        )
        >> new Tasklet("leave", token => Open.LeaveAsync(token));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await (_open?.DisposeAsync() ?? ValueTask.CompletedTask);
        GC.SuppressFinalize(this);
    }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        _open = await OpenTrainer.OpenAsync(Context, cancellationToken);
        await _open.JoinAsync(cancellationToken);
    }

    private async Task<Flow> FetchAsync(CancellationToken cancellationToken)
    {
        // A waiting trainer must not keep the last round's buffers, because a simulation has thousands of trainers.
        _round = null;
        _round = await Open.FetchAsync(cancellationToken);
        return _round is null ? Flow.Leave : Flow.Next;
    }
}
