using System.Net;
using System.Net.Sockets;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Embedded;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using MQTTnet.Adapter;
using MQTTnet.Diagnostics.Logger;
using MQTTnet.Formatter;
using MQTTnet.Packets;
using MQTTnet.Protocol;
using MQTTnet.Server;
using MQTTnet.Server.Internal.Adapter;

namespace FlameEdge.Mqtt;

/// <summary>A broker within this process. Retained messages and sessions are lost when it stops.</summary>
public sealed partial class EmbeddedBroker : IAsyncDisposable
{
    // Another program may take a free port before the broker listens on it. Then the broker tries another port.
    private const int PortAttempts = 8;

    private static readonly TimeSpan s_expiryCheck = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_firstPacket = TimeSpan.FromSeconds(100);

    private readonly MqttTcpServerAdapter _listener = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly EmbeddedBrokerOptions _options;
    private readonly ILogger _logger;
    private readonly EmbeddedGate? _gate;
    private readonly BrokerSessions _sessions;
    private readonly ITimer _expiring;
    private int _connections;
    private int _hasDropped;
    private int _isStopped;

    private EmbeddedBroker(EmbeddedBrokerOptions options, int port, ILogger logger)
    {
        _options = options;
        _logger = logger;
        Port = port;
        _gate = options is { Access: not null } or { HasPasswords: true } ? new(options.Access, new(options), LogNoPasswords) : null;
        _sessions = new(options, OnDropped);
        _expiring = options.Time.CreateTimer(_ => _sessions.DeleteExpired(), null, s_expiryCheck, s_expiryCheck);
        var stopping = _stopping.Token;
        _listener.ClientHandler = client => ServeAsync(client, stopping);
    }

    /// <summary>The port on which the broker listens.</summary>
    public int Port { get; }

    /// <summary>The address for clients on this machine.</summary>
    public Uri Uri =>
        new(
            $"{(_options.IsTls ? "mqtts" : "mqtt")}://{(_options.Address.Equals(IPAddress.Any) ? IPAddress.Loopback : _options.Address)}:{Port}"
        );

    /// <summary>The numbers of packets that were published, delivered and dropped so far.</summary>
    public BrokerTraffic Traffic => _sessions.Traffic;

    /// <inheritdoc cref="BrokerSessions.QueuedBytes"/>
    internal long QueuedBytes => _sessions.QueuedBytes;

    /// <summary>Raised when a packet was dropped because a client's queue was full. The event data holds the client's id.</summary>
    public event EventHandler<PacketDroppedEventArgs>? PacketDropped;

    /// <summary>Starts a broker; it accepts connections when the task completes.</summary>
    /// <exception cref="ChannelException">The port is taken (<see cref="ChannelFault.PortInUse"/>) or cannot be listened on.</exception>
    public static async Task<EmbeddedBroker> StartAsync(EmbeddedBrokerOptions options, ILogger<EmbeddedBroker>? logger = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        RequireUsable(options);
        await CallerThread.LeaveAsync();

        for (var attempt = 1; ; attempt++)
        {
            var port = options.Port == 0 ? FreePort(options.Address) : options.Port;
            var listening = Configure(options, port);
            var broker = new EmbeddedBroker(options, port, logger ?? NullLogger<EmbeddedBroker>.Instance);
            try
            {
                await broker._listener.StartAsync(listening, MqttNetNullLogger.Instance);
                return broker;
            }
            catch (SocketException exception)
            {
                await broker.StopAsync();
                if (options.Port == 0 && attempt < PortAttempts)
                {
                    continue;
                }

                throw exception.SocketErrorCode is SocketError.AddressAlreadyInUse
                    ? new ChannelException(
                        $"port {port} on {options.Address} is taken by another program; stop it or choose another port (0 takes a free one)",
                        exception
                    )
                    {
                        Fault = ChannelFault.PortInUse,
                    }
                    : new ChannelException(
                        $"cannot listen on {options.Address}:{port}: {exception.Message}; choose an address of this machine and a port above 1023",
                        exception
                    );
            }
        }
    }

