using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>The retained reports of monitors on their models, which a controller reads.</summary>
internal sealed class SimulatedReports : ILiveBoard
{
    private readonly Lock _gate = new();
    private readonly Dictionary<LiveTopic, LiveMessage> _retained = [];
    private readonly List<ChannelWriter<LiveMessage>> _watchers = [];

    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            _retained[topic] = new(topic, payload);
            _watchers.RemoveAll(watcher => !watcher.TryWrite(_retained[topic]));
        }

        return Task.CompletedTask;
    }

    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => PostAsync(topic, default, cancellationToken);

    public async IAsyncEnumerable<LiveMessage> WatchAsync(
        AgentId? agent,
        IReadOnlyList<LiveKind> kinds,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var messages = Channel.CreateUnbounded<LiveMessage>();
        lock (_gate)
        {
            _retained.Values.ToList().ForEach(message => messages.Writer.TryWrite(message));
            _watchers.Add(messages.Writer);
        }

        try
        {
            await foreach (var message in messages.Reader.ReadAllAsync(cancellationToken))
            {
                yield return message;
            }
        }
        finally
        {
            messages.Writer.Complete();
        }
    }

    public string TextOf(LiveTopic topic) => throw new NotSupportedException();

    public string AliveTextOf(AgentId agent) => throw new NotSupportedException();
}
