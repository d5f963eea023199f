namespace FlameEdge.Channels;

/// <summary>The state of the connection to the broker, for components that must stop without it.</summary>
internal interface IContact
{
    /// <summary>True while connected, as far as this side knows.</summary>
    bool IsConnected { get; }

    /// <summary>The time since the last message or acknowledgement from the broker. To detect a loss quickly, publish often.</summary>
    TimeSpan Silence { get; }

    /// <summary>The last loss of the connection, or null if it was never lost.</summary>
    ConnectionLoss? LastLoss => null;

    /// <summary>The action that a person must take to keep the connection, or null if none is needed.</summary>
    string? Alert => null;

    /// <summary>Why workers cannot exchange models although the broker is connected; null if they can.</summary>
    string? Obstacle => null;
}
