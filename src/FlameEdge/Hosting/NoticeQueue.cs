using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting;

/// <summary>Posts what one agent says of a job, in order and beside the work.</summary>
internal sealed class NoticeQueue : IAsyncDisposable
{
    private static readonly TimeSpan s_farewell = TimeSpan.FromSeconds(5);

    // A broker that is away must not hold up the job: the newest notice tells more than the oldest.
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

    /// <summary>Says it as soon as the broker can be told.</summary>
    public void Post(BulletinKind kind, byte[] json) => _queue.Writer.TryWrite((kind, json));

    /// <summary>Sends what is still to be said, within a bound.</summary>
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
            // Said enough.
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
            // People's notices are a courtesy; the retained ones are repeated after the next connect.
        }
    }
}
