using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace FlameEdge.Testing.Channels;

/// <summary>Loopback ports of brokers that tests start.</summary>
public static class FreePort
{
    // Below the ports that the system chooses for port 0 and for outgoing connections.
    private const int Lowest = 10_000;
    private const int Highest = 20_000;
    private const int MostTries = 1000;

    private static readonly ConcurrentBag<Socket> s_claims = [];

    /// <summary>A TCP port that no other test gets while this process runs, so a server can start late or start again.</summary>
    public static int Find()
    {
        for (var attempt = 1; ; attempt++)
        {
            // The UDP port of the same number is the claim. Other test processes see it, and it ends with this process.
            var address = new IPEndPoint(IPAddress.Loopback, RandomNumberGenerator.GetInt32(Lowest, Highest));
            var claim = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
            try
            {
                claim.Bind(address);

                // It does not listen: a program that another test is starting holds a copy of each socket for a moment.
                using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                probe.Bind(address);
                s_claims.Add(claim);
                return address.Port;
            }
            catch (SocketException) when (attempt < MostTries)
            {
                claim.Dispose();
            }
        }
    }

    /// <summary>Waits until somebody listens.</summary>
    /// <param name="port">Where.</param>
    /// <param name="bound">How long.</param>
    /// <param name="hasEnded">True when whoever should listen has ended.</param>
    /// <exception cref="InvalidOperationException">It has ended.</exception>
    public static Task UntilOpenAsync(int port, TimeSpan bound, Func<bool>? hasEnded = null) =>
        Eventually.WaitAsync(
            async () =>
                hasEnded?.Invoke() == true
                    ? throw new InvalidOperationException($"it ended before it listened on port {port}")
                    : await IsOpenAsync(port),
            log: null,
            $"a listener on port {port}",
            bound
        );

    /// <summary>True if a program listens there.</summary>
    internal static async Task<bool> IsOpenAsync(int port)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(IPAddress.Loopback, port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
