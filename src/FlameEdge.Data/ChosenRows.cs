using System.Collections;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>The rows that a dataset takes from its source.</summary>
/// <param name="Table">The source.</param>
/// <param name="Rows">The rows to load, for training or for scoring.</param>
/// <param name="Learned">The training rows. A dataset's own scale is computed from these alone.</param>
/// <param name="Held">The rows that are held out.</param>
internal sealed record ChosenRows(RowTable Table, int[] Rows, int[] Learned, int[] Held)
{
    /// <summary>Number of windows that are left out, because they overlap one that is held out.</summary>
    public int Overlapping { get; init; }

    /// <summary>Number of rows that the floor leaves out, because their classes are small.</summary>
    public int Withheld { get; init; }

    /// <inheritdoc cref="DataReport.Copies"/>
    public RowCopies? Copies { get; init; }

    /// <inheritdoc cref="DataReport.Copied"/>
    public int Copied { get; init; }

    /// <summary>Number of rows that are left out, because their label is a failed read.</summary>
    public int Failed { get; init; }

    /// <summary>Selects the sound rows of the dataset's part, applies its floor, then splits off its held-out rows.</summary>
    /// <exception cref="Diagnostics.DatasetException">The source cannot be split in this way, or has too few rows.</exception>
    public static ChosenRows Of(DatasetSpec dataset, RowTable table) => Of(dataset, table, PartOf(dataset, table), table);

    /// <summary>The rows of the dataset's part. It is cut by the source's own classes, so all parts agree if a job adds classes.</summary>
    public static int[] PartOf(DatasetSpec dataset, RowTable table) =>
        dataset.Part is null ? All(table) : Partition.RowsOf(dataset.Part, table);

    /// <summary>Applies the dataset's floor to some rows of a table, then splits off the held-out ones.</summary>
    /// <param name="table">The rows of <paramref name="source"/>, which others may follow.</param>
    public static ChosenRows Of(DatasetSpec dataset, RowTable table, int[] part, RowTable source)
    {
        var sound = dataset is { Predicts: PredictionKind.Number, Rules.SkipsFailedReads: true }
            ? FailedCells.WithSoundLabels(table, part)
            : part;
        return Split(dataset, table, sound, source) with { Failed = part.Length - sound.Length };
    }

    /// <summary>A view of <see cref="Table"/>, such as that of a job, without the features that too few of these rows have.</summary>
    public RowTable Floored(RowFloor floor, RowTable view) =>
        SparseFeatures.Without(floor, view, SparseFeatures.CountsOf(floor, view, Learned, Held));

    /// <summary>All rows of a table, in their order.</summary>
    public static int[] All(RowTable table) => All(table.Count);

    /// <summary>The first rows, in their order.</summary>
    public static int[] All(int count)
    {
        var rows = new int[count];
        for (var row = 0; row < rows.Length; row++)
        {
            rows[row] = row;
        }

        return rows;
    }

    /// <summary>The rows that pass a test; the same array if all do. It allocates nothing but the result.</summary>
    public static int[] Where(int[] rows, Predicate<int> passes)
    {
        var passed = new BitArray(rows.Length);
        var count = 0;
        for (var at = 0; at < rows.Length; at++)
        {
            passed[at] = passes(rows[at]);
            count += passed[at] ? 1 : 0;
        }

        var kept = count == rows.Length ? rows : new int[count];
        for (var at = rows.Length - 1; kept != rows && at >= 0; at--)
        {
            if (passed[at])
            {
                kept[--count] = rows[at];
            }
        }

        return kept;
    }

    /// <summary>Describes the rows. Adds the sums for a pooled scale if the dataset reports them.</summary>
    public DataReport Report(DatasetSpec dataset)
    {
        var report = Table.Report(Rows).For(dataset.Predicts) with
        {
            Standardize = dataset.Standardize.Kind,
            IsScored = dataset.IsScored,
            HeldOut = dataset.IsScored ? 0 : Held.Length,
            Copies = Copies,
            Copied = Copied,
            Removed = Copies?.Removed is [_, ..] removed ? removed : null,
        };
        if (report.Concerns is { } concerns)
        {
            report = report with { Concerns = concerns with { Scored = ScoredOf(dataset) } };
        }

        report = FlooredReport.Of(report, dataset, this);
        if (Overlapping > 0)
        {
            report = WithLine(report, $"{dataset.Id}: {Overlapping} windows are not learned from: they overlap one that is held out.");
        }

        if (Failed > 0)
        {
            report = WithLine(report, $"{dataset.Id}: {SmallClasses.Counted(Failed)} left out, with a failed read as the label.");
        }

        return YesNoFeatures.Fit(report, dataset, Table);
    }

    private static ChosenRows Split(DatasetSpec dataset, RowTable table, int[] part, RowTable source)
    {
        var rows = SmallClasses.Allowed(dataset, table, part);
        if (dataset.HoldOut == 0)
        {
            return new(dataset.IsScored ? table : table.ForLearning(rows), rows, rows, []) { Withheld = part.Length - rows.Length };
        }

        var (learned, held) = SmallClasses.Refill(dataset, table, rows, HoldOut.Cut(table, rows, dataset.HoldOut));
        if ((dataset.Source is null || dataset.Source.Ahead is not null) && held.Length > 0)
        {
            // A label measured after the cut would leak the held-out data into training.
            var first = held.AggregateBy(table.FileOf, int.MaxValue, Math.Min).ToDictionary();
            learned = Where(learned, row => !first.TryGetValue(table.FileOf(row), out var cut) || table.IsLabelledBefore(row, cut));
        }

        var apart = table.Apart(learned, () => HeldOfAllParts(dataset, source, held));
        if (apart.Length == 0 && learned.Length > 0)
        {
            throw SourceFile.Fault(table.Name, "each window overlaps one that is held out; raise 'window.step', or lower 'holdOut'");
        }

        var kept = SmallClasses.Learnable(dataset, table, apart);
        return new(table.ForLearning(kept), dataset.IsScored ? held : kept, kept, held)
        {
            Overlapping = learned.Length - apart.Length,
            Withheld = part.Length - rows.Length + apart.Length - kept.Length,
        };
    }

    private static DataReport WithLine(DataReport report, string line) =>
        report with
        {
            Warnings = [.. report.Warnings, line],
            WarningsForOthers = [.. report.WarningsForOthers, line],
        };

    private ScoredRows? ScoredOf(DatasetSpec dataset)
    {
        (int[] Scored, int[] Learned) rows = dataset is { IsScored: true, HoldOut: 0 } ? (Rows, []) : (Held, Learned);
        var recordings = rows.Scored.Select(Table.RecordingOf).OfType<long>().ToHashSet();
        var areCut = recordings.Count > 0 && rows.Learned.Select(Table.RecordingOf).OfType<long>().Any(recordings.Contains);
        var (compared, copies) = dataset.Predicts == PredictionKind.Class ? NearCopies.Count(Table, rows.Learned, rows.Scored) : (0, 0);
        return rows.Scored.Length == 0 ? null : new(recordings.Count, areCut, compared, copies);
    }

    // If rows are distributed across parts, a part's windows can overlap the held-out windows of another part.
    private static IEnumerable<int> HeldOfAllParts(DatasetSpec dataset, RowTable table, int[] own) =>
        dataset.Part is { Kind: not ("blocks" or "column") } part
            ? Enumerable
                .Range(0, part.Parts)
                .SelectMany(index => HoldOut.Cut(table, Partition.RowsOf(part with { Index = index }, table), dataset.HoldOut).Held)
            : own;
}
