using FlameEdge.Channels;
using FlameEdge.Diagnostics;

namespace FlameEdge.Live.Running;

/// <summary>Posts of monitors.</summary>
internal static class LiveBoardPosts
{
    /// <summary>Posts a payload, or takes down what stands there; a refusal is told and does no other harm.</summary>
    public static async Task TryPostAsync(this MonitorHost host, LiveTopic topic, byte[]? payload, CancellationToken cancellationToken)
    {
        try
        {
            await (payload is null ? host.Board.ClearAsync(topic, cancellationToken) : host.Board.PostAsync(topic, payload, cancellationToken));
        }
        catch (ChannelException exception)
        {
            host.Tell($"the monitor of '{topic.Dataset}' cannot post on {host.Board.TextOf(topic)}: {exception.Message}");
        }
    }

    /// <summary>Tells people, in the log and by an event, that what they wrote has no effect.</summary>
    public static async Task RefuseAsync(this MonitorHost host, LiveTopic topic, string why, CancellationToken cancellationToken)
    {
        var text = host.Board.TextOf(topic);
        host.Tell($"a message on {text} is refused: {why}");
        try
        {
            await host.Refuse(text, why, cancellationToken);
        }
        catch (ChannelException exception)
        {
            host.Tell($"the reason for refusing a message on {text} could not be sent: {exception.Message}");
        }
    }
}
