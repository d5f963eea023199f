using System.Net;
using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;
using MQTTnet.Exceptions;

namespace FlameEdge.Mqtt.Metering;

/// <summary>
/// A TCP relay in front of any broker. It counts every byte of every client in both directions, including MQTT headers and pings.
/// </summary>
/// <remarks>It works only without TLS, because encrypted bytes cannot be classified. TCP headers are not counted.</remarks>
internal sealed class BrokerRelay : IAsyncDisposable
{
    private const int PieceBytes = 16 * 1024;
    private static readonly TimeSpan s_acceptPause = TimeSpan.FromSeconds(1);
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Dictionary<WireKind, long> _bytes = [];
    private readonly Lock _gate = new();
    private readonly TopicScheme _topics;
    private readonly Uri _broker;
    private readonly TaskGroup _tasks;
    private ExceptionDispatchInfo? _failure;

    private BrokerRelay(Uri broker, string prefix)
    {
        _broker = broker;
        _topics = new TopicScheme(prefix);
        _listener.Start();

        // The relay has no log. A failure closes the affected connection at once, and DisposeAsync throws the error.
        _tasks = new TaskGroup(onFailure: error => _failure ??= ExceptionDispatchInfo.Capture(error));
        _tasks.StartAndRestart(s_acceptPause, TimeProvider.System, AcceptAsync);
    }

    /// <summary>The address at which clients connect to the relay.</summary>
    public Uri Uri => new($"mqtt://127.0.0.1:{((IPEndPoint)_listener.LocalEndpoint).Port}");

    /// <summary>The bytes counted so far, by purpose.</summary>
    public IReadOnlyDictionary<WireKind, long> Bytes
    {
        get
        {
            lock (_gate)
            {
                return new Dictionary<WireKind, long>(_bytes);
            }
        }
    }

    /// <summary>Starts a relay in front of <paramref name="broker"/>.</summary>
    /// <param name="broker">mqtt://host:port.</param>
    /// <param name="prefix">The first level of the topics.</param>
    /// <exception cref="ChannelException">The address is encrypted.</exception>
    public static BrokerRelay Start(Uri broker, string prefix = "flameedge") =>
        broker.Scheme == "mqtt"
            ? new BrokerRelay(broker, prefix)
            : throw new ChannelException(
                $"{broker}: bytes can be counted without TLS only; name the broker's plain port, mqtt://host:port"
            );

    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        _listener.Dispose();
        _failure?.Throw();
    }

    private async Task AcceptAsync(CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                var client = await _listener.AcceptTcpClientAsync(stopping);
                _tasks.Add(token => CarryAsync(client, token));
            }
        }
        catch (SocketException)
        {
            // The client has disconnected, or the process has no free file handles. The task group restarts this loop.
        }
    }

    private async Task CarryAsync(TcpClient accepted, CancellationToken stopping)
    {
        using var client = accepted;
        using var server = new TcpClient { NoDelay = true };
        try
        {
            client.NoDelay = true;
            await server.ConnectAsync(_broker.Host, _broker.Port, stopping);
            var clientStream = client.GetStream();
            var serverStream = server.GetStream();
            await TaskGroup.RunAsync(
                stopping,
                token => PumpAsync(clientStream, serverStream, token),
                token => PumpAsync(serverStream, clientStream, token)
            );
        }
        catch (Exception error) when (error is IOException or SocketException or MqttProtocolViolationException)
        {
            // The client sees a closed connection, as it would at the broker.
        }
    }

    private async Task PumpAsync(NetworkStream from, NetworkStream to, CancellationToken cancellationToken)
    {
        var meter = new WireMeter(_topics, Count);
        var buffer = new byte[PieceBytes];
        while (await from.ReadAsync(buffer, cancellationToken) is var count and > 0)
        {
            meter.Feed(buffer.AsSpan(0, count));
            await to.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
        }
    }

    private void Count(WireKind kind, int count)
    {
        lock (_gate)
        {
            _bytes[kind] = _bytes.GetValueOrDefault(kind) + count;
        }
    }
}
