namespace FlameEdge.Telemetry.Collecting;

/// <summary>The topic and arrival time of a message.</summary>
/// <param name="Topic">Its topic.</param>
/// <param name="Name">The device's name that the topic gives; empty if it gives none.</param>
/// <param name="Arrival">Seconds on the agent's monotonic clock.</param>
/// <param name="IsRetained">True for a retained message.</param>
internal readonly record struct ArrivedMessage(string Topic, string Name, double Arrival, bool IsRetained)
{
    /// <inheritdoc cref="Channels.TopicMessage.IsBacklog"/>
    public bool IsBacklog { get; init; }

    /// <summary>True if the message reports only changes, so that the fields which it lacks still have their last values.</summary>
    public bool HoldsValues { get; init; }
}
