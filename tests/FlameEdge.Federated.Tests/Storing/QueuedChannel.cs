using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Storing;

/// <summary>An aggregator's channel and state in one. All events wait from the start. It notes commits and verdicts.</summary>
internal sealed class QueuedChannel(ChannelEndpoint endpoint, IReadOnlyList<ChannelEvent> events, IStateStore state) : IChannel, IStateStore
{
    private readonly TaskCompletionSource _queued = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the reader has taken all events.</summary>
    public Task Queued => _queued.Task;

    /// <summary>"commit N" for N rows, and "verdict".</summary>
    public ConcurrentQueue<string> Steps { get; } = new();

    /// <summary>The events wait for this.</summary>
    public Task Opened { get; init; } = Task.CompletedTask;

    public ChannelEndpoint Endpoint => endpoint;

    public IReadOnlyList<Peer> Peers => [.. events.OfType<PeerJoined>().Select(joined => joined.Peer)];

    public Task JoinAsync(PeerCard card, CancellationToken cancellationToken) => Task.CompletedTask;

    public Task LeaveAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken)
    {
        if (message.Kind == MessageKind.Verdict)
        {
            Steps.Enqueue("verdict");
        }

        return Task.CompletedTask;
    }

    public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) => Task.CompletedTask;

    public async IAsyncEnumerable<ChannelEvent> ReceiveAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await Opened.ConfigureAwait(false);
        foreach (var item in events)
        {
            yield return item;
        }

        _queued.SetResult();
        await new TaskCompletionSource().Task.WaitAsync(cancellationToken);
    }

    public IBlobStore BlobsOf(WorkerId worker) => state.BlobsOf(worker);

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        state.ReadAsync(collection, key, cancellationToken);

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        state.ListAsync(collection, cancellationToken);

    public async ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        if (changes.Count > 0)
        {
            await state.CommitAsync(changes, cancellationToken);
            Steps.Enqueue($"commit {changes.Count}");
        }
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
