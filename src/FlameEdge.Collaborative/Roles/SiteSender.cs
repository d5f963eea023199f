using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Sends a site's messages, each with its batch number. A failed send is retried for as long as the job's patience.</summary>
internal sealed class SiteSender(RoleContext context) : IAsyncDisposable
{
    private readonly RetryingSender _sender = new(context.Time, context.Logger);

    /// <summary>Sends a message about a batch; -1 for none in particular.</summary>
    public void Send(
        IChannel channel,
        WorkerId to,
        MessageKind kind,
        ReadOnlyMemory<byte> head,
        long batch = -1,
        ReadOnlyMemory<byte> body = default
    )
    {
        channel.Endpoint.Wanted?.Add(to);
        var message = new Message
        {
            Kind = kind,
            Round = (int)(batch + 1),
            Head = head,
            Body = new ReadOnlySequence<byte>(body),
        };
        _sender.Post(channel, to, message, context.Job.Rounds.Patience);
    }

    /// <summary>
    /// Broadcasts a message to all peers. In lockstep it is sent to each peer, because the order of messages matters there.
    /// </summary>
    /// <param name="isLast">
    /// True if all peers must have the message before the site leaves. Otherwise the next message of its kind replaces it.
    /// </param>
    public void SendToAll(IChannel channel, MessageKind kind, ReadOnlyMemory<byte> head, bool isLast)
    {
        var peers = channel.Peers;
        if (peers.Count > 1 && context.Job.Canoe.Lockstep is null)
        {
            _sender.Broadcast(channel, new Message { Kind = kind, Head = head }, isLast ? int.MaxValue : 1, context.Job.Rounds.Patience);
            return;
        }

        foreach (var peer in peers)
        {
            Send(channel, peer.Worker, kind, head);
        }
    }

    /// <summary>Sends requests again to a worker that has returned and lost them.</summary>
    public void Repeat(IChannel channel, WorkerId to, MessageKind kind, IEnumerable<(KnowledgeRequest Request, long Batch)> forgotten)
    {
        foreach (var (request, batch) in forgotten)
        {
            Send(channel, to, kind, RequestMessage.Write(request), batch);
        }
    }

    /// <summary>Waits until all messages are delivered or given up, or until the timeout.</summary>
    public Task FinishAsync(TimeSpan bound) => _sender.FinishAsync(bound);

    public ValueTask DisposeAsync() => _sender.DisposeAsync();
}
