using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Control.Jobs;

/// <summary>
/// Runs jobs on a fleet: it takes the requests of operators, gives agents their tasks, and follows their reports. It may be killed at any
/// moment, and continues where it was.
/// </summary>
/// <param name="bulletin">The fleet's retained messages and events.</param>
/// <param name="channels">Carries the jobs' <c>spec</c> channels.</param>
/// <param name="state">The store for the controller's state, in a folder of its own.</param>
/// <param name="options">The controller's name and timeouts.</param>
internal sealed class Controller(
    IBulletin bulletin,
    IChannelBackend channels,
    IStateStore state,
    ControllerOptions options,
    TimeProvider time,
    ILogger<Controller> logger
)
{
    private readonly ControllerInbox _inbox = new(time);
    private readonly ControllerCore _core = new(options);
    private readonly TaskCompletionSource _loaded = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The controller's epoch; 0 until it has claimed one.</summary>
    public long Epoch => _core.Epoch;

    /// <summary>The number of received messages that the controller has ignored.</summary>
    public long Dropped => _core.Intake.Ignored.Total;

    /// <summary>The rights of senders, read at every message. By default, a sender has the role that its messages claim.</summary>
    public Func<SenderRules> Senders
    {
        get => _core.Rules;
        init => _core.Rules = value;
    }

    /// <summary>Deletes the retained messages of a retired agent. By default, only those of the fleet topics are deleted.</summary>
    public Func<AgentId, CancellationToken, Task>? TakeDownAsync { get; init; }

    /// <summary>Builds the model files that agents use on live data from the result of a job. If null, no such files are built.</summary>
    public MakeModel? MakeModel { get; init; }

    /// <summary>Returns unused memory to the system, after a large model was built.</summary>
    internal Func<Task>? GiveBackMemoryAsync { get; init; }

    /// <summary>The agents' reports on which models they use on live data. If null, no trial gets a vote.</summary>
    public ILiveBoard? Live { get; init; }

    /// <summary>The controller's name.</summary>
    internal string Name => options.Name;

    /// <summary>The fleet's problems. Use them only in <see cref="AskAsync"/>.</summary>
    internal ProblemBook Problems => LazyInitializer.EnsureInitialized(ref field, () => new(_core));

    /// <summary>Runs until cancelled.</summary>
    /// <exception cref="ChannelException">Another controller is in charge (<see cref="ChannelFault.Fenced"/>).</exception>
    /// <exception cref="StateException">The controller's state cannot be written.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var parts = new ControllerParts(_core, _inbox, bulletin, state, options, time, logger)
        {
            TakeDownAsync = TakeDownAsync,
            MakeModel = MakeModel,
            GiveBackMemoryAsync = GiveBackMemoryAsync,
            Live = Live,
            Problems = Problems,
            Loaded = _loaded,
        };
        await using var loop = new ControllerLoop(parts, channels, cancellationToken);
        await loop.RunAsync(cancellationToken);
    }

    /// <summary>Completes when the controller has handled all that it has received. For health checks.</summary>
    public async Task TurnAsync(CancellationToken cancellationToken)
    {
        var turned = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await _inbox.PostAsync(_ => turned.TrySetResult(), cancellationToken);
        await turned.Task.WaitAsync(cancellationToken);
    }

    /// <summary>True if an agent was retired or replaced. Waits until the controller has read its state.</summary>
    internal Task<bool> IsRetiredAsync(string name, CancellationToken cancellationToken) =>
        AskAsync((core, _) => core.Retired.Contains(name), cancellationToken);

    /// <summary>Runs a function in the controller's loop. It waits until the controller has read its state.</summary>
    internal async Task<T> AskAsync<T>(Func<ControllerCore, Moment, T> ask, CancellationToken cancellationToken)
    {
        await _loaded.Task.WaitAsync(cancellationToken);
        var found = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        await _inbox.PostAsync(now => found.TrySetResult(ask(_core, now)), cancellationToken);
        return await found.Task.WaitAsync(cancellationToken);
    }
}
