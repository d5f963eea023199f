using System.Globalization;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Journal;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Live.Notifying;

/// <summary>The alarms of an agent or a controller about its broker, its certificate and its disk.</summary>
/// <param name="name">The agent or controller.</param>
/// <param name="isConnected">False without the broker, also before the first connection.</param>
/// <param name="certificate">The end of the certificate in use, and whether that is soon; null while none is usable.</param>
/// <param name="journal">Null for a controller, which has none.</param>
internal sealed class OwnAlarms(
    string name,
    Notifier notifier,
    Func<bool> isConnected,
    Func<(DateTimeOffset End, bool IsSoon)?> certificate,
    TimeProvider time,
    OwnJournal? journal = null
)
{
    /// <summary>The time between two checks.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    // Reading a certificate is slow, so it happens once a minute. An agent that was switched off has its first minute to renew it.
    private const int ChecksPerReading = 12;

    // Long enough for the broker's machine to boot.
    private static readonly TimeSpan s_lostAfter = TimeSpan.FromMinutes(3);
    private readonly OwnCause _broker = new(name, "broker", "the broker is back, and watching goes on");
    private readonly OwnCause _fleet = new(name, "broker", "the fleet's broker is back");
    private readonly OwnCause _sensors = new(name, "sensor-broker", "the sensors' broker is back, and watching goes on");
    private readonly OwnCause _certificate = new(name, "certificate", "its certificate is renewed");
    private readonly OwnCause _disk = new(name, "disk", "the disk works again, and the state is stored");
    private readonly OwnCause _space = new(name, "space", "the disk has room again", AlarmWords.Warning);
    private readonly AsyncLock _checking = new();
    private readonly Dictionary<OwnCause, CauseLife> _lives = [];
    private readonly List<AlarmEvent> _steps = [];
    private long _connectedAt = time.GetTimestamp();
    private long _listenedAt = time.GetTimestamp();
    private long _checks;

    /// <summary>Reads the state of the program's disk; null if the disk is not watched.</summary>
    public Func<DiskState>? Disk { get; init; }

    /// <summary>Returns true while the sensors' own broker is connected; null if they use the fleet's.</summary>
    public Func<bool>? HasSensorBroker { get; init; }

    /// <summary>Reports lost state; null for none.</summary>
    public LossNotice? Loss { get; init; }

    /// <summary>Checks until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await (journal?.LoadAsync(cancellationToken) ?? Task.CompletedTask);
        while (true)
        {
            await Task.Delay(Pause, time, cancellationToken);
            using var held = await _checking.EnterAsync(cancellationToken);
            Check();
            await (Loss?.SendAsync(journal, cancellationToken) ?? Task.CompletedTask);
            await (journal?.SaveAsync(cancellationToken) ?? Task.CompletedTask);
        }
    }

    /// <summary>Corrects the times of the alarms that are on.</summary>
    public async Task CorrectAsync(ClockJump jump, CancellationToken cancellationToken)
    {
        using var held = await _checking.EnterAsync(cancellationToken);
        foreach (var (cause, life) in _lives)
        {
            life.Restore(life.Present is { } alarm ? alarm with { Time = jump.Correct(alarm.Time) } : null);
            journal?.Keep(cause.Kind, life.Present);
        }
    }

    /// <summary>Checks once. A shorter loss neither raises nor ends an alarm, so that a restart repeats no message.</summary>
    public void Check()
    {
        CheckBrokers();
        if (++_checks % ChecksPerReading == 0 && certificate() is var (end, isSoon))
        {
            var date = end.UtcDateTime.ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
            var warning = $"its certificate ends on {date} UTC and is not renewed; 'flame-edge doctor' shows what to do";
            Update(_certificate, isSoon ? new(warning) : null);
        }

        if (Disk?.Invoke() is { } disk)
        {
            Update(_disk, DiskTexts.OfFault(disk));
            if (disk.Fault is null)
            {
                Update(_space, DiskTexts.OfSpace(disk, isOn: _lives.GetValueOrDefault(_space)?.Present is not null));
            }
        }
    }

    private void CheckBrokers()
    {
        const string Blind = ", so nothing is watched";
        if (HasSensorBroker is not null)
        {
            Check(_fleet, isConnected(), ref _connectedAt, "the fleet's broker", ", so alarms reach only this gateway's webhooks");
            Check(_sensors, HasSensorBroker(), ref _listenedAt, "the sensors' broker", Blind);
            return;
        }

        Check(_broker, isConnected(), ref _connectedAt, "the broker", Blind);

        // The last run may have had a second broker.
        if (journal?.Find(_sensors.Kind) is not null && isConnected())
        {
            Update(_sensors, null);
        }
    }

    private void Check(OwnCause cause, bool isThere, ref long seenAt, string broker, string effect)
    {
        if (isThere)
        {
            seenAt = time.GetTimestamp();
            Update(cause, null);
        }
        else if (time.GetElapsedTime(seenAt) >= s_lostAfter)
        {
            Update(cause, new($"no connection to {broker}", s_lostAfter, effect));
        }
    }

    // The first result of a run is always reported, because the notifier may have an alarm of the last run.
    private void Update(OwnCause cause, CauseText? text)
    {
        var isFirst = !_lives.TryGetValue(cause, out var life);
        if (life is null)
        {
            life = _lives[cause] = new(new(name), cause, _steps.Add);
            life.Restore(journal?.Find(cause.Kind));
        }

        cause.Set(text);
        life.Update(new(default, default, time.GetUtcNow()));
        if (isFirst || _steps.Count > 0)
        {
            var source = new AlarmSource(name) { Subject = cause.Kind };
            AlarmEvent[] ends = [.. _steps.Where(static step => step.Step == AlarmStep.Ended)];
            notifier.Take([new(source, life.Present) { Ends = ends, Ending = text is null ? cause.Recovery : null }]);
            _steps.ForEach(step => journal?.Add(step));
            _steps.Clear();
        }
    }
}
