using System.Collections.Concurrent;
using System.Diagnostics.Tracing;
using FlameEdge.Testing;

namespace FlameEdge.Tests;

/// <summary>Records the collections that code asks for anywhere in this process.</summary>
internal sealed class ForcedCollections : EventListener
{
    private const EventKeywords Collections = (EventKeywords)1;

    private readonly ConcurrentQueue<long> _numbers = new();

    /// <summary>The number of forced collections so far.</summary>
    public async Task<int> CountAsync()
    {
        // Events arrive late, but in order. So a collection of its own marks the end, and shows that the listener works.
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        var own = GC.GetGCMemoryInfo(GCKind.FullBlocking).Index;
        await Eventually.HoldsAsync(() => _numbers.Contains(own));
        return _numbers.Count(number => number < own);
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "Microsoft-Windows-DotNETRuntime")
        {
            EnableEvents(eventSource, EventLevel.Informational, Collections);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        // The third value is the reason: induced, induced without blocking, induced and compacting, or induced and aggressive.
        if (eventData is { EventName: "GCStart_V2", Payload: [uint number, _, 1u or 7u or 10u or 17u, ..] })
        {
            _numbers.Enqueue(number);
        }
    }
}
