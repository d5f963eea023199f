using System.Collections.Concurrent;
using System.Threading.Channels;
using FlameEdge.Diagnostics;

namespace FlameEdge.Waiting;

/// <summary>Bounded queues whose writers never wait. Items that a full queue drops are counted.</summary>
internal static class Queues
{
    private static readonly ConcurrentDictionary<string, long> s_dropped = new(StringComparer.Ordinal);

    /// <summary>How many items the named queues of this process have dropped, by name.</summary>
    public static IReadOnlyDictionary<string, long> Dropped => s_dropped;

    /// <summary>A queue that drops its oldest item.</summary>
    /// <param name="capacity">The maximum number of items.</param>
    /// <param name="onDropped">Counts a dropped item, on the writer's thread.</param>
    public static Channel<T> DropOldest<T>(int capacity, Action<T> onDropped) =>
        Channel.CreateBounded(new BoundedChannelOptions(capacity) { FullMode = BoundedChannelFullMode.DropOldest }, onDropped);

    /// <summary>A queue that drops its oldest item, and counts it in <c>flameedge.message.dropped</c>.</summary>
    /// <param name="capacity">The maximum number of items.</param>
    /// <param name="name">The queue's name in the metric's reason.</param>
    public static Channel<T> DropOldest<T>(int capacity, string name) => DropOldest(capacity, Count<T>(name));

    /// <summary>A queue that drops the new item, and counts it in <c>flameedge.message.dropped</c>.</summary>
    /// <param name="capacity">The maximum number of items.</param>
    /// <param name="name">The queue's name in the metric's reason.</param>
    public static Channel<T> DropNewest<T>(int capacity, string name) =>
        Channel.CreateBounded(new BoundedChannelOptions(capacity) { FullMode = BoundedChannelFullMode.DropWrite }, Count<T>(name));

    /// <summary>Counts an item that a full queue of another kind has dropped.</summary>
    public static void CountDrop(string name)
    {
        s_dropped.AddOrUpdate(name, 1, static (_, count) => count + 1);
        FlameEdgeMeter.Drop($"full queue: {name}");
    }

    private static Action<T> Count<T>(string name) => _ => CountDrop(name);
}
