using FlameEdge.Channels;
using FlameEdge.Channels.Presence;

namespace FlameEdge.Client.Jobs;

/// <summary>What an alive message shows about its sender.</summary>
internal enum SenderState
{
    /// <summary>It is connected, or its alive message was deleted.</summary>
    Online,

    /// <summary>It has not reported since this program last connected.</summary>
    Unknown,

    /// <summary>Its connection has ended.</summary>
    Lost,
}

/// <summary>Reads alive messages.</summary>
internal static class SenderStates
{
    /// <summary>The words for <see cref="SenderState.Unknown"/>, after the sender's name.</summary>
    public const string IsUnknown = "has not reported since the connection to the broker began";

    public static SenderState Of(Bulletin? alive) =>
        alive is null ? SenderState.Online
        : PresenceJson.ReadAlive(alive.Json.Span) is { State: not AliveNote.Online } ? SenderState.Lost
        : alive.IsInDoubt ? SenderState.Unknown
        : SenderState.Online;

    /// <summary>Stores the state of a message's sender. Only those that are not online take room. Returns true if it has changed.</summary>
    public static bool Take(this Dictionary<string, SenderState> states, Bulletin alive)
    {
        var sender = alive.Topic.Agent?.Value ?? string.Empty;
        var state = Of(alive);
        states.Remove(sender, out var before);
        if (state != SenderState.Online)
        {
            states[sender] = state;
        }

        return state != before;
    }
}
