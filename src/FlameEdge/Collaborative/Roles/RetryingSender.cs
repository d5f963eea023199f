using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Sends beside the work, to each worker in order; what cannot be handed over is tried again until its time is over. A site that learns never waits for the network.</summary>
internal sealed partial class RetryingSender(TimeProvider time, ILogger logger) : IAsyncDisposable
{
    private const int MostWaiting = 64;
    private const int FewQueues = 64;
    private static readonly TimeSpan Idle = TimeSpan.FromHours(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);
    private readonly TaskGroup tasks = new(FailureLog.Of(logger, "Sending a Canoe message"));
    private readonly Dictionary<(IChannel Channel, WorkerId? To), (ChannelWriter<Outgoing> Writer, long LastUsed)> queues = [];

    /// <summary>Sends a message, for at most <paramref name="patience"/>. Of too many that wait for one worker the oldest are dropped: newer ones say more.</summary>
    public void Post(IChannel channel, WorkerId to, Message message, TimeSpan patience) =>
        Add(channel, to, new Outgoing(message, time.GetTimestamp(), patience));

    /// <summary>Sends a message once for all peers. The next one follows when <paramref name="quorum"/> of them have it.</summary>
    public void Broadcast(IChannel channel, Message message, int quorum, TimeSpan patience) =>
        Add(channel, to: null, new Outgoing(message, time.GetTimestamp(), patience, quorum));

    /// <summary>Waits until every message is sent or given up, at most so long. Nothing is sent afterwards.</summary>
    public async Task FinishAsync(TimeSpan bound)
    {
        foreach (var (writer, _) in queues.Values)
        {
            writer.TryComplete();
        }

        await Deadline.TryAsync(bound, time, token => tasks.WaitAsync().WaitAsync(token), CancellationToken.None);
        await tasks.DisposeAsync();
    }

    public ValueTask DisposeAsync() => tasks.DisposeAsync();

    private void Add(IChannel channel, WorkerId? to, Outgoing outgoing)
    {
        if (!queues.TryGetValue((channel, to), out var queue))
        {
            var messages = Queues.DropOldest<Outgoing>(MostWaiting, "Canoe");
            queue.Writer = messages.Writer;
            tasks.Add(stopping => SendAllAsync(channel, to, messages.Reader, stopping));
            EndIdle();
        }

        queues[(channel, to)] = (queue.Writer, time.GetTimestamp());
        queue.Writer.TryWrite(outgoing);
    }

    // Sites come and go for years, each under a new name.
    private void EndIdle()
    {
        if (queues.Count < FewQueues)
        {
            return;
        }

        foreach (var (key, queue) in queues)
        {
            if (time.GetElapsedTime(queue.LastUsed) > Idle)
            {
                queue.Writer.TryComplete();
                queues.Remove(key);
            }
        }
    }

    private async Task SendAllAsync(IChannel channel, WorkerId? to, ChannelReader<Outgoing> messages, CancellationToken stopping)
    {
        await foreach (var outgoing in messages.ReadAllAsync(stopping))
        {
            stopping.ThrowIfCancellationRequested();

            // The group logs a failure, and the next message is still sent.
            await tasks.Start(token => SendAsync(channel, to, outgoing, token));
        }
    }

    private async Task SendAsync(IChannel channel, WorkerId? to, Outgoing outgoing, CancellationToken stopping)
    {
        var retry = Retry.While<ChannelException>(_ => time.GetElapsedTime(outgoing.Since) <= outgoing.Patience, Pause, time);
        try
        {
            await retry.ExecuteAsync(
                token => new ValueTask(to is { } worker
                    ? channel.SendAsync(worker, outgoing.Message, token)
                    : channel.BroadcastAsync(outgoing.Message, outgoing.Quorum, token)),
                stopping);
        }
        catch (ChannelException error)
        {
            LogDropped(logger, outgoing.Message.Kind, to ?? new("all sites"), error.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "a {Kind} for {Worker} was not delivered: {Cause}")]
    private static partial void LogDropped(ILogger logger, MessageKind kind, WorkerId worker, string cause);

    private sealed record Outgoing(Message Message, long Since, TimeSpan Patience, int Quorum = 1);
}
