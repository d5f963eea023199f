using FlameEdge.Channels;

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

    /// <summary>
    /// Publishes on the topics of agents, once. A refusal disturbs no other message. All but a <see cref="RepeatRequest"/> are retained.
    /// </summary>
    /// <returns>Why the messages were not sent; null if they were.</returns>
    Task<string?> PostForAgentsAsync(IReadOnlyList<Bulletin> notices, CancellationToken cancellationToken);
}
