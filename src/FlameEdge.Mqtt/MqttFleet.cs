using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt;

/// <summary>
/// The channels of several agents in one process, for runs on one machine. Each agent connects when its first channel opens.
/// </summary>
internal sealed class MqttFleet(MqttOptions options, TimeProvider time, ILoggerFactory loggers) : IChannelBackend, IIncarnationMemory
{
    private readonly AsyncLock _gate = new();
    private readonly Dictionary<AgentId, AgentEnd> _agents = [];
    private bool _isDisposed;

    public string Name => "mqtt";

    /// <summary>The backend for <c>tcp</c> channels. It uses the same agents and sessions.</summary>
    public IChannelBackend Direct => new DirectEnds(this);

    public async ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken) =>
        await (await ConnectAsync(endpoint.Agent, cancellationToken).ConfigureAwait(false))
            .Backend.OpenAsync(endpoint, cancellationToken)
            .ConfigureAwait(false);

    public async ValueTask<long> SeenIncarnationAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken) =>
        await (await ConnectAsync(ends[0].Agent, cancellationToken).ConfigureAwait(false))
            .Session.SeenIncarnationAsync(ends, cancellationToken)
            .ConfigureAwait(false);

    /// <summary>Returns an agent's access to job and fleet messages. The agent connects first if needed.</summary>
    public async Task<IBulletin> BulletinOfAsync(AgentId agent, CancellationToken cancellationToken) =>
        (await ConnectAsync(agent, cancellationToken).ConfigureAwait(false)).Session.Bulletin;

    /// <summary>Tries a subscription on a short connection, because some brokers close a connection after a refusal.</summary>
    /// <exception cref="ChannelException">The broker refuses it.</exception>
    public async Task RequireReadableAsync(AgentId agent, BulletinTopic topic, CancellationToken cancellationToken)
    {
        var session = (await ConnectAsync(agent, cancellationToken).ConfigureAwait(false)).Session;
        var filter = session.Topics.Notice(topic);
        if (await session.Short.IsRefusedAsync(filter, cancellationToken).ConfigureAwait(false))
        {
            throw new ChannelException($"the rights of {agent} do not cover {filter}");
        }
    }

    /// <summary>The sensors' messages that an agent receives during this run.</summary>
    public async Task<IDatasetFeed> FeedOfAsync(AgentId agent, CancellationToken cancellationToken)
    {
        var session = (await ConnectAsync(agent, cancellationToken).ConfigureAwait(false)).Session;
        return session.Sensors ??= new SensorFeed(options, agent, time, session.Logger);
    }

    /// <summary>Disconnects all agents.</summary>
    public async ValueTask DisposeAsync()
    {
        await CallerThread.LeaveAsync();
        foreach (var agent in _agents.Values)
        {
            await agent.Backend.DisposeAsync();
            await agent.Direct.DisposeAsync();
            await (agent.Session.Sensors?.DisposeAsync() ?? default);
            await agent.Session.DisposeAsync();
        }

        _agents.Clear();
        _isDisposed = true;
    }

    private async Task<AgentEnd> ConnectAsync(AgentId agent, CancellationToken cancellationToken)
    {
        await CallerThread.LeaveAsync();
        using var held = await _gate.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (!_agents.TryGetValue(agent, out var known))
        {
            _agents[agent] = known = new AgentEnd(await MqttSession.ConnectAsync(options, agent, time, loggers, cancellationToken));
        }

        return known;
    }

    private sealed class AgentEnd(MqttSession session)
    {
        public MqttSession Session { get; } = session;

        public MqttChannelBackend Backend { get; } = new(session);

        public MqttChannelBackend Direct { get; } = new(session, isDirect: true);
    }

    private sealed class DirectEnds(MqttFleet fleet) : IChannelBackend, IIncarnationMemory
    {
        public string Name => MqttChannelBackend.DirectName;

        public async ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken) =>
            await (await fleet.ConnectAsync(endpoint.Agent, cancellationToken)).Direct.OpenAsync(endpoint, cancellationToken);

        public ValueTask<long> SeenIncarnationAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken) =>
            fleet.SeenIncarnationAsync(ends, cancellationToken);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
