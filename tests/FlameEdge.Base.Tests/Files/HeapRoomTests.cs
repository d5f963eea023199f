using FlameEdge.Files;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Files;

/// <summary>When a large allocation stops the process for a collection.</summary>
[Collection(VirtualClock.Alone)]
public sealed class HeapRoomTests
{
    private static long HeapBytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    public static TheoryData<string> Fitting => [.. Calls.Keys];

    private static Dictionary<string, Action> Calls =>
        new(StringComparer.Ordinal)
        {
            ["a large share of the heap"] = static () => HeapRoom.MakeFor(HeapBytes / 8),
            ["below the agent's limit"] = static () => HeapRoom.MakeFor(1000, processLimitBytes: 2 * Environment.WorkingSet),
            ["an unknown size"] = HeapRoom.GiveBack,
        };

    [Theory]
    [MemberData(nameof(Fitting))]
    public void An_allocation_that_fits_forces_a_collection_only_in_an_own_program(string call)
    {
        using (OwnProcess.Claim())
        {
            Assert.True(Collects(Calls[call]));
        }

        Assert.False(Collects(Calls[call]));
    }

    [Fact]
    public void Another_program_is_paused_if_its_heap_lacks_the_room() => Assert.True(Collects(static () => HeapRoom.MakeFor(HeapBytes)));

    [Fact]
    public void Another_program_is_paused_if_the_agent_would_exceed_its_limit() =>
        Assert.True(Collects(static () => HeapRoom.MakeFor(1000, processLimitBytes: Environment.WorkingSet / 2)));

    private static bool Collects(Action call)
    {
        // Directly after a full collection, the runtime has no reason of its own for the next.
        GC.Collect();
        var before = GC.CollectionCount(GC.MaxGeneration);
        call();
        return GC.CollectionCount(GC.MaxGeneration) > before;
    }
}
