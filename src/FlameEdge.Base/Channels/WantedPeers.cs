using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Channels;

/// <summary>Lets a channel's end watch only the workers that it writes to, or that have written to it. Thread-safe.</summary>
/// <remarks>
/// If all workers of a role watched each other, the presence messages would grow with the square of the number of workers.
/// </remarks>
internal sealed class WantedPeers(Action<Exception> onFailure) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly HashSet<WorkerId> _wanted = [];
    private readonly AsyncLock _placing = new();
    private readonly TaskGroup _tasks = new(onFailure);
    private Dictionary<WorkerId, AgentId> _planned = [];
    private IPlacedChannel? _channel;

    /// <summary>True once all planned workers are watched.</summary>
    public bool AreAll { get; private set; }

    /// <summary>Sets the planned workers of the channel. The channel then watches only the wanted ones.</summary>
    public Task PlaceAsync(IPlacedChannel channel, IReadOnlyDictionary<WorkerId, AgentId> planned, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            _channel = channel;
            _planned = planned.ToDictionary();
            _wanted.RemoveWhere(worker => !planned.ContainsKey(worker));
        }

        return WatchAsync(cancellationToken);
    }

    /// <summary>
    /// Starts to watch a worker in the background. Returns false if the plan lacks the worker or puts it on another agent.
    /// </summary>
    /// <param name="worker">The worker to watch.</param>
    /// <param name="agent">The agent that its packet came from; null if it has sent none.</param>
    public bool Add(WorkerId worker, AgentId? agent = null)
    {
        lock (_gate)
        {
            if (!_planned.TryGetValue(worker, out var placed) || placed != (agent ?? placed))
            {
                return false;
            }

            if (AreAll || !_wanted.Add(worker))
            {
                return true;
            }
        }

        _tasks.AddOnPool(WatchAsync);
        return true;
    }

    /// <summary>Watches all planned workers from here on.</summary>
    public Task AddAllAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            AreAll = true;
        }

        return WatchAsync(cancellationToken);
    }

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    private async Task WatchAsync(CancellationToken cancellationToken)
    {
        using var held = await _placing.EnterAsync(cancellationToken);
        IReadOnlyDictionary<WorkerId, AgentId> watched;
        lock (_gate)
        {
            watched = AreAll ? _planned : _wanted.ToDictionary(static worker => worker, worker => _planned[worker]);
        }

        await (_channel?.PlaceAsync(watched, cancellationToken) ?? Task.CompletedTask);
    }
}
