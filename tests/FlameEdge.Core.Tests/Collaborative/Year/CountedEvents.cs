using System.Collections.Concurrent;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>How often what happened; a year's events would fill the memory that is measured.</summary>
internal sealed class CountedEvents : IJobObserver
{
    private readonly ConcurrentDictionary<string, int> _counts = new(StringComparer.Ordinal);

    public int this[string name] => _counts.GetValueOrDefault(name);

    public void Happened(WorkerId worker, JobEvent happened)
    {
        var told = CanoeEvent.Read(happened.Json.Span)!; // Sites send nothing else.
        _counts.AddOrUpdate(told.Event == "request" && told.WholeModel == true ? "wish" : told.Event, 1, static (_, count) => count + 1);
    }

    public void Say(WorkerId worker, string line) { }

    public void RoundEnded(WorkerId worker, RoundResult round) { }

    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected) { }

    public void JobEnded(WorkerId worker, JobEnd end) { }
}
