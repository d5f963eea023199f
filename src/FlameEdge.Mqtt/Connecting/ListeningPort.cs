using System.Net;
using System.Net.Sockets;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Finds out whether the broker's machine accepts connections at its port.</summary>
internal static class ListeningPort
{
    // One of IPv4 and one of IPv6, as a rule.
    private const int MaxAddresses = 2;
    private static readonly TimeSpan s_bound = TimeSpan.FromSeconds(1);

    /// <summary>True if the port is open.</summary>
    public static async Task<bool> IsOpenAsync(MqttOptions options, CancellationToken cancellationToken)
    {
        try
        {
            var addresses = await Dns.GetHostAddressesAsync(options.Host, cancellationToken)
                .WaitAsync(options.ConnectTimeout, TimeProvider.System, cancellationToken);
            return addresses.Take(MaxAddresses).Any(address => IsOpen(new(address, options.Port)));
        }
        catch (Exception error) when (error is SocketException or TimeoutException or ArgumentException)
        {
            return false;
        }
    }

    // The system makes the connection and measures the time, so a busy process gets the same answer.
    private static bool IsOpen(IPEndPoint place)
    {
        using var socket = new Socket(place.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { Blocking = false };
        try
        {
            socket.Connect(place);
            return true;
        }
        catch (SocketException error)
        {
            return error.SocketErrorCode is SocketError.WouldBlock or SocketError.InProgress
                && socket.Poll(s_bound, SelectMode.SelectWrite)
                && socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error) is 0;
        }
    }
}
