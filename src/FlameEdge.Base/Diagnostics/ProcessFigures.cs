using System.Collections.Immutable;
using System.Diagnostics.Metrics;

namespace FlameEdge.Diagnostics;

/// <summary>
/// An observable up-down counter over several objects of a process. Their counts are read on demand, and counts of the same name are added.
/// </summary>
internal sealed class ProcessFigures
{
    private readonly string _tag;
    private ImmutableList<Func<IEnumerable<KeyValuePair<string, int>>>> _sources;

    /// <param name="name">Name of the instrument.</param>
    /// <param name="releasedName">A second name for the same figures.</param>
    /// <param name="tag">The name of the tag whose values are the keys of the counts.</param>
    /// <param name="first">Sources that are counted from the start.</param>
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

    /// <summary>Adds a source of counts. It may be called on any thread.</summary>
    public void Add(Func<IEnumerable<KeyValuePair<string, int>>> source) =>
        ImmutableInterlocked.Update(ref _sources, static (all, one) => all.Add(one), source);

    private IEnumerable<Measurement<int>> Measure() =>
        _sources
            .SelectMany(static source => source())
            .GroupBy(static count => count.Key, static count => count.Value, StringComparer.Ordinal)
            .Select(counts => new Measurement<int>(counts.Sum(), new KeyValuePair<string, object?>(_tag, counts.Key)));
}
