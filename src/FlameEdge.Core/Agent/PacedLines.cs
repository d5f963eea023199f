using System.Threading.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>Publishes a worker's waiting lines once a second, and at its end. Lines that find the queue full are only counted.</summary>
internal sealed class PacedLines : IAsyncDisposable
{
    private const int LinesPerSecond = 20;
    private const int LongestLine = 500;
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);
    private readonly Channel<AgentEvent> _lines = Channel.CreateBounded<AgentEvent>(LinesPerSecond);
    private readonly TaskCompletionSource _ending = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stopping;
    private readonly WorkerId _worker;
    private readonly Func<AgentEvent, CancellationToken, Task> _publish;
    private readonly TimeProvider _time;
    private readonly Task _pump;
    private int _dropped;

    public PacedLines(WorkerId worker, Func<AgentEvent, CancellationToken, Task> publish, TimeProvider time)
    {
        _worker = worker;
        _publish = publish;
        _time = time;
        _stopping = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        _pump = PumpAsync();
    }

    /// <summary>Queues one line, or counts it as dropped if the queue is full.</summary>
    public void Add(LogLevel level, string line)
    {
        var text = line.ReplaceLineEndings(" ");
        var entry = new AgentEvent
        {
            Event = "log",
            Worker = _worker.Value,
            Level = level.ToString().ToLowerInvariant(),
            Text = text.Length > LongestLine ? text[..LongestLine] : text,
        };
        if (!_lines.Writer.TryWrite(entry))
        {
            Interlocked.Increment(ref _dropped);
            Queues.CountDrop("log lines");
        }
    }

    /// <summary>Publishes the last lines without the usual pause, for at most a second.</summary>
    public async ValueTask DisposeAsync()
    {
        _lines.Writer.TryComplete();
        _ending.TrySetResult();
        _stopping.CancelAfter(s_second);
        await _pump;
        _stopping.Dispose();
    }

    private async Task PumpAsync()
    {
        try
        {
            while (await _lines.Reader.WaitToReadAsync(_stopping.Token))
            {
                await PublishWaitingAsync();
                await Signal.AnyAsync(s_second, _time, _stopping.Token, _ending.Task);
            }
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The time limit is over.
        }
    }

    private async Task PublishWaitingAsync()
    {
        for (var sent = 0; sent < LinesPerSecond && _lines.Reader.TryRead(out var line); sent++)
        {
            await _publish(line, _stopping.Token);
        }

        if (Interlocked.Exchange(ref _dropped, 0) is > 0 and var count)
        {
            var dropped = new AgentEvent
            {
                Event = "dropped",
                Worker = _worker.Value,
                Count = count,
            };
            await _publish(dropped, _stopping.Token);
        }
    }
}
