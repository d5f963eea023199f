using System.Collections.Concurrent;

namespace FlameEdge.Channels.Transfer;

/// <summary>
/// A pool of 1 MiB pages for transfers. Unlike .NET's shared pool it can be emptied, because an agent needs that memory for its next job.
/// </summary>
internal static class PagePool
{
    /// <summary>Length of a page; a multiple of every element size, so that no number is cut in two.</summary>
    public const int PageBytes = 1024 * 1024;

    // The number of arrays of one size that .NET's shared pool keeps on two cores.
    private const int MaxFree = 64;
    private static readonly ConcurrentBag<byte[]> s_free = [];

    /// <summary>Returns a page with undefined content.</summary>
    public static byte[] Rent() => s_free.TryTake(out var page) ? page : GC.AllocateUninitializedArray<byte>(PageBytes);

    /// <summary>Takes back a page that is no longer referenced.</summary>
    public static void Return(byte[] page)
    {
        if (s_free.Count < MaxFree)
        {
            s_free.Add(page);
        }
    }

    /// <summary>Leaves the free pages to the collector.</summary>
    public static void Clear() => s_free.Clear();
}
