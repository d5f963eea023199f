using System.Collections.Concurrent;

namespace FlameEdge.Channels.Transfer;

/// <summary>Pages of a megabyte that transfers use one after the other. Unlike the shared pool of .NET it can be emptied: a device needs that memory for its next job.</summary>
internal static class PagePool
{
    /// <summary>Length of a page; a multiple of every element size, so that no number is cut in two.</summary>
    public const int PageBytes = 1024 * 1024;

    // As many as the shared pool keeps of a size with two cores.
    private const int MostFree = 64;
    private static readonly ConcurrentBag<byte[]> s_free = [];

    /// <summary>Pages that nobody uses at present.</summary>
    public static int FreeCount => s_free.Count;

    /// <summary>A page; what it holds does not matter.</summary>
    public static byte[] Rent() => s_free.TryTake(out var page) ? page : GC.AllocateUninitializedArray<byte>(PageBytes);

    /// <summary>Takes a page back that nobody refers to any more.</summary>
    public static void Return(byte[] page)
    {
        if (s_free.Count < MostFree)
        {
            s_free.Add(page);
        }
    }

    /// <summary>Leaves the free pages to the collector.</summary>
    public static void Clear() => s_free.Clear();
}
