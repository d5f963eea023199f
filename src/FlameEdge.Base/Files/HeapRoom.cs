namespace FlameEdge.Files;

/// <summary>Makes room for large arrays in a heap with a hard limit.</summary>
/// <remarks>
/// The collector keeps the memory of freed large arrays, and counts it against the limit. A larger array then fails in an empty heap.
/// </remarks>
internal static class HeapRoom
{
    private const int LargeShare = 16;

    /// <summary>Gives all unused memory back, if this many bytes are a large share of the heap.</summary>
    public static void MakeFor(long bytes)
    {
        if (bytes > GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / LargeShare)
        {
            GiveBack();
        }
    }

    /// <summary>Gives all unused memory back. It pauses the process for some milliseconds.</summary>
    public static void GiveBack() => GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
}
