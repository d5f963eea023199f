using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>Publishes messages in the background, so that the controller never waits for the broker.</summary>
/// <remarks>
/// For a retained topic, only the newest message is queued. Consecutive tasks are sent together, all other messages one by one.
/// </remarks>
internal sealed class ControllerOutbox(IBulletin bulletin)
{
    // The limit of queued events. The oldest are dropped, because they matter least.
    private const int MaxEvents = 1024;
    private const int MaxTasksInFlight = 64;
    private readonly Lock _gate = new();
    private readonly LinkedList<(BulletinTopic Topic, byte[]? Json)> _waiting = [];
    private readonly Dictionary<BulletinTopic, LinkedListNode<(BulletinTopic Topic, byte[]? Json)>> _retained = [];
    private readonly Wakeup _posted = new();
    private int _events;

    /// <summary>Queues a message. Null deletes the retained message of the topic.</summary>
    public void Post(BulletinTopic topic, byte[]? json)
    {
        lock (_gate)
        {
            if (topic.IsRetained)
            {
                // The new message goes to the end of the queue, because the messages queued after the old one must be sent first.
                if (_retained.Remove(topic, out var older))
                {
                    _waiting.Remove(older);
                }

                _retained[topic] = _waiting.AddLast((topic, json));
            }
            else
            {
                if (++_events > MaxEvents && First() is { } oldest)
                {
                    _waiting.Remove(oldest);
                    _events--;
                    Queues.CountDrop("notices");
                }

                _waiting.AddLast((topic, json));
            }
        }

        _posted.Send();
    }

    /// <summary>True while a retained message of this topic is queued.</summary>
    public bool IsWaiting(BulletinTopic topic)
    {
        lock (_gate)
        {
            return _retained.ContainsKey(topic);
        }
    }

    /// <summary>Publishes until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            if (Take() is { Count: > 0 } notices)
            {
                await Task.WhenAll(notices.Select(notice => SendAsync(notice.Topic, notice.Json, cancellationToken)));
            }
            else
            {
                await _posted.WaitAsync(cancellationToken);
            }
        }
    }

    private async Task SendAsync(BulletinTopic topic, byte[]? json, CancellationToken cancellationToken)
    {
        try
        {
            await (json is null ? bulletin.ClearAsync(topic, cancellationToken) : bulletin.PostAsync(topic, json, cancellationToken));
        }
        catch (ChannelException)
        {
            // Retained messages are sent again after the next connect. An event is dropped, because a late one is useless.
        }
    }

    // Only one task waits for each agent, so the order among those in flight does not matter.
    private List<(BulletinTopic Topic, byte[]? Json)> Take()
    {
        List<(BulletinTopic Topic, byte[]? Json)> taken = [];
        lock (_gate)
        {
            while (_waiting.First is { Value: var notice } && (taken.Count == 0 || GoesWith(taken, notice.Topic)))
            {
                _waiting.RemoveFirst();
                _retained.Remove(notice.Topic);
                _events -= notice.Topic.IsRetained ? 0 : 1;
                taken.Add(notice);
            }
        }

        return taken;
    }

    private static bool GoesWith(List<(BulletinTopic Topic, byte[]? Json)> taken, BulletinTopic next) =>
        taken.Count < MaxTasksInFlight && taken[0].Topic.Kind == BulletinKind.Task && next.Kind == BulletinKind.Task;

    private LinkedListNode<(BulletinTopic Topic, byte[]? Json)>? First()
    {
        var node = _waiting.First;
        while (node is { Value.Topic.IsRetained: true })
        {
            node = node.Next;
        }

        return node;
    }
}
