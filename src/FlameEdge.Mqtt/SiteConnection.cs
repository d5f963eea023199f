using System.Buffers;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>An agent's connection for the people at its sensors' broker. It leaves no session there.</summary>
/// <remarks>The sensors' messages use another one, because some brokers end a connection that lacks a right.</remarks>
internal sealed class SiteConnection : IAsyncDisposable
{
    // Workers ignore the signs of another run. So the last will harms no job if it reaches the fleet's broker.
    private const string Run = "site";

    // Longer than any request that the monitors read.
    private const int LongestRequest = 4096;

    // After a restart of its broker, a connection is back within this time.
    private static readonly TimeSpan s_shortLoss = TimeSpan.FromSeconds(15);

    private readonly string _session = Guid.NewGuid().ToString("N")[..12];
    private readonly ShortConnections _short;
    private readonly CredentialsWatch _credentials;
    private readonly TaskGroup _tasks;
    private volatile string? _startFault;

    /// <param name="isPresent">True to receive requests and to leave a last will; false for a connection that only deletes.</param>
    public SiteConnection(MqttOptions options, AgentId agent, bool isPresent, TimeProvider time, ILogger logger)
    {
        var id = $"{agent}_{Run}";
        var connects = new ClientOptionsBuilder(options, agent, time);
        Agent = agent;
        Topics = new(options.Prefix);
        _tasks = new(FailureLog.Of(logger, "The connection for the site's alarms"));
        Link = new(
            id,
            options,
            new NameClaim(time),
            (number, version) => connects.Passing(id, version, isPresent ? (Topics.Alive(agent), SignOf(number, AliveNote.Lost)) : null),
            static () => { },
            static _ => Task.CompletedTask,
            () => Connected?.Invoke(),
            Take,
            time,
            logger
        )
        {
            SeesRetainFlag = true,
        };
        Link.Hold(isPresent ? [Topics.AnyLive(agent, LiveKind.Command), Topics.AnyLive(agent, LiveKind.Answer)] : []);
        _short = new(options, connects, id, () => Link.Version);
        _credentials = new(connects.Credentials, options, Link.RenewAsync, time, logger);
    }

    public AgentId Agent { get; }

    public TopicScheme Topics { get; }

    public MqttLink Link { get; }

    /// <summary>Called when a new connection may be used.</summary>
    public Action? Connected { get; set; }

    /// <summary>Called with each command and answer for the agent. It must be quick.</summary>
    public Action<LiveMessage>? Received { get; set; }

    /// <summary>Why there is no connection or no subscription. Null while both work, and during a short loss.</summary>
    public string? Fault =>
        Link.IsConnected
            ? Link.RefusalOf(TimeSpan.Zero, static _ => true)
            : _startFault ?? (Link.Lasted >= s_shortLoss ? Link.LastFailure ?? Link.LastLoss?.Reason : null);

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

    /// <summary>Publishes on the agent's topic <c>alive</c>. Returns false without a connection.</summary>
    /// <param name="state">A state of <see cref="AliveNote"/>.</param>
    /// <exception cref="ChannelException">The broker refuses the message.</exception>
    public Task<bool> TrySignAsync(string state, CancellationToken cancellationToken) =>
        Link.TryPublishNowAsync(Topics.Alive(Agent), SignOf(Link.ConnectionNumber, state), retain: true, cancellationToken);

    /// <summary>Reads the agent's retained messages of some kinds, as far as the broker allows it.</summary>
    public Task<IReadOnlyList<LiveMessage>> FindRetainedAsync(IEnumerable<LiveKind> kinds, CancellationToken cancellationToken) =>
        RetainedLive.FindAsync(_short, Topics, Agent, [.. kinds.Select(kind => Topics.AnyLive(Agent, kind))], cancellationToken);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await Link.DisposeAsync();
    }

    private byte[] SignOf(int connection, string state) =>
        JsonSerializer.SerializeToUtf8Bytes(new AliveNote(_session, connection, state) { Run = Run }, PresenceJson.Default.AliveNote);

    // An empty message only deletes a retained request.
    private void Take(MqttApplicationMessage message)
    {
        if (
            !message.Payload.IsEmpty
            && Topics.Read(message.Topic) is LiveDataTopic { Topic: { Kind: LiveKind.Command or LiveKind.Answer } topic }
            && topic.Agent == Agent
        )
        {
            var payload = message.Payload.Slice(0, Math.Min(message.Payload.Length, LongestRequest)).ToArray();
            Received?.Invoke(new(topic, payload) { IsRetained = message.Retain });
        }
    }
}
