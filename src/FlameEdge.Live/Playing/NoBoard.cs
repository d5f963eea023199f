using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Live.Playing;

/// <summary>The board of a replay, which has no broker. It discards all messages.</summary>
internal sealed class NoBoard : ILiveBoard
{
    /// <inheritdoc/>
    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken) =>
        AsyncEnumerable.Empty<LiveMessage>();

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => topic.Device;

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => agent.Value;
}