    /// <summary>Waits until all clients have disconnected, for at most <paramref name="bound"/>.</summary>
    public async Task WaitUntilUnusedAsync(TimeSpan bound)
    {
        using var patience = new CancellationTokenSource(bound);
        while (!patience.IsCancellationRequested && Volatile.Read(ref _connections) > 0)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, CancellationToken.None);
        }
    }

    /// <summary>Closes all connections and stops the broker, within <see cref="EmbeddedBrokerOptions.StopTimeout"/>.</summary>
    public async Task StopAsync()
    {
        if (Interlocked.Exchange(ref _isStopped, 1) != 0)
        {
            return;
        }

        await CallerThread.LeaveAsync();
        _listener.Dispose();
        await _expiring.DisposeAsync();
        await _stopping.CancelAsync();
        await WaitUntilUnusedAsync(_options.StopTimeout);
        if (Volatile.Read(ref _connections) > 0)
        {
            LogStopGivenUp(Port);
        }

        _stopping.Dispose();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => new(StopAsync());

    private static void RequireUsable(EmbeddedBrokerOptions options)
    {
        if (options is { Access: not null, IsTls: false, HasPasswords: false })
        {
            throw new ChannelException(
                "access rights identify clients by their certificates or passwords: "
                    + "give the embedded broker authorities, a certificate and its key, or a password file"
            );
        }

        if (EmbeddedPasswords.FaultOf(options) is { } fault)
        {
            throw new ChannelException(fault);
        }

        try
        {
            if (options.PasswordFile is { } file)
            {
                new PasswordBook(file).Check();
            }
        }
        catch (StateException exception)
        {
            throw new ChannelException(exception.Message, exception);
        }
    }

    private static MqttServerOptions Configure(EmbeddedBrokerOptions options, int port)
    {
        try
        {
            return Listening(new MqttServerOptionsBuilder(), options, port).Build();
        }
        catch (CredentialsException exception)
        {
            throw new ChannelException(exception.Message, exception);
        }
    }

    private static MqttServerOptionsBuilder Listening(MqttServerOptionsBuilder builder, EmbeddedBrokerOptions options, int port) =>
        options.IsTls
            ? EmbeddedTls.AddListener(builder, options, port)
            : builder
                .WithDefaultEndpoint()
                .WithDefaultEndpointBoundIPAddress(options.Address)
                .WithDefaultEndpointBoundIPV6Address(IPAddress.None)
                .WithDefaultEndpointPort(port);

    private static int FreePort(IPAddress address)
    {
        using var probe = new TcpListener(address, 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    private static MqttConnAckPacket? RefusalOf(MqttConnectPacket connect, bool isAdmitted) =>
        connect.ClientId.Length == 0
            ? new()
            {
                ReasonCode = MqttConnectReasonCode.ClientIdentifierNotValid,
                ReturnCode = MqttConnectReturnCode.ConnectionRefusedIdentifierRejected,
            }
        : isAdmitted ? null
        : new() { ReasonCode = MqttConnectReasonCode.NotAuthorized, ReturnCode = MqttConnectReturnCode.ConnectionRefusedNotAuthorized };

    // The listener closes the connection when this ends, also with an exception.
    private async Task ServeAsync(IMqttChannelAdapter client, CancellationToken stopping)
    {
        Interlocked.Increment(ref _connections);
        try
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(stopping);
            patience.CancelAfter(s_firstPacket);
            if (await client.ReceivePacketAsync(patience.Token) is not MqttConnectPacket connect)
            {
                return;
            }

            var welcome = WelcomeOf(connect, client.PacketFormatterAdapter.ProtocolVersion);
            var rights = _gate?.Admit(connect, client.ClientCertificate);
            if (RefusalOf(connect, isAdmitted: _gate is null || rights is not null) is { } refusal)
            {
                await client.SendPacketAsync(refusal, patience.Token);
                return;
            }

            using var connection = new BrokerConnection(client, connect, _sessions, _options, bytes =>
                LogTooLarge(connect.ClientId, bytes, _options.MaximumPacketBytes)
            );
            await connection.RunAsync(welcome, rights, stopping);
        }
        finally
        {
            Interlocked.Decrement(ref _connections);
        }
    }

    // Many tools connect without a client id, and get one here. MQTT 3.1.1 allows that only for clean sessions.
    private MqttConnAckPacket WelcomeOf(MqttConnectPacket connect, MqttProtocolVersion version)
    {
        var isGuest = string.IsNullOrEmpty(connect.ClientId) && (connect.CleanSession || version == MqttProtocolVersion.V500);
        connect.ClientId = isGuest ? $"guest-{Guid.NewGuid():n}" : connect.ClientId ?? string.Empty;
        return new()
        {
            AssignedClientIdentifier = isGuest ? connect.ClientId : null,
            MaximumPacketSize = (uint)_options.MaximumPacketBytes,
            MaximumQoS = MqttQualityOfServiceLevel.ExactlyOnce,
            RetainAvailable = true,
            SubscriptionIdentifiersAvailable = true,
            WildcardSubscriptionAvailable = true,
        };
    }

    private void OnDropped(string client)
    {
        Queues.CountDrop("embedded broker");

        // Log only the first drop, because thousands more would hide it from the operator.
        if (Interlocked.Exchange(ref _hasDropped, 1) == 0)
        {
            LogDropped(client, _options.QueueLimit, _options.QueueBytes);
        }

        try
        {
            PacketDropped?.Invoke(this, new PacketDroppedEventArgs(client));
        }
        catch (Exception exception)
        {
            // This runs for the sender's connection, which must go on.
            LogHandlerFailed(exception);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The embedded broker dropped a packet for {Client}: its queue holds at most {Limit} packets and {Bytes} bytes. "
            + "It reads too slowly or not at all; further drops are only counted."
    )]
    private partial void LogDropped(string client, int limit, long bytes);

    [LoggerMessage(Level = LogLevel.Error, Message = "A handler of the embedded broker's PacketDropped has failed.")]
    private partial void LogHandlerFailed(Exception exception);

    [LoggerMessage(Level = LogLevel.Error, Message = "The embedded broker accepts no password: {Why}")]
    private partial void LogNoPasswords(string why);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The embedded broker disconnected {Client}: a payload of {Bytes} bytes exceeds the limit of {Limit}."
    )]
    private partial void LogTooLarge(string client, long bytes, int limit);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The embedded broker on port {Port} did not stop in time and is still running.")]
    private partial void LogStopGivenUp(int port);
}

/// <summary>Counts of the packets that a broker has handled.</summary>
/// <param name="Published">Packets received from clients.</param>
/// <param name="Delivered">Packets queued for clients; one published packet counts once for each subscriber.</param>
/// <param name="Dropped">Packets lost because a client's queue was full.</param>
public readonly record struct BrokerTraffic(long Published, long Delivered, long Dropped);

/// <summary>A packet that the broker has dropped.</summary>
/// <param name="client">The id of the client that should have received the packet.</param>
public sealed class PacketDroppedEventArgs(string client) : EventArgs
{
    /// <summary>The id of the client that should have received the packet.</summary>
    public string Client { get; } = client;
}
