using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>
/// A sender's record of the large messages that may still wait at the broker for each receiver. The exchange's lock guards it.
/// </summary>
/// <remarks>
/// The broker queues a broadcast for every subscriber, however slow its line is. So the sender announces when a receiver lacks the model
/// before the last. That receiver leaves the role's topic, and fetches the newest model whenever its line is free.
/// </remarks>
internal sealed class Backlogs
{
    // The number of broadcast models that may wait for a receiver.
    private const int MaxModels = 3;

    // The number of packets with a receiver's address that may wait for it. With only one, a ring would pause for each receipt.
    private const int MaxUnasked = 2;

    private readonly Dictionary<WorkerId, Backlog> _backlogs = [];
    private readonly HashSet<WorkerId> _fetching = [];
    private readonly List<ulong> _models = [];
    private ulong _newestConfirmed;

    /// <summary>The id of a model that every receiver should have by now, and one lacks; null if none lags.</summary>
    public ulong? Overdue { get; private set; }

    /// <summary>The receivers that have left the role's topic.</summary>
    public IReadOnlyCollection<WorkerId> Fetching => _fetching;

    /// <summary>True for a message whose broadcasts could flood a slow line.</summary>
    public static bool Counts(Message message) => message.Kind == MessageKind.Model && message.Body.Length > Outgoing.LargeAboveBytes;

    /// <summary>True if the receiver has left the role's topic.</summary>
    public bool Fetches(WorkerId worker) => _fetching.Contains(worker);

    /// <summary>Records a receiver that has joined, returned or restarted. Nothing waits for it.</summary>
    public void Arrived(WorkerId worker)
    {
        Departed(worker);
        _backlogs[worker] = new Backlog { Confirmed = _models.LastOrDefault() };
    }

    public void Departed(WorkerId worker)
    {
        _fetching.Remove(worker);
        if (_backlogs.Remove(worker, out var backlog))
        {
            backlog.Room?.TrySetResult();
        }
    }

    /// <summary>Records whether a receiver has left the role's topic.</summary>
    public void NoteFetches(WorkerId worker, bool fetches)
    {
        if (fetches && _backlogs.TryGetValue(worker, out var backlog))
        {
            _fetching.Add(worker);
            backlog.Room?.TrySetResult();
            backlog.Room = null;
        }
        else
        {
            _fetching.Remove(worker);
        }
    }

    /// <summary>Records an answer. Packets arrive in order, so those of earlier messages no longer wait.</summary>
    public void Answered(WorkerId worker, ulong messageId, bool isReceipt)
    {
        if (!_backlogs.TryGetValue(worker, out var backlog))
        {
            return;
        }

        while (backlog.Unasked.TryPeek(out var oldest) && oldest <= messageId)
        {
            backlog.Unasked.Dequeue();
        }

        if (isReceipt && messageId > backlog.Confirmed && _models.Contains(messageId))
        {
            backlog.Confirmed = messageId;
            backlog.Room?.TrySetResult();
            _newestConfirmed = Math.Max(_newestConfirmed, messageId);
        }
    }

    /// <summary>Records a large packet that goes to one receiver without a request. Returns false if it must be offered instead.</summary>
    public bool TrySendUnasked(WorkerId worker, ulong messageId)
    {
        if (!_backlogs.TryGetValue(worker, out var backlog) || backlog.Unasked.Count >= MaxUnasked)
        {
            return false;
        }

        backlog.Unasked.Enqueue(messageId);
        return true;
    }

    /// <summary>
    /// Updates <see cref="Overdue"/> before the next model is broadcast. The task completes when each receiver has room for that model or
    /// has left the role's topic.
    /// </summary>
    public Task Review()
    {
        // If no receiver has the last model, the sender's own line may be the slow one. A copy for each receiver would load it further.
        if (_models is [.., var last] && _newestConfirmed < last)
        {
            _models.Clear();
        }

        Overdue = _models is [.., var due, _] && _backlogs.Values.Any(backlog => backlog.Confirmed < due) ? due : null;
        List<Task> rooms = [];
        foreach (var (worker, backlog) in _backlogs)
        {
            if (backlog.Confirmed >= _models.LastOrDefault())
            {
                backlog.Room = null;
            }
            else if (_models.Count == MaxModels && backlog.Confirmed < _models[0] && backlog.Room is null && !Fetches(worker))
            {
                backlog.Room = new(TaskCreationOptions.RunContinuationsAsynchronously);
                rooms.Add(backlog.Room.Task);
            }
        }

        return Task.WhenAll(rooms);
    }

    /// <summary>Records that a model is broadcast.</summary>
    public void Broadcast(ulong messageId)
    {
        if (_models.Count == MaxModels)
        {
            _models.RemoveAt(0);
        }

        _models.Add(messageId);
    }

    /// <summary>Forgets all receivers and models.</summary>
    public void Clear()
    {
        _backlogs.Keys.ToList().ForEach(Departed);
        _models.Clear();
        Overdue = null;
    }

    private sealed class Backlog
    {
        /// <summary>The id of the newest broadcast model that the receiver has.</summary>
        public ulong Confirmed { get; set; }

        /// <summary>The ids of the large packets that were sent to it without a request, and are not answered.</summary>
        public Queue<ulong> Unasked { get; } = new();

        /// <summary>
        /// Set when a broadcast waits for it. It stays until the receiver has caught up or fetches, so one that cannot leave the topic
        /// delays a job only once.
        /// </summary>
        public TaskCompletionSource? Room { get; set; }
    }
}
