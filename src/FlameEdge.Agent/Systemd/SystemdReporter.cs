using System.Globalization;
using System.Net.Sockets;
using FlameEdge.Hosting;
using Microsoft.Extensions.Hosting.Systemd;

namespace FlameEdge.Agent.Systemd;

/// <summary>Reports the service's state to systemd. Does nothing if systemd has not named its socket.</summary>
/// <param name="watchdogMicroseconds">The manager's watchdog timeout (<c>WATCHDOG_USEC</c>); null for none.</param>
internal sealed class SystemdReporter(ISystemdNotifier notifier, string? watchdogMicroseconds) : IServiceReporter
{
    /// <summary>The manager ends this process after this long without a heartbeat. Null if there is no watchdog.</summary>
    public TimeSpan? Watchdog { get; } =
        notifier.IsEnabled && long.TryParse(watchdogMicroseconds, CultureInfo.InvariantCulture, out var bound) && bound > 0
            ? TimeSpan.FromMicroseconds(bound)
            : null;

    public static SystemdReporter OfEnvironment() => new(new SystemdNotifier(), Environment.GetEnvironmentVariable("WATCHDOG_USEC"));

    public void Ready() => Send(ServiceState.Ready);

    public void Stopping() => Send(ServiceState.Stopping);

    public void Alive() => Send(new("WATCHDOG=1"));

    public void Connected(Func<bool> isConnected)
    {
        // systemd has no notification for this. The status line reports it.
    }

    public void Status(string line) => Send(new($"STATUS={line.ReplaceLineEndings(" ")}"));

    private void Send(ServiceState state)
    {
        try
        {
            notifier.Notify(state);
        }
        catch (SocketException)
        {
            // The service continues even if the manager does not listen.
        }
    }
}
