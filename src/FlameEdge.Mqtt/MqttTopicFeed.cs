using System.Buffers;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>Sensors' messages, over the bulk connection: it starts clean, so that no broker hoards telemetry for an agent that is away, and control never waits behind it.</summary>
/// <param name="bulk">The connection.</param>
/// <param name="queueName">The name under which dropped messages are counted; null if the readers count them for their datasets.</param>
internal sealed class MqttTopicFeed(MqttLink bulk, string? queueName = null) : ITopicFeed
{
    // A second of a thousand messages; who is further behind works on the newest.
    private const int Capacity = 1024;
    private readonly Lock gate = new();
    private (IReadOnlyList<string> Filters, ChannelWriter<TopicMessage> Writer)[] readers = [];

    /// <inheritdoc/>
    public async IAsyncEnumerable<TopicMessage> WatchAsync(IReadOnlyList<string> filters, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var lost = 0L;
        var messages = Queues.DropOldest<TopicMessage>(Capacity, onDropped: _ =>
        {
            Interlocked.Increment(ref lost);
            if (queueName is not null)
            {
                Queues.CountDrop(queueName);
            }
        });
        var reader = (filters, messages.Writer);
        lock (gate)
        {
            readers = [.. readers, reader];
        }

        try
        {
            await bulk.SubscribeAsync([.. filters], cancellationToken);
            await foreach (var message in messages.Reader.ReadAllAsync(cancellationToken))
            {
                yield return message with { LostBefore = Interlocked.Exchange(ref lost, 0) };
            }
        }
        finally
        {
            lock (gate)
            {
                readers = [.. readers.Where(other => other.Writer != messages.Writer)];
            }

            await bulk.UnsubscribeAsync([.. filters], CancellationToken.None);
        }
    }

    /// <summary>Gives a message to those who watch its topic.</summary>
    public void Take(MqttApplicationMessage message)
    {
        ReadOnlyMemory<byte>? payload = null;
        foreach (var (filters, writer) in readers)
        {
            if (filters.Any(filter => TopicFilter.Matches(filter, message.Topic)))
            {
                // Copied: the client reuses its buffer.
                writer.TryWrite(new(message.Topic, payload ??= message.Payload.ToArray()) { IsRetained = message.Retain });
            }
        }
    }
}
