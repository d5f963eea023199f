using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;

namespace FlameEdge.Live.Running;

/// <summary>Publishes the messages of monitors.</summary>
internal static class LiveBoardPosts
{
    private const int IdDigits = 8;
    private const int LongestCommand = 100;

    /// <summary>Publishes a payload, or deletes the retained message for null. A failure is only logged.</summary>
    public static async Task TryPostAsync(this MonitorHost host, LiveTopic topic, byte[]? payload, CancellationToken cancellationToken)
    {
        try
        {
            await (
                payload is null ? host.Board.ClearAsync(topic, cancellationToken) : host.Board.PostAsync(topic, payload, cancellationToken)
            );
        }
        catch (ChannelException exception)
        {
            host.Tell($"the monitor of '{topic.Dataset}' cannot publish on {host.Board.TextOf(topic)}: {exception.Message}");
        }
    }

    /// <summary>Reports that an answer or a command has no effect: in the log, on the device's topic, and by an event.</summary>
    /// <param name="topic">The topic of the request.</param>
    /// <param name="why">What is wrong, and what to do.</param>
    /// <param name="command">The text of a command; null for an answer.</param>
    public static async Task RefuseAsync(
        this MonitorHost host,
        LiveTopic topic,
        string why,
        string? command,
        CancellationToken cancellationToken
    )
    {
        var text = host.Board.TextOf(topic);
        host.Tell($"a message on {text} is refused: {why}");
        var refusal = new LiveRefusal
        {
            Id = Guid.NewGuid().ToString("N")[..IdDigits],
            Kind = topic.Kind == LiveKind.Answer ? "answer" : "command",
            Command = command?[..Math.Min(command.Length, LongestCommand)],
            Why = why,
            Time = host.Time.GetUtcNow(),
        };
        var json = JsonSerializer.SerializeToUtf8Bytes(refusal, LiveJson.Default.LiveRefusal);
        await host.TryPostAsync(topic with { Kind = LiveKind.Refusal }, json, cancellationToken);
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
