using FlameEdge.Hosting;

namespace FlameEdge.Agent.Systemd;

/// <summary>
/// Sends heartbeats to the service manager only while the agent makes progress. The main loop must run and, if connected, the broker must
/// answer.
/// </summary>
/// <param name="notifier">Receives the heartbeats and the status line.</param>
/// <param name="sinceTurn">The time since the last iteration of the main loop.</param>
/// <param name="silence">The time since the last packet from the broker. Null while disconnected, which does not count as a fault.</param>
/// <param name="status">Returns a readable status line.</param>
internal sealed class ProgressWatch(
    IServiceReporter notifier,
    Func<TimeSpan> sinceTurn,
    Func<TimeSpan?> silence,
    Func<string> status,
    TimeProvider time
)
{
    private static readonly TimeSpan s_unwatched = TimeSpan.FromSeconds(10);

    // The connection sends a heartbeat at least every 10 s and waits 5 s for each answer.
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromSeconds(60);

    /// <summary>Checks the progress and reports it until cancelled, three times in each watchdog timeout.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var lastStatus = string.Empty;
        while (true)
        {
            if (status() is var line && line != lastStatus)
            {
                notifier.Status(lastStatus = line);
            }

            if (HasProgress)
            {
                notifier.Alive();
            }

            await Task.Delay(notifier.Watchdog is { } bound ? bound / 3 : s_unwatched, time, cancellationToken);
        }
    }

    /// <summary>True if the agent has made progress within the watchdog timeout.</summary>
    public bool HasProgress
    {
        get
        {
            var bound = notifier.Watchdog ?? s_unwatched;
            return sinceTurn() < bound && (silence() is not { } quiet || quiet < (bound > s_longestSilence ? bound : s_longestSilence));
        }
    }
}
