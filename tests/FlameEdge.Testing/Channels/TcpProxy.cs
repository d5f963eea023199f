using System.Net;
using System.Net.Sockets;

namespace FlameEdge.Testing.Channels;

/// <summary>A cable that can be cut (both ends see it) or frozen (neither does), between a client and a server on this machine.</summary>
public sealed class TcpProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _gate = new();
    private readonly List<Cable> _cables = [];
    private readonly Task _accepting;

    /// <param name="serverPort">Where the server listens, asked at every connection.</param>
    public TcpProxy(Func<int> serverPort)
    {
        ServerPort = serverPort;
        _listener.Start();
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _accepting = AcceptAsync();
    }

    /// <summary>Where new connections lead.</summary>
    public Func<int> ServerPort { get; set; }

    /// <summary>Where clients connect.</summary>
    public int Port { get; }

    /// <summary>True to give the broker the longest keep-alive. It then keeps a client with a slow test clock.</summary>
    public bool HidesKeepAlive { get; init; }

    /// <summary>
    /// Breaks every present connection; new ones are refused until <see cref="Restore"/> where <paramref name="staysDown"/>.
    /// </summary>
    public void Cut(bool staysDown = false)
    {
        IsDown = staysDown;
        foreach (var cable in Present())
        {
            cable.Cut();
        }
    }

    /// <summary>Breaks every present connection so that only the client sees it.</summary>
    public void CutAtClient()
    {
        foreach (var cable in Present())
        {
            cable.CutAtClient();
        }
    }

    /// <summary>Lets new connections through again.</summary>
    public void Restore() => IsDown = false;

    /// <summary>
    /// Stops carrying bytes on every present connection without closing it; new ones work unless it <paramref name="staysDown"/>.
    /// </summary>
    public void Freeze(bool staysDown = false)
    {
        IsDown = staysDown;
        foreach (var cable in Present())
        {
            cable.IsFrozen = true;
        }
    }

    private bool IsDown { get; set; }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        _listener.Stop();
        await _accepting;
        Cut();
    }

    private Cable[] Present()
    {
        lock (_gate)
        {
            return [.. _cables];
        }
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                var client = await _listener.AcceptTcpClientAsync(_stopping.Token);
                if (IsDown)
                {
                    client.Dispose();
                    continue;
                }

                try
                {
                    var server = new TcpClient();
                    await server.ConnectAsync(IPAddress.Loopback, ServerPort(), _stopping.Token);
                    var cable = new Cable(client, server, HidesKeepAlive);
                    lock (_gate)
                    {
                        _cables.Add(cable);
                    }

                    cable.Start();
                }
                catch (SocketException)
                {
                    client.Dispose();
                }
            }
        }
        catch (Exception exception) when (exception is OperationCanceledException or SocketException or InvalidOperationException)
        {
            // Disposed.
        }
    }

    private sealed class Cable(TcpClient client, TcpClient server, bool hidesKeepAlive)
    {
        public volatile bool IsFrozen;

        public void Start()
        {
            client.NoDelay = server.NoDelay = true;
            _ = CarryAsync(client, server);
            _ = CarryAsync(server, client);
        }

        public void CutAtClient()
        {
            IsFrozen = true;
            client.Dispose();
        }

        public void Cut()
        {
            client.Dispose();
            server.Dispose();
        }

        private async Task CarryAsync(TcpClient from, TcpClient to)
        {
            var buffer = new byte[256 * 1024];
            var isConnect = hidesKeepAlive && from == client;
            try
            {
                for (int read; (read = await from.GetStream().ReadAsync(buffer)) > 0; )
                {
                    // In CONNECT, the version and the flags lie between the protocol's name and the keep-alive.
                    if (isConnect && buffer.AsSpan(0, read).IndexOf("MQTT"u8) is >= 0 and var name)
                    {
                        buffer.AsSpan(name + 6, 2).Fill(0xFF);
                        isConnect = false;
                    }

                    if (!IsFrozen)
                    {
                        await to.GetStream().WriteAsync(buffer.AsMemory(0, read));
                    }
                }
            }
            catch (Exception exception) when (exception is IOException or ObjectDisposedException or InvalidOperationException)
            {
                // Cut.
            }

            if (!IsFrozen)
            {
                Cut();
            }
        }
    }
}
