using FlameEdge.Channels;
using FlameEdge.Federated.Agreement;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>
/// Publishes a worker's lines and warnings as events of its job. Lines beyond a limit per second are only counted. Log entries also go to
/// the agent's own log.
/// </summary>
internal sealed class WorkerLog : ILoggerFactory, IJobObserver, IAsyncDisposable
{
    private static readonly TimeSpan s_postBound = TimeSpan.FromSeconds(5);
    private readonly AgentCore _core;
    private readonly DataWarnings _warnings;
    private readonly PacedLines _lines;

    public WorkerLog(AgentCore core, JobId job, WorkerId worker, DataWarnings warnings)
    {
        _warnings = warnings;
        _core = core;
        var topic = BulletinTopic.OfJob(job, core.Agent, BulletinKind.Event);
        _lines = new PacedLines(worker, (line, token) => core.PublishEventAsync(topic, line, s_postBound, token), core.Setup.Time);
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
    public void Enqueue(LogLevel level, string line) => _lines.Add(level, line);

    public void Dispose()
    {
        // The owner calls DisposeAsync instead.
    }

    public ValueTask DisposeAsync() => _lines.DisposeAsync();

    private void WarnOfData(string warning)
    {
        _warnings.Log(warning);
        if (_warnings.TryClaim(warning))
        {
            Enqueue(LogLevel.Warning, warning);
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
