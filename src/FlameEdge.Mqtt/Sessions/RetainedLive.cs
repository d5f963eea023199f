using System.Collections.Concurrent;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Finds the messages about live data that a broker retains under an agent's name.</summary>
internal static class RetainedLive
{
    // 65 536 devices with four messages each.
    private const int MaxMessages = 262_144;
    private static readonly LiveKind[] s_kinds = [LiveKind.Devices, LiveKind.Alarm, LiveKind.State, LiveKind.Question, LiveKind.Model];

    /// <summary>Reads the retained live messages that the broker allows. Only the list of devices keeps its payload.</summary>
    /// <param name="session">The agent's session.</param>
    /// <param name="discoveryPrefixes">The prefixes under which the agent may have announced devices.</param>
    public static Task<IReadOnlyList<LiveMessage>> FindAsync(
        MqttSession session,
        IReadOnlyCollection<string> discoveryPrefixes,
        CancellationToken cancellationToken
    )
    {
        string[] filters =
        [
            .. s_kinds.Select(kind => session.Topics.AnyLive(session.Agent, kind)),
            .. discoveryPrefixes.Select(prefix => TopicScheme.AnyDiscovery(prefix, session.Agent)),
        ];
        return FindAsync(session.Short, session.Topics, session.Agent, filters, cancellationToken);
    }

    /// <summary>Reads an agent's retained live messages under some filters. Only the list of devices keeps its payload.</summary>
    public static async Task<IReadOnlyList<LiveMessage>> FindAsync(
        ShortConnections broker,
        TopicScheme topics,
        AgentId agent,
        IReadOnlyList<string> filters,
        CancellationToken cancellationToken
    )
    {
        var found = new ConcurrentQueue<LiveMessage>();
        var aliveTopic = Encoding.UTF8.GetBytes($"\"{topics.Alive(agent)}\"");
        await broker.ReadRetainedAsync(filters, Take, cancellationToken);
        return [.. found];

        void Take(TopicMessage message)
        {
            var read = TopicScheme.ReadDiscovery(message.Topic) ?? (topics.Read(message.Topic) as LiveDataTopic)?.Topic;
            if (read is not { } topic || found.Count >= MaxMessages)
            {
                return;
            }

            // An agent of the same name in a fleet with another prefix announces its devices on the same topics.
            if (topic.Kind != LiveKind.Discovery || message.Payload.Span.IndexOf(aliveTopic) >= 0)
            {
                found.Enqueue(new(topic, topic.Kind == LiveKind.Devices ? message.Payload : default) { IsRetained = true });
            }
        }
    }
}
