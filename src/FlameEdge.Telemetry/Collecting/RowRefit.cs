using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Sorts a dataset's stored rows for new settings. Those that fit go into the reservoir, and the others are set aside.</summary>
/// <remarks>A row that would lose a value goes both ways: the reservoir gets a copy, which the next change replaces.</remarks>
internal sealed class RowRefit(TelemetryForm form, TelemetryReservoirSettings settings, TelemetryReservoir reservoir, int labels)
{
    /// <summary>So many sets stay, however large they are. With one, a typo would replace the rows of the last intended change.</summary>
    public const int SureSets = 4;

    /// <summary>More sets stay while all fit into this size. It has a bound, because each change of the settings reads them all.</summary>
    public const int MaxMegabytes = 10;

    // The size of a stored row beside its features, about.
    private const int RowBytes = 100;

    // Two wrong settings in a row must not remove anything that was in use before them.
    private const int NewestSets = 2;

    /// <summary>The documents of the reservoir, by place.</summary>
    public Dictionary<int, TelemetryDocument> Placed { get; } = [];

    /// <summary>The sets that stay aside, the oldest first.</summary>
    public List<(RowSet Set, List<TelemetryDocument> Rows)> Aside { get; private set; } = [];

    /// <summary>The number of rows that <see cref="MaxMegabytes"/> has removed.</summary>
    public int Removed { get; private set; }

    /// <param name="sets">The sets that are aside, and last the rows that were in use.</param>
    public void Run(IReadOnlyList<(RowSet Set, List<TelemetryDocument> Rows)> sets)
    {
        var ids = sets.SkipLast(1).Select(static one => (long?)one.Set.Id).ToHashSet();
        List<(RowSet Set, List<TelemetryDocument> Rows)> merged = [];
        foreach (var (set, rows) in sets.Reverse())
        {
            if (merged.Find(known => known.Set.Form.MeansSame(set.Form)).Rows is not { } all)
            {
                merged.Add((set, all = []));
            }

            // The order is random, so that a smaller reservoir keeps a uniform sample.
            var random = new PortableRandom(settings.Seed, (ulong)set.Id);
            all.AddRange(
                rows.Where(row => !ids.Contains(row.CopyOf))
                    .Select(static row => row with { CopyOf = null })
                    .OrderBy(_ => random.NextDouble())
            );
        }

        Place([.. merged.OrderByDescending(one => one.Set.Form.MeansSame(form))]);
        Aside =
        [
            .. merged
                .Where(static one => one.Rows.Count > 0)
                .Select(static one => (one.Set with { Count = one.Rows.Count }, one.Rows))
                .Reverse(),
        ];
        while (Aside.Count > SureSets && Aside.Sum(static one => BytesOf(one.Rows)) > MaxMegabytes * 1_000_000)
        {
            var smallest = Aside.SkipLast(NewestSets).MinBy(static one => one.Rows.Count);
            Aside.Remove(smallest);
            Removed += smallest.Rows.Count;
        }
    }

    // A trial reservoir chooses the rows. The real one gets them in the order of their arrival.
    private void Place(List<(RowSet Set, List<TelemetryDocument> Rows)> sets)
    {
        var trial = new TelemetryReservoir(settings, reservoir.Counts.Count);
        List<(TelemetryRow Row, long? CopyOf)> chosen = [];
        foreach (var (set, documents) in sets.Where(one => one.Set.Form.CanBecome(form)))
        {
            var rows = documents
                .Select((document, index) => (Index: index, Row: document.ToRow(set.Form, labels)))
                .Where(static one => one.Row is not null)
                .ToDictionary(static one => one.Index, static one => one.Row!); // The nulls are left out.
            var moved = new HashSet<TelemetryDocument>(ReferenceEqualityComparer.Instance);
            var converted = set.Form.Convert(rows.Select(static one => (one.Key, one.Value)), form);
            foreach (var (index, row) in SmallClassesFirst(converted).Where(one => trial.TryAdd(one.Row) is not null))
            {
                var isWhole = CountValues(row) >= CountValues(rows[index]);
                chosen.Add((row, isWhole ? null : set.Id));
                moved.UnionWith(isWhole ? [documents[index]] : []);
            }

            documents.RemoveAll(moved.Contains);
        }

        foreach (var (row, copyOf) in chosen.OrderBy(static one => one.Row.Number))
        {
            if (reservoir.TryAdd(row) is { } place)
            {
                Placed[place] = TelemetryDocument.Of(row) with { CopyOf = copyOf };
            }
        }
    }

    // The classes take turns for their first rows, so that a smaller reservoir keeps the rare ones.
    private static IEnumerable<(int Place, TelemetryRow Row)> SmallClassesFirst(IEnumerable<(int Place, TelemetryRow Row)> rows)
    {
        Dictionary<int, int> counts = [];
        return rows.OrderBy(one => Math.Min(RowCopies.OfClass + 1, counts[one.Row.Label] = counts.GetValueOrDefault(one.Row.Label) + 1));
    }

    private static long BytesOf(List<TelemetryDocument> rows) => rows.Sum(static row => RowBytes + (row.Features?.LongLength ?? 0));

    private static int CountValues(TelemetryRow row) => row.Features.Count(static value => !float.IsNaN(value));
}
