using System.Text;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Testing;

/// <summary>Keeps what one monitor posts. Nobody writes to the monitor.</summary>
internal sealed class TestBoard : ILiveBoard
{
    /// <summary>The retained messages, by device and kind.</summary>
    public Dictionary<(string Level, LiveKind Kind), string> Retained { get; } = [];

    /// <summary>The other messages.</summary>
    public List<(string Level, LiveKind Kind, string Text)> Sent { get; } = [];

    /// <summary>Runs before a message is posted or cleared. It may wait or throw.</summary>
    public Func<LiveTopic, Task> Posting { get; set; } = static _ => Task.CompletedTask;

    /// <summary>Throws for a message that a real board would reject.</summary>
    public Action<LiveTopic, ReadOnlyMemory<byte>>? Check { get; init; }

    /// <summary>Receives each message that was posted, and null for one that was cleared.</summary>
    public Action<LiveTopic, string?>? Posted { get; init; }

    public async Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        await Posting(topic);
        Check?.Invoke(topic, payload);
        var text = Encoding.UTF8.GetString(payload.Span);
        if (topic.IsRetained)
        {
            Retained[(topic.Device, topic.Kind)] = text;
        }
        else
        {
            Sent.Add((topic.Device, topic.Kind, text));
        }

        Posted?.Invoke(topic, text);
    }

    public async Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken)
    {
        await Posting(topic);
        Retained.Remove((topic.Device, topic.Kind));
        Posted?.Invoke(topic, null);
    }

    public IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken) =>
        AsyncEnumerable.Empty<LiveMessage>();

    public string TextOf(LiveTopic topic) =>
        $"flameedge/live/{topic.Agent}/{topic.Dataset}/{topic.Device}/{topic.Kind.ToString().ToLowerInvariant()}";

    public string AliveTextOf(AgentId agent) => $"flameedge/fleet/{agent}/alive";
}
