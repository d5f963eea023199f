using FlameEdge.Live.History;
using FlameEdge.Live.Samples;
using FlameEdge.State;

namespace FlameEdge.Agent.Serving;

/// <summary>The newest change of each document that is not on the disk yet, in bounded memory. Thread-safe.</summary>
/// <param name="maxBytes">Above this size, the oldest parts of the devices' history are dropped.</param>
internal sealed class WaitingChanges(long maxBytes)
{
    // The record, its entry and the heads of its objects.
    private const int BytesOfEntry = 200;

    private readonly Lock _gate = new();
    private readonly Dictionary<(string Collection, string Key), (StateChange Change, long Number)> _changes = [];
    private long _bytes;
    private long _count;

    /// <summary>True if a part of the history was dropped since the last time that nothing waited.</summary>
    public bool HasDropped { get; private set; }

    public bool IsEmpty => Interlocked.Read(ref _bytes) == 0;

    /// <summary>True for a change that no other document depends on.</summary>
    public static bool IsHistory(StateChange change) =>
        change.Collection is LiveHistory.Collection or HourHistory.Collection or ChangeHistory.Collection or SampleStore.Collection;

    /// <summary>Keeps all changes. If they do not fit, it keeps none and returns false.</summary>
    public bool TryAdd(IReadOnlyList<StateChange> changes)
    {
        lock (_gate)
        {
            var growth = changes.Sum(change => SizeOf(change) - SizeOf(Find(change.Collection, change.Key)));
            if (_bytes + growth > maxBytes)
            {
                // A quarter goes at once, so that the list is sorted rarely.
                foreach (var old in Where(IsHistory).TakeWhile(_ => _bytes + growth > maxBytes * 3 / 4))
                {
                    Remove([old]);
                    HasDropped = true;
                }
            }

            if (_bytes + growth > maxBytes)
            {
                return false;
            }

            foreach (var change in changes)
            {
                var before = Find(change.Collection, change.Key);
                var copy = change.Document is { } document ? change with { Document = document.ToArray() } : change;
                _changes[(change.Collection, change.Key)] = (
                    copy with
                    {
                        IsManifest = change.IsManifest || before?.IsManifest == true,
                    },
                    _count++
                );
                _bytes += SizeOf(change) - SizeOf(before);
            }

            return true;
        }
    }

    /// <summary>The waiting change of a document; null for none.</summary>
    public StateChange? Find(string collection, string key)
    {
        lock (_gate)
        {
            return _changes.GetValueOrDefault((collection, key)).Change;
        }
    }

    /// <summary>Some of the changes, the oldest first.</summary>
    public List<StateChange> Where(Func<StateChange, bool> isMeant)
    {
        lock (_gate)
        {
            return
            [
                .. _changes.Values.Where(one => isMeant(one.Change)).OrderBy(static one => one.Number).Select(static one => one.Change),
            ];
        }
    }

    /// <summary>Removes changes that are stored.</summary>
    public void Remove(IEnumerable<StateChange> changes)
    {
        lock (_gate)
        {
            foreach (var change in changes)
            {
                _changes.Remove((change.Collection, change.Key));
                _bytes -= SizeOf(change);
            }

            if (_changes.Count == 0)
            {
                _changes.TrimExcess();
                HasDropped = false;
            }
        }
    }

    private static long SizeOf(StateChange? change) =>
        change is null ? 0 : BytesOfEntry + (2L * change.Key.Length) + (change.Document?.Length ?? 0);
}
