using System.Buffers;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>An agent's connection for the people at its sensors' broker. It leaves no session there.</summary>
/// <remarks>The sensors' messages use another one, because some brokers end a connection that lacks a right.</remarks>
internal sealed class SiteConnection : SideConnection
{
    // Workers ignore the signs of another run. So the last will harms no job if it reaches the fleet's broker.
    private const string Run = "site";

    // Longer than any request that the monitors read.
    private const int LongestRequest = 4096;

    private readonly string _session = Guid.NewGuid().ToString("N")[..12];
    private readonly bool _isPresent;

    /// <param name="isPresent">True to receive requests and to leave a last will; false for a connection that only deletes.</param>
    public SiteConnection(MqttOptions options, AgentId agent, bool isPresent, TimeProvider time, ILogger logger)
        : base(options, agent, Run, time, logger, seesRetain: true)
    {
        Agent = agent;
        _isPresent = isPresent;
        Link.Hold(isPresent ? [Topics.AnyLive(agent, LiveKind.Command), Topics.AnyLive(agent, LiveKind.Answer)] : []);
    }

    public AgentId Agent { get; }

    /// <summary>Called with each command and answer for the agent. It must be quick.</summary>
    public Action<LiveMessage>? Received { get; set; }

    /// <summary>Why there is no connection or no subscription. Null while both work, and during a short loss.</summary>
    public string? Fault =>
        Link.IsConnected ? Link.RefusalOf(TimeSpan.Zero, static _ => true) : FaultOf(Link.LastFailure ?? Link.LastLoss?.Reason);

    /// <summary>Publishes on the agent's topic <c>alive</c>. Returns false without a connection.</summary>
    /// <param name="state">A state of <see cref="AliveNote"/>.</param>
    /// <exception cref="ChannelException">The broker refuses the message.</exception>
    public Task<bool> TrySignAsync(string state, CancellationToken cancellationToken) =>
        Link.TryPublishNowAsync(Topics.Alive(Agent), SignOf(Link.ConnectionNumber, state), retain: true, cancellationToken);

    /// <summary>Reads the agent's retained messages of some kinds, as far as the broker allows it.</summary>
    public Task<IReadOnlyList<LiveMessage>> FindRetainedAsync(IEnumerable<LiveKind> kinds, CancellationToken cancellationToken) =>
        RetainedLive.FindAsync(Commands, Topics, Agent, [.. kinds.Select(kind => Topics.AnyLive(Agent, kind))], cancellationToken);

    protected override (string Topic, byte[] Message)? WillOf(int connection) =>
        _isPresent ? (Topics.Alive(Agent), SignOf(connection, AliveNote.Lost)) : null;

    // An empty message only deletes a retained request.
    protected override void Take(MqttApplicationMessage message)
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

    private byte[] SignOf(int connection, string state) =>
        JsonSerializer.SerializeToUtf8Bytes(new AliveNote(_session, connection, state) { Run = Run }, PresenceJson.Default.AliveNote);
}
