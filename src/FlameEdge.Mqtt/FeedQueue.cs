using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt;

/// <summary>
/// The messages that wait for one reader of a feed. If the reader falls too far behind, the oldest are dropped and counted.
/// </summary>
internal sealed class FeedQueue
{
    // This number of messages always fits, unless they are larger than any that a dataset of numbers reads.
    private const int MinMessages = 1024;
    private const long MaxBytesOfFew = 80L << 20;

    // Labels and reports of availability are at most this large.
    private const int SmallBytes = 200;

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

    /// <summary>True to refuse new large messages while the queue is full, so that the small ones between them stay.</summary>
    public bool KeepsSmall { get; init; }

    /// <summary>The waiting messages. Pass each one that is read to <see cref="Taken"/>.</summary>
    public ChannelReader<TopicMessage> Reader => _messages.Reader;

    /// <summary>True if the queue is half full. A backlog then waits at the broker.</summary>
    public bool IsCrowded => Reader.Count > MaxMessages / 2 || Volatile.Read(ref _bytes) > MaxBytes / 2;

    /// <summary>Counts a message as lost if there is no room for it. Its bytes then need no copy.</summary>
    public bool Refuses(long payloadBytes)
    {
        var waiting = Volatile.Read(ref _bytes);
        var isRefused = KeepsSmall && payloadBytes > SmallBytes && Reader.Count > 0 && waiting + payloadBytes > MaxBytes;
        if (isRefused)
        {
            Interlocked.Increment(ref _lost);
        }

        return isRefused;
    }

    /// <summary>Adds a message. It never waits.</summary>
    public void Add(TopicMessage message)
    {
        Interlocked.Add(ref _bytes, BytesOf(message));
        message.Receipt?.Hold();
        if (!_messages.Writer.TryWrite(message))
        {
            Drop(message);
        }

        while (!KeepsSmall && IsFull() && Reader.TryRead(out var oldest))
        {
            Drop(oldest);
        }
    }

    /// <summary>Ends the queue. Its reader gets the waiting messages, and then the error.</summary>
    public void Fail(Exception error) => _messages.Writer.TryComplete(error);

    /// <summary>Ends the queue, and drops its messages.</summary>
    public void Close()
    {
        _messages.Writer.TryComplete();
        while (Reader.TryRead(out var message))
        {
            Drop(message);
        }
    }

    /// <summary>Records that a message was read. Returns it with the number of messages that were dropped before it.</summary>
    public TopicMessage Taken(TopicMessage message)
    {
        Interlocked.Add(ref _bytes, -BytesOf(message));
        return message with { LostBefore = Interlocked.Exchange(ref _lost, 0) };
    }

    private bool IsFull() => Volatile.Read(ref _bytes) > (Reader.Count > MinMessages ? MaxBytes : MaxBytesOfFew);

    private void Drop(TopicMessage message)
    {
        Interlocked.Add(ref _bytes, -BytesOf(message));
        Interlocked.Increment(ref _lost);
        message.Receipt?.Release();
        if (_name is not null)
        {
            Queues.CountDrop(_name);
        }
    }

    // Only an empty queue takes a file that is larger than the queue. It does not count, or the files after it would be refused.
    private long BytesOf(TopicMessage message) =>
        Overhead + (message.Topic.Length * sizeof(char)) + (KeepsSmall && message.Payload.Length > MaxBytes ? 0 : message.Payload.Length);
}
