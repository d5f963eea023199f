using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Monitoring;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;

namespace FlameEdge.Live.Running;

/// <summary>Corrects the times of alarms, messages, the journal and the history when the gateway's clock is set after the start.</summary>
/// <param name="log">Receives a line for each correction.</param>
internal sealed class ClockFollower(RunClock clock, Notifier notifier, AgentJournal journal, Action<string> log)
{
    /// <summary>The time between two checks.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    /// <summary>The monitors; null while the agent waits for its broker.</summary>
    public LiveMonitors? Monitors { get; set; }

    /// <summary>The agent's alarms about itself; null for none.</summary>
    public OwnAlarms? Own { get; init; }

    /// <summary>Checks until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(Pause, clock, cancellationToken);
            await CheckAsync(cancellationToken);
        }
    }

    /// <summary>Checks once.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        if (!clock.HasJumped)
        {
            return;
        }

        try
        {
            await (
                Monitors?.FollowClockAsync(correctDevices => CorrectAsync(correctDevices, cancellationToken), cancellationToken)
                ?? CorrectAsync(static _ => Task.CompletedTask, cancellationToken)
            );
        }
        catch (StateException error)
        {
            notifier.Follow(clock);
            log($"the clock was set, and not all earlier times could be corrected: {error.Message}");
        }
    }

    private async Task CorrectAsync(Func<ClockJump, Task> correctDevices, CancellationToken cancellationToken)
    {
        if (notifier.Follow(clock) is not { } jump)
        {
            return;
        }

        await correctDevices(jump);
        await (Own?.CorrectAsync(jump, cancellationToken) ?? Task.CompletedTask);
        await journal.CorrectAsync(jump, cancellationToken);
        var direction = jump.By > TimeSpan.Zero ? "forward" : "back";
        log($"the clock was set {direction} by {TimeWords.Of(jump.By.Duration())}; the times of this run's alarms are corrected");
    }
}
