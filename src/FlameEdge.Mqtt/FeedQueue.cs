using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt;

/// <summary>
/// The messages that wait for one reader of a feed. If the reader falls too far behind, the oldest are dropped and counted.
/// </summary>
internal sealed class FeedQueue
{
    // This number of messages always fits, whatever their size.
    private const int MinMessages = 1024;

    // Sensors' queues also hold the backlog of a gateway: a minute of a thousand small messages a second.
    private const int MaxMessages = 65_536;
    private const long MaxBytes = 16L << 20;
    private const int Overhead = 96;

    private readonly Channel<TopicMessage> _messages;
    private readonly string? _name;
    private long _bytes;
    private long _lost;

    /// <param name="name">The name under which drops are counted; null for sensors' messages, whose datasets count them.</param>
    public FeedQueue(string? name)
    {
        _name = name;
        _messages = Queues.DropOldest<TopicMessage>(name is null ? MaxMessages : MinMessages, Drop);
    }

    /// <summary>The waiting messages. Pass each one that is read to <see cref="Taken"/>.</summary>
    public ChannelReader<TopicMessage> Reader => _messages.Reader;

    /// <summary>Adds a message. It never waits.</summary>
    public void Add(TopicMessage message)
    {
        Interlocked.Add(ref _bytes, BytesOf(message));
        _messages.Writer.TryWrite(message);
        while (Volatile.Read(ref _bytes) > MaxBytes && Reader.Count > MinMessages && Reader.TryRead(out var oldest))
        {
            Drop(oldest);
        }
    }

    /// <summary>Ends the queue. Its reader gets the waiting messages, and then the error.</summary>
    public void Fail(Exception error) => _messages.Writer.TryComplete(error);

    /// <summary>Records that a message was read. Returns it with the number of messages that were dropped before it.</summary>
    public TopicMessage Taken(TopicMessage message)
    {
        Interlocked.Add(ref _bytes, -BytesOf(message));
        return message with { LostBefore = Interlocked.Exchange(ref _lost, 0) };
    }

    private void Drop(TopicMessage message)
    {
        Interlocked.Add(ref _bytes, -BytesOf(message));
        Interlocked.Increment(ref _lost);
        if (_name is not null)
        {
            Queues.CountDrop(_name);
        }
    }

    private static long BytesOf(TopicMessage message) => Overhead + (message.Topic.Length * sizeof(char)) + message.Payload.Length;
}
