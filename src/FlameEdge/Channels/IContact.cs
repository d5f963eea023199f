namespace FlameEdge.Channels;

/// <summary>Whether the broker is there, for who must stop when it is not.</summary>
public interface IContact
{
    /// <summary>True while connected, as far as this side knows.</summary>
    bool IsConnected { get; }

    /// <summary>Time since the last word of the broker: a message, or the acknowledgement of one of ours. Who needs to know soon must speak often.</summary>
    TimeSpan Silence { get; }

    /// <summary>The last time the connection was lost; null for never.</summary>
    ConnectionLoss? LastLoss => null;

    /// <summary>What a person must do so that the connection lasts; null for nothing.</summary>
    string? Alert => null;

    /// <summary>Why workers cannot exchange models although the broker is connected; null if they can.</summary>
    string? Obstacle => null;
}
