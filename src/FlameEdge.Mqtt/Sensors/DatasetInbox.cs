using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>The messages that wait for one dataset. They stay while the dataset is opened again with other settings.</summary>
/// <param name="queue">The waiting messages.</param>
internal sealed class DatasetInbox(FeedReader reader, FeedQueue queue)
{
    // A reader that never catches up sends the acknowledgements of so many messages together.
    private const int AcknowledgedTogether = 256;

    private readonly Signal _read = new();
    private volatile bool _isReading;

    public FeedReader Reader => reader;

    public FeedQueue Queue { get; private set; } = queue;

    /// <summary>The dataset's filters on each of its connections.</summary>
    public List<(SensorConnection Connection, string[] Filters)> Parts { get; } = [];

    /// <summary>Waits while a reader is still at work on the messages that have come.</summary>
    public async Task WaitUntilReadAsync(CancellationToken cancellationToken)
    {
        for (var next = _read.Next; _isReading && Queue.Reader.Count > 0; next = _read.Next)
        {
            await next.WaitAsync(cancellationToken);
        }
    }

    /// <summary>The routes from a connection to this inbox.</summary>
    public IEnumerable<FeedRoute> RoutesOf(SensorConnection connection) =>
        from part in Parts.Index()
        where part.Item.Connection == connection
        select new FeedRoute(part.Item.Filters, Queue) { Elsewhere = [.. Parts.Take(part.Index).SelectMany(static one => one.Filters)] };

    /// <summary>Replaces a queue that a refusal has ended.</summary>
    public void Reopen() => Queue = Queue.Reader.Completion.IsCompleted ? new(null) { KeepsSmall = Queue.KeepsSmall } : Queue;

    /// <summary>Subscribes, and returns the messages. Each counts as read when the next one is asked for.</summary>
    public async IAsyncEnumerable<TopicMessage> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        // The backlog must flow while the subscriptions wait for the broker's answer, which comes after it.
        var waiting = Queue;
        await using var subscriptions = new TaskGroup(waiting.Fail, cancellationToken);
        Parts.ForEach(part => subscriptions.Add(token => part.Connection.HoldAsync(part.Filters, token)));
        _isReading = true;
        try
        {
            while (await waiting.Reader.WaitToReadAsync(cancellationToken))
            {
                for (var count = 0; count < AcknowledgedTogether && waiting.Reader.TryRead(out var message); count++)
                {
                    try
                    {
                        yield return waiting.Taken(message);
                    }
                    finally
                    {
                        message.Receipt?.Release();
                    }
                }

                Acknowledge();
            }
        }
        finally
        {
            _isReading = false;
            Acknowledge();
        }
    }

    /// <summary>Drops the messages of a dataset that is removed.</summary>
    public void Close()
    {
        Queue.Close();
        Acknowledge();
    }

    private void Acknowledge()
    {
        Parts.ForEach(static part => part.Connection.Acknowledge());
        _read.Send();
    }
}
