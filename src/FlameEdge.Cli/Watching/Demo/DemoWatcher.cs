using System.Collections.Concurrent;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Live;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Watching.Demo;

/// <summary>
/// Prints the messages of the demo's gateways, and stores the events that the scenario waits for. It is an ordinary MQTT client.
/// </summary>
internal sealed class DemoWatcher(OperatorSession session, WatchScreen screen, TimeProvider time)
{
    private readonly ConcurrentDictionary<string, DeviceReading> _devices = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, LiveAlarm> _alarms = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(string Kind, string? Agent), CanoeEvent> _steps = [];

    /// <summary>The machine's state as its gateway reports it; null before the first report.</summary>
    public DeviceReading? DeviceOf(DemoMachine machine) => _devices.GetValueOrDefault(machine.Name);

    /// <summary>The last alarm that a machine has had.</summary>
    public LiveAlarm? AlarmOf(DemoMachine machine) => _alarms.GetValueOrDefault(machine.Name);

    /// <summary>The first packet that a gateway has received.</summary>
    public CanoeEvent? PacketOf(DemoMachine machine) => _steps.GetValueOrDefault(("received", machine.Gateway));

    /// <summary>True once a gateway has tested a packet and uses it.</summary>
    public bool UsesPacket(DemoMachine machine) => _steps.ContainsKey(("verdict", machine.Gateway));

    /// <summary>Watches until cancelled.</summary>
    /// <param name="borrower">The machine whose requests and packets are printed. The third gateway borrows too, but is not shown.</param>
    public Task RunAsync(DemoMachine borrower, CancellationToken cancellationToken) =>
        TaskGroup.RunAsync(cancellationToken, WatchDevicesAsync, token => WatchSitesAsync(borrower, token));

    private static string? LineOf(CanoeEvent step) =>
        step switch
        {
            { Event: "request", Classes: [_, ..] classes } => $"{step.Agent} asks its neighbours for {string.Join(", ", classes)}",
            { Event: "received", Bytes: > 0 } => $"{step.PeerAgent} sends {step.Agent} a packet of {step.Bytes} bytes",
            { Event: "verdict", Accepted: true, Classes: [var name] } => $"{step.Agent} uses what {step.PeerAgent} knows of {name}",
            _ => null,
        };

    private async Task WatchDevicesAsync(CancellationToken cancellationToken)
    {
        var news = new DeviceNews();
        var feed = new LiveFeed(session.Session.Live, session.Bulletin, session.Self, static _ => true, time);
        await foreach (var devices in feed.WatchAsync(cancellationToken))
        {
            foreach (var device in devices)
            {
                news.Of(device).ToList().ForEach(screen.News);
                _devices[device.Name] = device;
                if (device.Alarm is { Value: var alarm })
                {
                    _alarms[device.Name] = alarm;
                }
            }
        }
    }

    private async Task WatchSitesAsync(DemoMachine borrower, CancellationToken cancellationToken)
    {
        await foreach (var news in NewsReading.WatchAsync(session, new(DemoMachine.Dataset), time, cancellationToken))
        {
            if (
                news.Site is { } step
                && step.Agent == borrower.Gateway
                && LineOf(step) is { } line
                && !_steps.ContainsKey((step.Event, step.Agent))
            )
            {
                screen.News(line);
                _steps[(step.Event, step.Agent)] = step;
            }
        }
    }
}
