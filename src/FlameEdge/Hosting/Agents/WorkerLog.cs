using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Federated.Agreement;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting.Agents;

/// <summary>
/// Publishes a worker's lines and warnings as events of its job. Lines beyond a limit per second are only counted. Log entries also go to
/// the agent's own log.
/// </summary>
internal sealed class WorkerLog : ILoggerFactory, IJobObserver, IAsyncDisposable
{
    private const int LinesPerSecond = 20;
    private const int LongestLine = 500;
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_postBound = TimeSpan.FromSeconds(5);
    private readonly Channel<AgentEvent> _lines = Channel.CreateBounded<AgentEvent>(LinesPerSecond);
    private readonly CancellationTokenSource _stopping = new();
    private readonly AgentCore _core;
    private readonly BulletinTopic _topic;
    private readonly WorkerId _worker;
    private readonly DataWarnings _warnings;
    private readonly Task _pump;
    private int _dropped;

    public WorkerLog(AgentCore core, JobId job, WorkerId worker, DataWarnings warnings)
    {
        _warnings = warnings;
        _core = core;
        _worker = worker;
        _topic = BulletinTopic.OfJob(job, core.Agent, BulletinKind.Event);
        _pump = PumpAsync();
    }

    public void Say(WorkerId speaker, string line) => Enqueue(LogLevel.Information, line);

    public void RoundEnded(WorkerId speaker, RoundResult round)
    {
        // Rounds have their own notices.
    }

    public void RoundProgress(WorkerId speaker, int round, int present, int counted, int expected)
    {
        // Progress changes too often to be published.
    }

    public void JobEnded(WorkerId speaker, JobEnd end)
    {
        // The job's state reports its end.
    }

    public ILogger CreateLogger(string categoryName) => new Line(this, _core.Setup.Loggers.CreateLogger(categoryName));

    public void AddProvider(ILoggerProvider provider)
    {
        // The agent's own log has the providers.
    }

    /// <summary>Queues one line, or counts it as dropped if the queue is full.</summary>
    public void Enqueue(LogLevel level, string line)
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

    public void Dispose()
    {
        // The owner calls DisposeAsync instead.
    }

    public async ValueTask DisposeAsync()
    {
        _lines.Writer.TryComplete();
        _stopping.CancelAfter(s_second);
        await _pump;
        _stopping.Dispose();
    }

    private void WarnOfData(string warning)
    {
        _warnings.Log(warning);
        if (_warnings.TryClaim(warning))
        {
            Enqueue(LogLevel.Warning, warning);
        }
    }

    // Sends the waiting lines once a second. Lines that find the queue full are dropped.
    private async Task PumpAsync()
    {
        try
        {
            while (await _lines.Reader.WaitToReadAsync(_stopping.Token))
            {
                for (var sent = 0; sent < LinesPerSecond && _lines.Reader.TryRead(out var line); sent++)
                {
                    await _core.PublishEventAsync(_topic, line, s_postBound, _stopping.Token);
                }

                if (Interlocked.Exchange(ref _dropped, 0) is > 0 and var count)
                {
                    await _core.PublishEventAsync(
                        _topic,
                        new AgentEvent
                        {
                            Event = "dropped",
                            Worker = _worker.Value,
                            Count = count,
                        },
                        s_postBound,
                        _stopping.Token
                    );
                }

                await Task.Delay(s_second, _core.Setup.Time, _stopping.Token);
            }
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The time limit is over.
        }
    }

    private sealed class Line(WorkerLog log, ILogger own) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => own.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning || own.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (eventId.Name == DataAgreement.WarningEvent)
            {
                log.WarnOfData(formatter(state, exception));
                return;
            }

            if (logLevel >= LogLevel.Warning)
            {
                log.Enqueue(logLevel, formatter(state, exception));
            }

            if (own.IsEnabled(logLevel))
            {
                own.Log(logLevel, eventId, state, exception, formatter);
            }
        }
    }
}
