using System.Runtime.CompilerServices;
using System.Text;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Testing;

/// <summary>Sensors' messages for one reader. None is lost, also while nobody reads.</summary>
internal sealed class TestFeed : IDatasetFeed
{
    private readonly Channel<TopicMessage> _messages = Channel.CreateUnbounded<TopicMessage>();

    /// <summary>Messages that every subscription receives first. With these alone, the feed may have several readers.</summary>
    public IReadOnlyList<TopicMessage> Recorded { get; init; } = [];

    /// <summary>What a subscription throws at its start or its next message; null for nothing.</summary>
    public Exception? Fault { get; set; }

    /// <summary>Publishes a message.</summary>
    public void Publish(string topic, string text) => Publish(new(topic, Encoding.UTF8.GetBytes(text)));

    /// <inheritdoc cref="Publish(string, string)"/>
    public void Publish(TopicMessage message) => _messages.Writer.TryWrite(message);

    /// <inheritdoc/>
    public async IAsyncEnumerable<TopicMessage> WatchAsync(FeedReader reader, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        foreach (var message in Recorded.Where(message => reader.Filters.Any(filter => TopicFilter.Matches(filter, message.Topic))))
        {
            yield return message;
        }

        do
        {
            if (Fault is { } fault)
            {
                throw fault;
            }

            if (_messages.Reader.TryRead(out var message) && reader.Filters.Any(filter => TopicFilter.Matches(filter, message.Topic)))
            {
                yield return message;
            }
        } while (await _messages.Reader.WaitToReadAsync(cancellationToken));
    }
}
