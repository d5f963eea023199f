using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Sends messages in the background, in order for each worker, so that learning never waits for the network. A failed send is retried until
/// its timeout.
/// </summary>
internal sealed partial class RetryingSender(TimeProvider time, ILogger logger) : IAsyncDisposable
{
    private const int MaxWaiting = 64;
    private const int FewQueues = 64;
    private static readonly TimeSpan s_idle = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(500);
    private readonly TaskGroup _tasks = new(FailureLog.Of(logger, "Sending a Canoe message"));
    private readonly Dictionary<(IChannel Channel, WorkerId? To), (ChannelWriter<Outgoing> Writer, long LastUsed)> _queues = [];

    /// <summary>
    /// Queues a message and tries to send it for at most <paramref name="patience"/>. If too many wait for one worker, the oldest are
    /// dropped, because newer ones matter more.
    /// </summary>
    public void Post(IChannel channel, WorkerId to, Message message, TimeSpan patience) =>
        Add(channel, to, new Outgoing(message, time.GetTimestamp(), patience));

    /// <summary>Sends a message once for all peers. The next one follows when <paramref name="quorum"/> of them have it.</summary>
    public void Broadcast(IChannel channel, Message message, int quorum, TimeSpan patience) =>
        Add(channel, to: null, new Outgoing(message, time.GetTimestamp(), patience, quorum));

    /// <summary>Waits until every message is sent or given up, or until the timeout. Nothing is sent afterwards.</summary>
    public async Task FinishAsync(TimeSpan bound)
    {
        foreach (var (writer, _) in _queues.Values)
        {
            writer.TryComplete();
        }

        await Deadline.TryAsync(bound, time, token => _tasks.WaitAsync().WaitAsync(token), CancellationToken.None);
        await _tasks.DisposeAsync();
    }

    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    private void Add(IChannel channel, WorkerId? to, Outgoing outgoing)
    {
        if (!_queues.TryGetValue((channel, to), out var queue))
        {
            var messages = Queues.DropOldest<Outgoing>(MaxWaiting, "Canoe");
            queue.Writer = messages.Writer;
            _tasks.Add(stopping => SendAllAsync(channel, to, messages.Reader, stopping));
            EndIdle();
        }

        _queues[(channel, to)] = (queue.Writer, time.GetTimestamp());
        queue.Writer.TryWrite(outgoing);
    }

    // Closes idle queues, because sites come and go for years, each under a new name.
    private void EndIdle()
    {
        if (_queues.Count < FewQueues)
        {
            return;
        }

        foreach (var (key, queue) in _queues)
        {
            if (time.GetElapsedTime(queue.LastUsed) > s_idle)
            {
                queue.Writer.TryComplete();
                _queues.Remove(key);
            }
        }
    }

    private async Task SendAllAsync(IChannel channel, WorkerId? to, ChannelReader<Outgoing> messages, CancellationToken stopping)
    {
        await foreach (var outgoing in messages.ReadAllAsync(stopping))
        {
            stopping.ThrowIfCancellationRequested();

            // The group logs a failure, and the next message is still sent.
            await _tasks.Start(token => SendAsync(channel, to, outgoing, token));
        }
    }

    private async Task SendAsync(IChannel channel, WorkerId? to, Outgoing outgoing, CancellationToken stopping)
    {
        var retry = Retry.While<ChannelException>(_ => time.GetElapsedTime(outgoing.Since) <= outgoing.Patience, s_pause, time);
        try
        {
            await retry.ExecuteAsync(
                token => new ValueTask(
                    to is { } worker
                        ? channel.SendAsync(worker, outgoing.Message, token)
                        : channel.BroadcastAsync(outgoing.Message, outgoing.Quorum, token)
                ),
                stopping
            );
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
