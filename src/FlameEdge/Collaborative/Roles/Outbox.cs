using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>What a site sends: each message with the batch it belongs to, handed to the courier for as long as the job has patience.</summary>
internal sealed class Outbox(RoleContext context) : IAsyncDisposable
{
    private readonly RetryingSender _courier = new(context.Time, context.Logger);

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
        _courier.Post(channel, to, message, context.Job.Rounds.Patience);
    }

    /// <summary>Sends a message to all peers: once for their role, or to each in lockstep, where its order among others counts.</summary>
    /// <param name="channel">Their channel.</param>
    /// <param name="kind">What it is about.</param>
    /// <param name="head">The message.</param>
    /// <param name="isLast">True if all must have it before the site leaves. Otherwise the next one of its kind replaces it.</param>
    public void SendToAll(IChannel channel, MessageKind kind, ReadOnlyMemory<byte> head, bool isLast)
    {
        var peers = channel.Peers;
        if (peers.Count > 1 && context.Job.Canoe.Lockstep is null)
        {
            _courier.Broadcast(channel, new Message { Kind = kind, Head = head }, isLast ? int.MaxValue : 1, context.Job.Rounds.Patience);
            return;
        }

        foreach (var peer in peers)
        {
            Send(channel, peer.Worker, kind, head);
        }
    }

    /// <summary>Says again what a worker that has come back has forgotten.</summary>
    public void Repeat(IChannel channel, WorkerId to, MessageKind kind, IEnumerable<(KnowledgeRequest Request, long Batch)> forgotten)
    {
        foreach (var (request, batch) in forgotten)
        {
            Send(channel, to, kind, RequestMessage.Write(request), batch);
        }
    }

    /// <summary>Waits until everything has been handed over or given up, at most so long.</summary>
    public Task FinishAsync(TimeSpan bound) => _courier.FinishAsync(bound);

    public ValueTask DisposeAsync() => _courier.DisposeAsync();
}
