using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Sites;

/// <summary>Where an agent's datasets get the sensors' messages, and where their monitors publish.</summary>
/// <param name="PostEvent">Posts an event of the agent.</param>
/// <param name="Fleet">Completes at the first connection to the fleet's broker.</param>
/// <param name="IsCluster">True if the fleet's broker is a cluster.</param>
internal sealed record DatasetLines(
    AgentId Agent,
    SensorFeed Feed,
    ILiveBoard Board,
    Func<byte[], CancellationToken, Task> PostEvent,
    Task<MqttSession> Fleet,
    bool IsCluster
)
{
    /// <summary>Returns why the sensors cannot be heard; null if they can, or if the whole agent has no broker.</summary>
    public Func<string?> SensorFault { get; init; } = static () => null;

    /// <inheritdoc cref="Live.MonitorHost.Connection"/>
    public Func<int> Connection { get; init; } = static () => 0;

    /// <summary>The board at the sensors' broker; null unless people at the site get alarms there.</summary>
    public SiteBoard? Site { get; init; }

    /// <summary>The lines of an agent whose sensors use the fleet's broker.</summary>
    public static DatasetLines Of(MqttSession session, SensorFeed feed) =>
        new(
            session.Agent,
            feed,
            session.Live,
            (json, token) => session.Bulletin.PostAsync(BulletinTopic.OfFleet(session.Agent, BulletinKind.Event), json, token),
            Task.FromResult(session),
            session.Options.IsCluster
        )
        {
            Connection = () => session.Control.ConnectionNumber,
            SensorFault = () => session.IsSettled ? feed.Fault : null,
        };
}
