using System.Runtime.ExceptionServices;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Running;

/// <summary>Passes rounds to the program that runs the job, and text lines to its log.</summary>
/// <param name="progress">The program's progress handler; null for none.</param>
/// <param name="stopping">Stops the run if the handler throws.</param>
internal sealed partial class ProgressObserver(IProgress<RoundResult>? progress, ILogger logger, CancellationTokenSource stopping)
    : IJobObserver
{
    private readonly Lock _gate = new();

    /// <summary>The first exception that the program's handler threw; null if there was none.</summary>
    public ExceptionDispatchInfo? Fault { get; private set; }

    public void Say(WorkerId worker, string line) => LogWorker(logger, worker, line);

    public void Say(string line) => LogLine(logger, line);

    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        // The lock keeps reports in order, even if a job runs several experiments side by side.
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
        // Only finished rounds are reported.
    }

    public void JobEnded(WorkerId worker, JobEnd end)
    {
        // The caller gets the end in the result.
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Worker}: {Line}")]
    private static partial void LogWorker(ILogger logger, WorkerId worker, string line);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line}")]
    private static partial void LogLine(ILogger logger, string line);
}
