using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.Mqtt;
using FlameEdge.State;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>Runs the alarms of a program about itself, and its heartbeat. It starts before the program has its broker.</summary>
internal sealed class SelfWatch(Notifier notifier, ILogger logger, TimeProvider time) : IAsyncDisposable
{
    private readonly TaskGroup _tasks = new(FailureLog.Of(logger, "The watch of broker, certificate, disk and heartbeat"));
    private Heartbeat? _heartbeat;

    /// <summary>Returns the session; null until the program has connected.</summary>
    public Func<MqttSession?> Session { get; set; } = static () => null;

    /// <summary>Returns true while the sensors' own broker is connected; null if they have none. Set it before the start.</summary>
    public Func<bool>? HasSensorBroker { get; set; }

    /// <summary>Returns true if the program has monitors.</summary>
    public Func<bool> HasMonitors { get; set; } = static () => false;

    /// <inheritdoc cref="OwnAlarms.Disk"/>
    public Func<DiskState>? Disk { get; init; }

    /// <inheritdoc cref="OwnAlarms.Loss"/>
    public LossNotice? Loss { get; init; }

    /// <summary>The alarms; null while they do not run.</summary>
    public OwnAlarms? Alarms { get; private set; }

    /// <summary>The status of the heartbeat; null without one.</summary>
    public WebhookStatus? HeartbeatStatus => _heartbeat?.Status;

    /// <summary>Starts the alarms if there is a webhook or a journal, and the heartbeat if there is one.</summary>
    public void Start(string name, MqttOptions mqtt, HeartbeatSettings? heartbeat = null, OwnJournal? journal = null)
    {
        if (journal is not null || notifier.Statuses().Count > 0)
        {
            var credentials = new Credentials(mqtt, time);
            Alarms = new(name, notifier, HasBroker, () => EndOf(credentials), time, journal)
            {
                Disk = Disk,
                Loss = Loss,
                HasSensorBroker = HasSensorBroker,
            };
            _tasks.StartAndRestart(OwnAlarms.Pause, time, Alarms.RunAsync);
        }

        if (heartbeat is not null)
        {
            _heartbeat = new(heartbeat, HasSensorBroker ?? HasBroker, () => HasMonitors() ? notifier.Turns : null, new(logger), time);
            _tasks.StartAndRestart(heartbeat.Every, time, _heartbeat.RunAsync);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _tasks.DisposeAsync();

    // Sensors' messages come on a connection of their own.
    private bool HasBroker() => Session() is { IsConnected: true } session && (session.Sensors?.IsConnected != false || !HasMonitors());

    private (DateTimeOffset, bool)? EndOf(Credentials credentials) =>
        credentials.Life() is { } life ? (life.Until, life.EndsSoon(time.GetUtcNow())) : null;
}
