using System.Globalization;
using System.Net;
using System.Net.Sockets;
using FlameEdge.Channels.Presence;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Accepts direct connections from other agents.</summary>
internal sealed class PeerListener : IDisposable
{
    private readonly TcpListener _listener;

    private PeerListener(TcpListener listener, PeerAddress address)
    {
        _listener = listener;
        Address = address;
    }

    /// <summary>The address that is announced to peers.</summary>
    public PeerAddress Address { get; }

    /// <summary>Begins to listen.</summary>
    /// <param name="options">The address and ports to listen on and to announce.</param>
    /// <param name="broker">The broker's host.</param>
    /// <param name="fingerprint">The fingerprint of this agent's certificate; null if an authority issued it.</param>
    /// <exception cref="SocketException">No port of the range is free, or the address is not this machine's.</exception>
    public static async Task<PeerListener> StartAsync(
        DirectOptions options,
        string broker,
        string? fingerprint,
        CancellationToken cancellationToken
    )
    {
        var address = options.Listen ?? await LocalAddress.TowardsAsync(broker, cancellationToken);
        var listener = Start(address, options);
        var port = ((IPEndPoint)listener.LocalEndpoint).Port;
        var isAny = address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);
        var seen = options.Announce ?? (isAny ? await LocalAddress.TowardsAsync(broker, cancellationToken) : address).ToString();
        return new PeerListener(listener, Announced(seen, port, fingerprint));
    }

    /// <summary>Waits for the next connection.</summary>
    public ValueTask<Socket> AcceptAsync(CancellationToken cancellationToken) => _listener.AcceptSocketAsync(cancellationToken);

    public void Dispose() => _listener.Dispose();

    private static TcpListener Start(IPAddress address, DirectOptions options)
    {
        for (var port = options.FirstPort; ; port++)
        {
            var listener = new TcpListener(address, port);
            try
            {
                listener.Start();
                return listener;
            }
            catch (SocketException) when (port < options.LastPort)
            {
                // The next port may be free.
                listener.Dispose();
            }
        }
    }

    private static PeerAddress Announced(string announce, int port, string? fingerprint)
    {
        // A text with more than one colon is an IPv6 address.
        var colon = announce.IndexOf(':', StringComparison.Ordinal);
        return
            colon > 0
            && colon == announce.LastIndexOf(':')
            && int.TryParse(announce.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var forwarded)
            ? new PeerAddress(announce[..colon], forwarded, fingerprint)
            : new PeerAddress(announce, port, fingerprint);
    }
}
