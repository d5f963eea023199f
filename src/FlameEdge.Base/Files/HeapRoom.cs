namespace FlameEdge.Files;

/// <summary>Makes room for large arrays in a heap with a hard limit.</summary>
/// <remarks>
/// The collector keeps the memory of freed large arrays, and counts it against the limit. A larger array then fails in an empty heap.
/// Outside of an <see cref="OwnProcess"/>, it collects only if the room is really lacking.
/// </remarks>
internal static class HeapRoom
{
    private const int LargeShare = 16;

    // A caller that names no size is taken to need a quarter of the heap.
    private const int UnknownShare = 4;

    private static long LimitBytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>Gives all unused memory back, if this many bytes are a large share of the heap.</summary>
    public static void MakeFor(long bytes)
    {
        if (bytes > LimitBytes / LargeShare)
        {
            MakeFor(bytes, processLimitBytes: long.MaxValue);
        }
    }

    /// <summary>Gives all unused memory back, before an allocation that must also fit into a limit for the whole process.</summary>
    public static void MakeFor(long bytes, long processLimitBytes)
    {
        if (OwnProcess.IsClaimed || bytes > FreeBytes() || bytes > processLimitBytes - Environment.WorkingSet)
        {
            Collect();
        }
    }

    /// <summary>Gives all unused memory back, before large allocations of an unknown size.</summary>
    public static void GiveBack() => MakeFor(LimitBytes / UnknownShare);

    private static void Collect() => GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

    // The runtime reports the committed memory of its last collection. So the objects that are newer are added.
    private static long FreeBytes()
    {
        var last = GC.GetGCMemoryInfo();
        var newer = GC.GetTotalMemory(forceFullCollection: false) - (last.HeapSizeBytes - last.FragmentedBytes);
        return last.TotalAvailableMemoryBytes - last.TotalCommittedBytes - Math.Max(0, newer);
    }
}
