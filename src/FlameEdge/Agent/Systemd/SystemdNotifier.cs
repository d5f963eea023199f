using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using FlameEdge.Hosting;

namespace FlameEdge.Agent.Systemd;

/// <summary>Reports the service's state to systemd through its notification socket. Does nothing if there is no socket.</summary>
/// <seealso href="https://www.freedesktop.org/software/systemd/man/latest/sd_notify.html">sd_notify(3)</seealso>
internal sealed class SystemdNotifier : IServiceReporter, IDisposable
{
    private readonly Socket? _socket;
    private readonly EndPoint? _manager;

    /// <param name="address">A path, or <c>@name</c> for an abstract socket; null or empty for no manager.</param>
    /// <param name="watchdogMicroseconds">The manager's watchdog timeout (<c>WATCHDOG_USEC</c>); null for none.</param>
    public SystemdNotifier(string? address, string? watchdogMicroseconds)
    {
        if (string.IsNullOrEmpty(address) || address[0] is not ('/' or '@') || !Socket.OSSupportsUnixDomainSockets)
        {
            return;
        }

        _manager = new UnixDomainSocketEndPoint(address[0] == '@' ? "\0" + address[1..] : address);
        _socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        Watchdog =
            long.TryParse(watchdogMicroseconds, NumberStyles.None, CultureInfo.InvariantCulture, out var bound) && bound > 0
                ? TimeSpan.FromMicroseconds(bound)
                : null;
    }

    /// <summary>The manager ends this process after this long without a heartbeat. Null if there is no watchdog.</summary>
    public TimeSpan? Watchdog { get; }

    /// <summary>Creates the notifier from this process's environment variables.</summary>
    public static SystemdNotifier OfEnvironment() =>
        new(Environment.GetEnvironmentVariable("NOTIFY_SOCKET"), Environment.GetEnvironmentVariable("WATCHDOG_USEC"));

    /// <inheritdoc/>
    public void Ready() => Send("READY=1");

    /// <inheritdoc/>
    public void Stopping() => Send("STOPPING=1");

    /// <inheritdoc/>
    public void Alive() => Send("WATCHDOG=1");

    /// <inheritdoc/>
    public void Connected(Func<bool> isConnected)
    {
        // systemd has no notification for this. The status line reports it.
    }

    /// <summary>Sets the status line that the manager shows.</summary>
    public void Status(string line) => Send($"STATUS={line.ReplaceLineEndings(" ")}");

    /// <inheritdoc/>
    public void Dispose() => _socket?.Dispose();

    private void Send(string state)
    {
        if (_socket is null || _manager is null)
        {
            return;
        }

        try
        {
            _socket.SendTo(Encoding.UTF8.GetBytes(state), _manager);
        }
        catch (SocketException)
        {
            // The service continues even if the manager does not listen.
        }
    }
}
