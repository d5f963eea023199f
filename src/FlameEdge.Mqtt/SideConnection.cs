using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>A connection beside an agent's session. It reconnects by itself, and leaves no session at the broker.</summary>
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
            (number, version) => _connects.Passing(id, version, WillOf(number)),
            static () => { },
            static _ => Task.CompletedTask,
            () => Connected?.Invoke(),
            Take,
            time,
            logger
        )
        {
            SeesRetainFlag = seesRetain,
        };
        _credentials = new(_connects.Credentials, options, Link.RenewAsync, time, logger);
    }

    /// <summary>FlameEdge's topics.</summary>
    public TopicScheme Topics { get; }

    public MqttLink Link { get; }

    /// <summary>Called when a new connection may be used.</summary>
    public Action? Connected { get; set; }

    protected MqttOptions Options { get; }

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

    protected ShortConnections ShortConnectionsOf(string id) => new(Options, _connects, id, () => Link.Version);

    /// <summary>The last will of the n-th connection; null for none.</summary>
    protected virtual (string Topic, byte[] Message)? WillOf(int connection) => null;

    /// <summary>Called with every message. It must be quick.</summary>
    protected abstract void Take(MqttApplicationMessage message);
}
