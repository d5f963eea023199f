using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Control.Fleet;

/// <summary>A bulletin at a broker, which can lose retained messages or keep old ones.</summary>
internal interface IRepairingBulletin
{
    /// <summary>The session in this program's life sign.</summary>
    string Session { get; }

    /// <summary>Publishes this program's life sign again.</summary>
    void RepeatAlive();

    /// <summary>Checks and removes the signature of a message that was on this topic.</summary>
    Bulletin Read(BulletinTopic topic, byte[] message);

    /// <summary>Publishes retained messages on the topics of agents, once. A refusal disturbs no other message.</summary>
    /// <returns>Why the messages were not sent; null if they were.</returns>
    Task<string?> PostForAgentsAsync(IReadOnlyList<Bulletin> notices, CancellationToken cancellationToken);

    /// <summary>Sends a <see cref="RepeatRequest"/> to each agent. Watchers get the answers even if they equal the last messages.</summary>
    /// <returns>Why the requests were not sent; null if they were.</returns>
    Task<string?> AskAgentsAsync(IReadOnlyList<AgentId> agents, CancellationToken cancellationToken);

    /// <summary>Reports true while this agent may read messages for other agents. It ends after it has reported false.</summary>
    Task WatchRightsAsync(Func<bool, Task> report, CancellationToken cancellationToken);

    /// <summary>Calls back for each <see cref="RepeatRequest"/> to this agent, until cancelled. The callback must be quick.</summary>
    Task WatchRequestsAsync(Action asked, CancellationToken cancellationToken);
}
