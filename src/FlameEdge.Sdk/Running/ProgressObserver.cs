using System.Runtime.ExceptionServices;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Running;

/// <summary>Passes rounds on to the program that runs the job, and lines for people to its log.</summary>
/// <param name="progress">The program's own; null for none.</param>
/// <param name="logger">Its log.</param>
/// <param name="stopping">Stops the run where the program's code fails.</param>
internal sealed partial class ProgressObserver(IProgress<RoundResult>? progress, ILogger logger, CancellationTokenSource stopping)
    : IJobObserver
{
    private readonly Lock _gate = new();

    /// <summary>What the program's code has thrown; null while it works.</summary>
    public ExceptionDispatchInfo? Fault { get; private set; }

    public void Say(WorkerId worker, string line) => LogWorker(logger, worker, line);

    public void Say(string line) => LogLine(logger, line);

    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        // In order, also where a job is several experiments side by side.
        lock (_gate)
        {
            try
            {
                progress?.Report(round);
            }
            catch (Exception error)
            {
                Fault ??= ExceptionDispatchInfo.Capture(error);
                stopping.Cancel();
            }
        }
    }

    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        // Whole rounds only.
    }

    public void JobEnded(WorkerId worker, JobEnd end)
    {
        // The result says it.
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Worker}: {Line}")]
    private static partial void LogWorker(ILogger logger, WorkerId worker, string line);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line}")]
    private static partial void LogLine(ILogger logger, string line);
}
