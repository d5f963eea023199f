namespace FlameEdge.Channels;

/// <summary>A message received from a topic feed.</summary>
/// <param name="Topic">Its topic.</param>
/// <param name="Payload">Its bytes. The reader may keep them.</param>
internal readonly record struct TopicMessage(string Topic, ReadOnlyMemory<byte> Payload)
{
    /// <summary>True if this is a retained message that the broker sent because of the subscription.</summary>
    public bool IsRetained { get; init; }

    /// <summary>True if the broker has kept it while the agent was away. Its arrival is then not the time of its measurement.</summary>
    public bool IsBacklog { get; init; }

    /// <summary>Its acknowledgement, which is sent when the reader asks for the next message; null if it needs none.</summary>
    public Receipt? Receipt { get; init; }

    /// <summary>How many messages the feed has dropped since the one before, because its reader was too far behind.</summary>
    internal long LostBefore { get; init; }
}
