using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt;

/// <summary>A connection beside an agent's session. It reconnects by itself.</summary>
internal abstract class SideConnection : IAsyncDisposable
{
    // After a restart of its broker, a connection is back within this time.
    private static readonly TimeSpan s_shortLoss = TimeSpan.FromSeconds(15);

    private readonly ClientOptionsBuilder _connects;
    private readonly CredentialsWatch _credentials;
    private readonly TaskGroup _tasks;
    private volatile string? _startFault;

    /// <param name="suffix">Ends the client id. Brokers that bind ids to users accept the user's name, an underscore and a suffix.</param>
    protected SideConnection(MqttOptions options, AgentId agent, string suffix, TimeProvider time, ILogger logger, bool seesRetain = false)
    {
        var id = $"{agent}_{suffix}";
        _connects = new(options, agent, time);
        _tasks = new(FailureLog.Of(logger, $"The broker connection {id}"));
        Options = options;
        Topics = new(options.Prefix);
        Link = new(
            id,
            options,
            new NameClaim(time),
            (number, version) => AttemptOf(_connects, id, version, number),
            static () => { },
            PrepareAsync,
            () => Connected?.Invoke(),
            Take,
            time,
            logger
        )
        {
            SeesRetainFlag = seesRetain,
        };
        Commands = new ShortConnections(options, _connects, id, () => Link.Version);
        _credentials = new(_connects.Credentials, options, Link.RenewAsync, time, logger);
    }

    /// <summary>FlameEdge's topics.</summary>
    public TopicScheme Topics { get; }

    public MqttLink Link { get; }

    /// <summary>Opens short connections, because a broker may end one that sends a forbidden command.</summary>
    public ShortConnections Commands { get; }

    /// <summary>Called when a new connection may be used.</summary>
    public Action? Connected { get; set; }

    protected MqttOptions Options { get; }

    /// <summary>Work that ends before the connection closes.</summary>
    protected TaskGroup Tasks => _tasks;

    /// <summary>Connects, and keeps connected from then on, also when its credentials change. After a failure, call it again.</summary>
    /// <exception cref="ChannelException">The broker cannot be reached, or refuses the login.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            await Link.StartAsync(cancellationToken);
        }
        catch (ChannelException error)
        {
            _startFault = error.Message;
            throw;
        }

        _startFault = null;
        _credentials.Start(_tasks);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await Link.DisposeAsync();
    }

    /// <summary>Why the start failed; otherwise <paramref name="loss"/>, unless the loss is still short.</summary>
    protected string? FaultOf(string? loss) => _startFault ?? (Link.Lasted >= s_shortLoss ? loss : null);

    /// <summary>The options of the n-th connection. By default it leaves no session at the broker.</summary>
    protected virtual ConnectAttempt AttemptOf(ClientOptionsBuilder connects, string id, MqttProtocolVersion version, int connection) =>
        connects.Passing(id, version, WillOf(connection));

    /// <summary>Runs on a new connection before other callers may use it.</summary>
    protected virtual Task PrepareAsync(MqttConnection connection) => Task.CompletedTask;

    /// <summary>The last will of the n-th connection; null for none.</summary>
    protected virtual (string Topic, byte[] Message)? WillOf(int connection) => null;

    /// <summary>Called with every message. It must be quick.</summary>
    protected abstract void Take(MqttApplicationMessage message);
}
