using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>An agent's connection to a broker that only its sensors use. It has no last will, and leaves no session there.</summary>
internal sealed class SensorConnection : IAsyncDisposable
{
    // After a restart of its broker, a connection is back within this time.
    private static readonly TimeSpan s_shortLoss = TimeSpan.FromSeconds(15);

    private readonly MqttOptions _options;
    private readonly TopicScheme _topics;
    private readonly CredentialsWatch _credentials;
    private readonly TaskGroup _tasks;
    private volatile string? _startFault;

    /// <summary>Creates the connection. Readers of <see cref="Feed"/> wait until <see cref="StartAsync"/> has succeeded.</summary>
    public SensorConnection(MqttOptions options, AgentId agent, TimeProvider time, ILogger logger)
    {
        var id = $"{agent}_sensors";
        var connects = new ClientOptionsBuilder(options, agent, time);
        _options = options;
        _topics = new(options.Prefix);
        _tasks = new(FailureLog.Of(logger, "The connection to the sensors' broker"));
        Link = new(
            id,
            options,
            new NameClaim(time),
            (_, version) => connects.Passing(id, version),
            static () => { },
            static _ => Task.CompletedTask,
            static () => { },
            Take,
            time,
            logger
        );
        Feed = new(Link, new ShortConnections(options, connects, agent.Value, () => Link.Version));
        Link.OnRefusal(Feed.Fail);
        _credentials = new(connects.Credentials, options, Link.RenewAsync, time, logger);
    }

    public MqttLink Link { get; }

    /// <summary>Receives the sensors' messages, and sends Sparkplug's commands.</summary>
    public MqttTopicFeed Feed { get; }

    /// <summary>Why there is no connection, and what to do. Null while it works, and during a short loss.</summary>
    public string? Fault => Link.IsConnected ? null : _startFault ?? (Link.Lasted >= s_shortLoss ? Loss : null);

    private string Loss =>
        $"cannot reach the broker at {_options.Host}:{_options.Port} ({Link.LastFailure ?? Link.LastLoss?.Reason ?? "no answer"}); "
        + "check that it runs, and the key sensorBroker";

    /// <summary>Connects, and keeps connected from then on. After a failure, call it again.</summary>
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

    // A bridge may bring FlameEdge's own messages to this broker.
    private void Take(MqttApplicationMessage message)
    {
        if (_topics.Read(message.Topic) is null or LiveDataTopic { Topic.Kind: Channels.LiveKind.HomeAssistant })
        {
            Feed.Take(message);
        }
    }
}
