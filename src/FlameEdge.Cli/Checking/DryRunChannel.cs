using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>A channel without peers. Each built-in role joins a channel once it has opened, so that ends its dry run.</summary>
/// <param name="stop">Ends the worker with an exception.</param>
internal sealed class DryRunChannel(ChannelEndpoint endpoint, Action stop) : IChannel
{
    public ChannelEndpoint Endpoint => endpoint;

    public IReadOnlyList<Peer> Peers => [];

    public Task JoinAsync(PeerCard card, CancellationToken cancellationToken) => StopAsync();

    public Task LeaveAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken) => StopAsync();

    public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) => StopAsync();

    public async IAsyncEnumerable<ChannelEvent> ReceiveAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await new TaskCompletionSource().Task.WaitAsync(cancellationToken);
        yield break;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private Task StopAsync()
    {
        stop();
        return Task.CompletedTask;
    }
}
