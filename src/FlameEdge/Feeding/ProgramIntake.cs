using FlameEdge.Hosting.Monitoring;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Live;
using FlameEdge.Live.Running;
using FlameEdge.Telemetry;
using FlameEdge.Waiting;

namespace FlameEdge.Feeding;

/// <summary>Passes a program's readings to a running agent, one at a time. It has no queue, so it cannot lose any. Thread-safe.</summary>
/// <param name="log">Receives warnings.</param>
internal sealed class ProgramIntake(TelemetryCollector collector, LiveMonitors monitors, Action<string> log)
{
    // The clocks of a dataset's devices differ by less.
    private static readonly TimeSpan s_late = TimeSpan.FromMinutes(5);

    private readonly AsyncLock _gate = new();
    private readonly Dictionary<string, Intake> _intakes = new(StringComparer.Ordinal);
    private bool _isClosed;

    /// <summary>Holds readings back until the result is disposed, so that none comes between a dataset's start and its monitor's.</summary>
    public ValueTask<AsyncLock.Held> PauseAsync(CancellationToken cancellationToken) => _gate.EnterAsync(cancellationToken);

    /// <summary>Waits for the present reading, and takes no further ones.</summary>
    public async Task CloseAsync()
    {
        using var held = await _gate.EnterAsync(CancellationToken.None);
        _isClosed = true;
    }

    /// <summary>Takes a reading. Returns false if the agent takes no more.</summary>
    /// <param name="stopping">Cancelled when the agent stops.</param>
    /// <exception cref="ArgumentException">A value is absent or wrong.</exception>
    /// <exception cref="InvalidOperationException">An operator has removed the dataset.</exception>
    public async Task<bool> TryTakeAsync(
        string dataset,
        ProgramReading reading,
        CancellationToken stopping,
        CancellationToken cancellationToken
    )
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        if (_isClosed)
        {
            return false;
        }

        if (collector.FedByProgram(dataset) is not { } source || collector.ClockOf(source.Settings) is not { } clock)
        {
            throw new InvalidOperationException(
                $"The agent's config topic has removed or replaced the dataset '{dataset}'. Take the key telemetry out of that topic"
            );
        }

        var intake = _intakes.GetValueOrDefault(dataset) ?? new(monitors.BacklogOf(dataset, clock), new(source.Settings));
        _intakes[dataset] = intake;
        intake.Message = intake.Message.Dataset == source.Settings ? intake.Message : new(source.Settings);

        // Windows by time need one clock for all readings of a device.
        var message = intake.Message.Of(reading, reading.Time ?? (intake.HasTimes ? clock.Present : null));
        intake.HasTimes |= reading.Time is not null;
        await intake.Backlog.AdvanceAsync(reading.Time, stopping, cancellationToken);
        WarnIfLate(dataset, intake, reading, clock);
        await source.TakeAsync(message, cancellationToken);
        return true;
    }

    private void WarnIfLate(string dataset, Intake intake, ProgramReading reading, ReadingClock clock)
    {
        if (!intake.HasWarned && clock.GetUtcNow() - reading.Time is { } age && age > s_late)
        {
            intake.HasWarned = true;
            log(
                $"telemetry '{dataset}': a reading of {ReceivedText.Quote(reading.Device)} is {TimeWords.Of(age)} older than the monitor's "
                    + "time, which does not go back. If such a reading raises an alarm, the alarm has the monitor's time. "
                    + "Write a backlog first after the start, with all devices in the order of time."
            );
        }
    }

    private sealed class Intake(BacklogTurns backlog, ReadingMessage message)
    {
        public BacklogTurns Backlog => backlog;

        public ReadingMessage Message { get; set; } = message;

        public bool HasTimes { get; set; }

        public bool HasWarned { get; set; }
    }
}
