using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Copies;

/// <summary>The rows of files, followed by the copies that earlier runs have left. The copies count as one more file.</summary>
internal sealed class RowsWithCopies : RowTable
{
    private readonly RowTable _files;
    private readonly Added _added;

    // For each feature, its place in a copy; -1 for none.
    private readonly int[] _places;
    private readonly double _factor;

    private RowsWithCopies(RowTable files, Added added, int[] places, double factor)
    {
        _files = files;
        _added = added;
        _places = places;
        _factor = factor;
    }

    /// <inheritdoc/>
    public override IEnumerable<string> FoundYesNo => _files.FoundYesNo;

    /// <summary>Chooses a dataset's rows, with the copies of the classes that its files lack.</summary>
    public static ChosenRows Choose(DatasetSpec dataset, RowTable table)
    {
        var part = ChosenRows.PartOf(dataset, table);
        if (dataset.Copies is not { } copies || PresentRows.Of(dataset, table, part) is not { } present)
        {
            return ChosenRows.Of(dataset, table, part, table);
        }

        var renewal = CopyRenewal.Of(copies, present, dataset.Floor);
        var joined = renewal.Added is [] ? table : Of(present, renewal.Added);
        var added = joined.Count - table.Count;
        return ChosenRows.Of(dataset, joined, [.. part, .. Enumerable.Range(table.Count, added)], table) with
        {
            Copies = renewal.Copies,
            Copied = added,
        };
    }

    /// <inheritdoc/>
    public override bool HasGaps(string column) => _files.HasGaps(column);

    /// <inheritdoc/>
    public override void Read(int row, Span<double> features)
    {
        if (IsOfFiles(row))
        {
            _files.Read(row, features);
            return;
        }

        var values = _added.Rows[row - _files.Count].Values;
        foreach (var (feature, place) in _places.Index())
        {
            var isMeasured = IsMeasured is [] || IsMeasured[feature];
            var absent = isMeasured ? double.NaN : 0;
            features[feature] = place < 0 ? absent : values[place] * (isMeasured ? _factor : 1);
        }
    }

    /// <inheritdoc/>
    public override string FeatureName(int feature) => _files.FeatureName(feature);

    /// <inheritdoc/>
    public override string Place(int row) => IsOfFiles(row) ? _files.Place(row) : $"{Name}, a row that an earlier run has kept";

    /// <inheritdoc/>
    public override int FileOf(int row) => IsOfFiles(row) ? _files.FileOf(row) : -1;

    /// <inheritdoc/>
    public override int[] Apart(int[] learned, Func<IEnumerable<int>> held) =>
        [.. _files.Apart(Array.FindAll(learned, IsOfFiles), () => held().Where(IsOfFiles)), .. learned.Where(row => !IsOfFiles(row))];

    /// <inheritdoc/>
    public override DataReport Report(int[] rows)
    {
        var report = _files.Report(Array.FindAll(rows, IsOfFiles));
        var counts = rows.CountBy(row => Labels[row]).ToDictionary();
        var listed = report.Classes.Select(static found => found.Name).Concat(_added.Labels.Select(label => ClassNames[label])).ToHashSet();
        var classes = ClassNames.Select((name, label) => new ReportedClass(name, counts.GetValueOrDefault(label)));
        return report with
        {
            Rows = rows.Length,
            Classes = report.Labels == LabelKind.Bands ? [] : [.. classes.Where(found => listed.Contains(found.Name))],
        };
    }

    /// <inheritdoc/>
    public override RowTable By(DataDescription description)
    {
        var present = _added.Present;
        var classes = ClassPlaces.Of(present.Report.Labels, _added.Classes, description);
        var places = ColumnPlaces.Of(PresentRows.NamesOf(description.Features), present.Columns);
        var labels = Array.ConvertAll(_added.Labels, label => classes[label]);
        return Join(_files.By(description), _added, labels, places, description.Scale / present.Report.Scale);
    }

    // The copies have the columns of the present rows.
    private static RowsWithCopies Of(PresentRows present, IReadOnlyList<ClassCopies> copies)
    {
        var kind = present.Report.Labels;
        List<string> names = [.. present.Table.ClassNames];
        if (kind == LabelKind.Names)
        {
            names.AddRange([.. copies.Select(static ofClass => ofClass.Name).Except(names, StringComparer.OrdinalIgnoreCase)]);
        }

        while (kind != LabelKind.Names && copies.Any(ofClass => ofClass.Label >= names.Count))
        {
            names.Add($"{names.Count}");
        }

        int[] labels = [.. copies.SelectMany(ofClass => Enumerable.Repeat(LabelOf(ofClass), ofClass.Rows.Length))];
        var added = new Added([.. copies.SelectMany(static ofClass => ofClass.Rows)], labels, names, present);
        return Join(present.Table, added, labels, ChosenRows.All(present.Columns.Length), factor: 1);

        int LabelOf(ClassCopies ofClass) =>
            kind == LabelKind.Names
                ? names.FindIndex(name => name.Equals(ofClass.Name, StringComparison.OrdinalIgnoreCase))
                : ofClass.Label;
    }

    private static RowsWithCopies Join(RowTable files, Added added, int[] labels, int[] places, double factor) =>
        new(files, added, places, factor)
        {
            Name = files.Name,
            SampleShape = files.SampleShape,
            ClassCount = added.Classes.Count,
            ClassNames = added.Classes,
            Labels = [.. files.Labels, .. labels],
            Measured = files.Measured is { } bands
                ? bands with
                {
                    Values = (double[])[.. bands.Values.Span, .. added.Rows.Select(static row => row.Measured ?? double.NaN)],
                }
                : null,
            IsMeasured = files.IsMeasured,
            Scale = files.Scale,
        };

    private bool IsOfFiles(int row) => row < _files.Count;

    /// <param name="Labels">The class of each copy, as a place in <paramref name="Classes"/>.</param>
    /// <param name="Classes">The classes of the files, followed by those that only copies have.</param>
    private sealed record Added(KeptRow[] Rows, int[] Labels, IReadOnlyList<string> Classes, PresentRows Present);
}
