using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting;

/// <summary>Publishes one agent's messages about a job, in order and in the background.</summary>
internal sealed class NoticeQueue : IAsyncDisposable
{
    private static readonly TimeSpan s_farewell = TimeSpan.FromSeconds(5);

    // An offline broker must not block the job. The oldest notice is dropped, because the newest matters more.
    private readonly Channel<(BulletinKind Kind, byte[] Json)> _queue = Queues.DropOldest<(BulletinKind, byte[])>(256, "notices");
    private readonly CancellationTokenSource _stopping = new();
    private readonly IBulletin _bulletin;
    private readonly JobId _job;
    private readonly AgentId _agent;
    private readonly Task _pump;

    public NoticeQueue(IBulletin bulletin, JobId job, AgentId agent)
    {
        _bulletin = bulletin;
        _job = job;
        _agent = agent;
        _pump = Task.Run(PumpAsync);
    }

    /// <summary>Queues a message, which is published as soon as the broker is reachable.</summary>
    public void Post(BulletinKind kind, byte[] json) => _queue.Writer.TryWrite((kind, json));

    /// <summary>Takes no further message, and waits until the broker has those that are queued.</summary>
    public Task FinishAsync(CancellationToken cancellationToken)
    {
        _queue.Writer.TryComplete();
        return _pump.WaitAsync(cancellationToken);
    }

    /// <summary>Publishes the remaining messages, within a time limit.</summary>
    public async ValueTask DisposeAsync()
    {
        _queue.Writer.TryComplete();
        _stopping.CancelAfter(s_farewell);
        await _pump;
        _stopping.Dispose();
    }

    private async Task PumpAsync()
    {
        try
        {
            await foreach (var (kind, json) in _queue.Reader.ReadAllAsync(_stopping.Token))
            {
                await SendAsync(kind, json);
            }
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The time limit is over.
        }
    }

    private async Task SendAsync(BulletinKind kind, byte[] json)
    {
        try
        {
            await _bulletin.PostAsync(BulletinTopic.OfJob(_job, _agent, kind), json, _stopping.Token);
        }
        catch (ChannelException)
        {
            // The job does not depend on these notices. Retained ones are published again after the next connect.
        }
    }
}
