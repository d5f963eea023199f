using System.Collections.Immutable;
using System.Diagnostics.Metrics;

namespace FlameEdge.Diagnostics;

/// <summary>An up-down counter for counts that several objects of a process keep: they are read only when somebody asks, and counts of the same name are added up.</summary>
internal sealed class ProcessFigures
{
    private readonly string _tag;
    private ImmutableList<Func<IEnumerable<KeyValuePair<string, int>>>> _sources;

    /// <param name="name">Name of the instrument.</param>
    /// <param name="releasedName">A second name for the same figures.</param>
    /// <param name="unit">Its unit.</param>
    /// <param name="description">What it counts.</param>
    /// <param name="tag">What the names of the counts are.</param>
    /// <param name="first">A source that always counts.</param>
    public ProcessFigures(
        string name,
        string releasedName,
        string unit,
        string description,
        string tag,
        params ImmutableList<Func<IEnumerable<KeyValuePair<string, int>>>> first
    )
    {
        _tag = tag;
        _sources = first;
        Instruments =
        [
            FlameEdgeMeter.Meter.CreateObservableUpDownCounter(name, Measure, unit, description),
            FlameEdgeMeter.Meter.CreateObservableUpDownCounter(releasedName, Measure, unit, $"The same as {name}."),
        ];
    }

    /// <summary>The counter under both names.</summary>
    public IReadOnlyList<Instrument> Instruments { get; }

    /// <summary>Adds what an object counts. It is asked on any thread.</summary>
    public void Add(Func<IEnumerable<KeyValuePair<string, int>>> source) =>
        ImmutableInterlocked.Update(ref _sources, static (all, one) => all.Add(one), source);

    private IEnumerable<Measurement<int>> Measure() =>
        _sources
            .SelectMany(static source => source())
            .GroupBy(static count => count.Key, static count => count.Value, StringComparer.Ordinal)
            .Select(counts => new Measurement<int>(counts.Sum(), new KeyValuePair<string, object?>(_tag, counts.Key)));
}
