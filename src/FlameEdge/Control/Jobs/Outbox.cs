using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs;

/// <summary>Posts notices in the background, so that the controller never waits for the broker.</summary>
/// <remarks>Of a retained notice only the newest waits. Tasks that follow each other go together, all other notices one by one.</remarks>
internal sealed class Outbox(IBulletin bulletin)
{
    // Events that wait; the oldest tell least.
    private const int MostEvents = 1024;
    private const int MostTasksInFlight = 64;
    private readonly Lock _gate = new();
    private readonly LinkedList<(BulletinTopic Topic, byte[]? Json)> _waiting = [];
    private readonly Dictionary<BulletinTopic, LinkedListNode<(BulletinTopic Topic, byte[]? Json)>> _retained = [];
    private readonly Wakeup _posted = new();
    private int _events;

    /// <summary>Posts later; a null text takes a retained notice down.</summary>
    public void Post(BulletinTopic topic, byte[]? json)
    {
        lock (_gate)
        {
            if (topic.IsRetained)
            {
                // The newer one takes the place of the newest: what was posted between them must come first.
                if (_retained.Remove(topic, out var older))
                {
                    _waiting.Remove(older);
                }

                _retained[topic] = _waiting.AddLast((topic, json));
            }
            else
            {
                if (++_events > MostEvents && First() is { } oldest)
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

    /// <summary>Posts until cancelled.</summary>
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
            // What is retained is repeated after the next connect; an event told too late tells nothing.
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
        taken.Count < MostTasksInFlight && taken[0].Topic.Kind == BulletinKind.Task && next.Kind == BulletinKind.Task;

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
