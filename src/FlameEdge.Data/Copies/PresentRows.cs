using System.Globalization;
using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Windows;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Copies;

/// <summary>The rows that a dataset's files have now, in the form of their copies.</summary>
internal sealed class PresentRows
{
    private readonly int[] _rows;
    private readonly ILookup<string, int> _places;

    private PresentRows(SourceSpec source, RowTable table, int[] rows, DataReport report)
    {
        _rows = [.. rows.Order()];
        Table = table;
        Report = report;
        Columns = NamesOf(report.Columns);
        _places = Enumerable.Range(0, rows.Length).ToLookup(ClassAt, StringComparer.OrdinalIgnoreCase);
        var where = source.Rows.Where.Select(static one => $"{one.Key}={one.Value}").Order(StringComparer.Ordinal);
        var bands = source.Bands.Select(static limit => limit.ToString(CultureInfo.InvariantCulture));
        var form = FormattableString.Invariant(
            $"{report.Label}|{report.Labels}|{source.Scale}|{report.Window?.Samples}|{report.Window?.RateHz}"
        );
        Meaning = $"{form}|{string.Join(' ', bands)}|{string.Join(' ', where)}";
    }

    public RowTable Table { get; }

    public DataReport Report { get; }

    /// <inheritdoc cref="ClassCopies.Columns"/>
    public string[] Columns { get; }

    /// <inheritdoc cref="RowCopies.Meaning"/>
    public string Meaning { get; }

    public int Count => _rows.Length;

    /// <summary>The classes that have rows.</summary>
    public IEnumerable<string> Classes => _places.Select(static ofClass => ofClass.Key);

    /// <summary>The rows of a dataset; null unless they have named values and one class each.</summary>
    public static PresentRows? Of(DatasetSpec dataset, RowTable table, int[] rows) =>
        dataset is { Predicts: PredictionKind.Class, Source: { } source }
        && table is CsvRows or WindowTable
        && table.Report(rows) is { Window: null or { IsRaw: false } } report
            ? new(source, table, rows, report)
            : null;

    /// <summary>A name for each value of these columns. It changes with the value's meaning.</summary>
    public static string[] NamesOf(IEnumerable<DescribedFeature> columns) =>
        [
            .. from column in columns
            from name in FeatureColumn.Names(column)
            select column.Period is null ? name : FormattableString.Invariant($"{name} {column.Period} {column.Offset}"),
        ];

    public int CountOf(string name) => _places[name].Count();

    public string ClassAt(int place) => Table.ClassNames[Table.Labels[_rows[place]]];

    /// <summary>True if the dataset lists its classes or limits their number, and this one is not among them.</summary>
    public bool Excludes(ClassCopies copies) =>
        Report.Labels == LabelKind.Names
            ? Report.NamedClasses?.Contains(copies.Name, StringComparer.OrdinalIgnoreCase) == false
            : copies.Label >= (Report.ClassCount ?? Report.NamedClasses?.Count);

    /// <summary>The copies with the present columns; null if they lack a measured one, or all texts of a column.</summary>
    public ClassCopies? Fit(ClassCopies copies)
    {
        var places = ColumnPlaces.Of(Columns, copies.Columns);
        var lacksColumn = places.Index().Any(place => place.Item < 0 && (Table.IsMeasured is [] || Table.IsMeasured[place.Index]));
        lacksColumn |= Report.Columns.Any(column => !NamesOf([column]).Intersect(copies.Columns).Any());
        return lacksColumn ? null : copies with { Columns = Columns, Rows = Array.ConvertAll(copies.Rows, Pick) };

        KeptRow Pick(KeptRow row) => row with { Values = Array.ConvertAll(places, place => place < 0 ? 0 : row.Values[place]) };
    }

    /// <summary>Copies rows of a class, evenly spread over its rows.</summary>
    public ClassCopies Copy(string name, int most)
    {
        int[] places = [.. _places[name]];
        var count = Math.Min(most, places.Length);
        var rows = Enumerable.Range(0, count).Select(at => At(places[(long)at * places.Length / count]));
        return new(name, Table.Labels[_rows[places[0]]], Columns, [.. rows]);
    }

    /// <summary>Copies one row.</summary>
    public KeptRow At(int place)
    {
        var values = new double[Table.FeatureCount];
        Table.Read(_rows[place], values);
        return new(Array.ConvertAll(values, static value => (float)value), place, Table.Measured?.Values.Span[_rows[place]]);
    }
}
