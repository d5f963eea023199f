using System.Net;
using System.Net.Sockets;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using MQTTnet.Protocol;
using MQTTnet.Server;

namespace FlameEdge.Mqtt;

/// <summary>A broker within this process. Retained messages and sessions are lost when it stops.</summary>
public sealed partial class EmbeddedBroker : IAsyncDisposable
{
    // Another program may take a free port before the broker listens on it. Then the broker tries another port.
    private const int PortAttempts = 8;

    private readonly MqttServer _server;
    private readonly EmbeddedBrokerOptions _options;
    private readonly ILogger _logger;
    private readonly IndexedRoutes? _routes;
    private long _published;
    private long _delivered;
    private long _dropped;
    private int _isStopped;

    private EmbeddedBroker(MqttServer server, EmbeddedBrokerOptions options, int port, ILogger logger)
    {
        _server = server;
        _options = options;
        _logger = logger;
        Port = port;
        server.ValidatingConnectionAsync += OnConnectingAsync;
        if (options is { Access: not null } or { HasPasswords: true })
        {
            new EmbeddedGate(options.Access, new(options), LogNoPasswords).Guard(server);
        }
        else if (options.IndexedTopics is not null)
        {
            _routes = new(server);
        }

        server.InterceptingPublishAsync += OnPublishAsync;
        server.InterceptingClientEnqueueAsync += OnEnqueueAsync;
        server.QueuedApplicationMessageOverwrittenAsync += OnOverwrittenAsync;
    }

    /// <summary>The port on which the broker listens.</summary>
    public int Port { get; }

    /// <summary>The address for clients on this machine.</summary>
    public Uri Uri =>
        new(
            $"{(_options.IsTls ? "mqtts" : "mqtt")}://{(_options.Address.Equals(IPAddress.Any) ? IPAddress.Loopback : _options.Address)}:{Port}"
        );

    /// <summary>The numbers of packets that were published, delivered and dropped so far.</summary>
    public BrokerTraffic Traffic => new(Interlocked.Read(ref _published), Interlocked.Read(ref _delivered), Interlocked.Read(ref _dropped));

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
            var broker = new EmbeddedBroker(
                ServerOf(Configure(options, port)),
                options,
                port,
                logger ?? NullLogger<EmbeddedBroker>.Instance
            );
            try
            {
                await broker._server.StartAsync();
                return broker;
            }
            catch (SocketException exception)
            {
                broker._server.Dispose();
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
        while (!patience.IsCancellationRequested && (await _server.GetClientsAsync()).Count > 0)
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
        try
        {
            await _server.StopAsync(new MqttServerStopOptions()).WaitAsync(_options.StopTimeout);
        }
        catch (TimeoutException)
        {
            LogStopGivenUp(Port);
        }

        _server.Dispose();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => new(StopAsync());

    private static void RequireUsable(EmbeddedBrokerOptions options)
    {
        if (options is { Access: not null, IsTls: false, HasPasswords: false })
        {
            throw new ChannelException(
                "an access list identifies clients by their certificates or passwords: "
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

    private static MqttServer ServerOf(MqttServerOptions configured)
    {
        var factory = new MqttServerFactory();
        var turns = new RetainedTurns();
        return factory.CreateMqttServer(configured, factory.DefaultServerAdapters.Select(make => new GuestListener(make(factory), turns)));
    }

    private static MqttServerOptions Configure(EmbeddedBrokerOptions options, int port)
    {
        try
        {
            return Listening(new MqttServerOptionsBuilder(), options, port)
                .WithMaxPendingMessagesPerClient(options.QueueLimit)
                .WithPendingMessagesOverflowStrategy(MqttPendingMessagesOverflowStrategy.DropOldestQueuedMessage)
                .WithPersistentSessions()
                .Build();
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

    // An MQTT 5 client may connect without a client id, as many tools do. GuestChannel has already named such clients of MQTT 3.1.1.
    private static Task OnConnectingAsync(ValidatingConnectionEventArgs connecting)
    {
        if (connecting.ClientId is null or "")
        {
            connecting.AssignedClientIdentifier = GuestListener.NewName();
        }

        return Task.CompletedTask;
    }

    private Task OnPublishAsync(InterceptingPublishEventArgs publish)
    {
        if (publish.ApplicationMessage.Payload.Length > _options.MaximumPacketBytes)
        {
            LogTooLarge(publish.ClientId, publish.ApplicationMessage.Payload.Length, _options.MaximumPacketBytes);
            publish.ProcessPublish = false;
            publish.CloseConnection = true;
            return Task.CompletedTask;
        }

        Interlocked.Increment(ref _published);
        if (
            _routes is not null
            && publish.ApplicationMessage is { Retain: false, Topic: { } topic } message
            && Array.Exists(_options.IndexedTopics!, start => topic.StartsWith(start, StringComparison.Ordinal))
        ) // Routes exist only if IndexedTopics is set, so it is not null.
        {
            publish.ProcessPublish = false;
            Interlocked.Add(ref _delivered, _routes.Deliver(publish.ClientId, message));
        }

        return Task.CompletedTask;
    }

    private Task OnEnqueueAsync(InterceptingClientApplicationMessageEnqueueEventArgs enqueue)
    {
        Interlocked.Increment(ref _delivered);
        return Task.CompletedTask;
    }

    private Task OnOverwrittenAsync(QueueMessageOverwrittenEventArgs overwritten)
    {
        Queues.CountDrop("embedded broker");

        // Log only the first drop, because thousands more would hide it from the operator.
        if (Interlocked.Increment(ref _dropped) == 1)
        {
            LogDropped(overwritten.ReceiverClientId, _options.QueueLimit);
        }

        PacketDropped?.Invoke(this, new PacketDroppedEventArgs(overwritten.ReceiverClientId));
        return Task.CompletedTask;
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The embedded broker dropped a packet for {Client}: {Limit} were waiting. It reads too slowly or not at all; further drops are only counted."
    )]
    private partial void LogDropped(string client, int limit);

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
