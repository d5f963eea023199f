using System.Collections;
using FlameEdge.Data.Csv.Forecasts;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>The selected rows of one or more csv files, read one after the other.</summary>
internal sealed class CsvRows : RowTable
{
    private readonly SourceSpec _source;
    private readonly CsvTable[] _tables;
    private readonly SelectedRows _rows;
    private readonly CsvLabels _labels;
    private readonly CsvFeatures _found;
    private readonly CsvNumbers? _numbers;
    private readonly TimeLine[] _times;
    private readonly IReadOnlyList<DescribedFeature> _features;
    private readonly FeatureColumn[][] _columns;
    private readonly double _scale;
    private readonly BitArray[]? _hidden;

    private CsvRows(
        SourceSpec source,
        CsvTable[] tables,
        SelectedRows rows,
        CsvLabels labels,
        CsvFeatures found,
        CsvNumbers? numbers,
        TimeLine[] times,
        IReadOnlyList<DescribedFeature> features,
        double scale,
        BitArray[]? hidden
    )
    {
        _source = source;
        _tables = tables;
        _rows = rows;
        _labels = labels;
        _found = found;
        _numbers = numbers;
        _times = times;
        _features = features;
        _scale = scale;
        _hidden = hidden;
        _columns =
        [
            .. tables.Select(
                (table, at) =>
                    features.Select(feature => FeatureColumn.Of(feature, table, times.ElementAtOrDefault(at), hidden?[at])).ToArray()
            ),
        ];
    }

    public IReadOnlyList<CsvTable> Tables => _tables;

    /// <summary>The approximate memory in bytes, with that of the tables.</summary>
    public long Bytes =>
        ((long)Count * ReadingBudget.RowBytes)
        + _tables.Sum(static table => table.Bytes)
        + _times.Sum(static line => line.Bytes)
        + (Measured is { } all ? sizeof(double) * ((long)all.Values.Length + all.Last.Length + all.LastWeek.Length) : 0);

    /// <summary>The selected rows of the files.</summary>
    public SelectedRows Selected => _rows;

    /// <summary>The columns that are read.</summary>
    public IReadOnlyList<DescribedFeature> Features => _features;

    private IReadOnlyList<string> NamedClasses =>
        _source.Rules.ComposesNames ? [.. _source.ClassNames.Select(ComposedText.Of).Distinct(StringComparer.Ordinal)] : _source.ClassNames;

    /// <summary>Opens the files, selects the rows and finds classes and features.</summary>
    /// <param name="partColumn">The column that will cut the rows into parts, or null.</param>
    /// <param name="read">Reads one file, or takes it from a cache.</param>
    /// <param name="order">Sorts one file by time, or takes the result from a cache. If null, this method sorts the files.</param>
    /// <exception cref="DatasetException">The files do not match the source's settings.</exception>
    public static CsvRows Open(
        SourceSpec source,
        string? partColumn,
        Func<string, CsvColumns, CsvSpec, CsvTable> read,
        Func<SourceSpec, CsvTable, TimedFile>? order = null
    )
    {
        if (source.Paths.Count == 0 || source.LabelsPath is not null || (source.Label is null && source.Predicts != PredictionKind.Input))
        {
            var needed =
                source.Paths.Count == 0 ? "at least one file under 'paths'"
                : source.LabelsPath is null ? "the name of its 'label' column"
                : "no 'labelsPath': its labels are a column";
            throw new DatasetException($"a csv source needs {needed}");
        }

        TimeColumns? time = null;
        if (source.NeedsTime && source.Time.Count == 0)
        {
            var first = read(source.Paths[0], ColumnsOf(source, partColumn) with { FindNumbers = true, Ignored = [] }, source.Csv);
            time = TimeColumns.Of(first, source, partColumn);
            source = source with { Time = time.Names };
        }

        var columns = ColumnsOf(source, partColumn);
        CsvTable[] tables = [.. source.Paths.Select(path => read(path, columns, source.Csv))];
        var name = ShortList.Of(source.Paths, most: 1);
        var labels = CsvLabels.Of(source, name, tables);
        var found = CsvFeatures.Of(source, name, partColumn, tables);
        order ??= (timed, table) => TimedFile.Of(timed, table, partColumn);
        TimedFile[] files = [.. source.NeedsTime ? tables.Select(table => order(source, table)) : []];
        if (Array.Exists(files, static file => file.Ordered is not null))
        {
            tables = [.. files.Zip(tables, static (file, table) => file.Ordered ?? table)];
            found = found.Without(source, tables);
        }

        var rows = SelectedRows.Of(source, name, tables);
        if (!source.PredictsNumbers)
        {
            return Make(source, tables, rows, labels, found, null, [], found.Features, source.Scale, name, labels.Of(rows));
        }

        TimeLine[] times = [.. files.Select(file => time?.AddTo(file.Line) ?? file.Line)];
        found = times is [{ Clock: { } clock }, ..] ? found.With([.. source.Calendar.Select(clock.Feature)]) : found;
        var numbers = CsvNumbers.Of(source, tables, rows, times);
        return Make(
            source,
            tables,
            numbers.Rows,
            labels,
            found,
            numbers,
            times,
            found.Features,
            source.Scale,
            name,
            (new int[numbers.Rows.Count], numbers.Measured())
        );
    }

    /// <inheritdoc/>
    public override IEnumerable<string> FoundYesNo =>
        _features
            .Select(static feature => feature.Column)
            .Where(column =>
                _source.Features.Count == 0
                && !_source.Numbers.Any(label => label.Column == column)
                && Array.Exists(_tables, table => table.Numbers(column) is { IsYesNo: true })
            );

    /// <inheritdoc/>
    public override bool HasGaps(string column)
    {
        var values = Array.ConvertAll(_tables, table => table.Numbers(column)?.Values);
        return Enumerable.Range(0, Count).Any(row => double.IsNaN(values[_rows[row].Table]?[_rows[row].Row] ?? double.NaN));
    }

    /// <inheritdoc/>
    public override void Read(int row, Span<double> features) => Read([row], features);

    /// <inheritdoc/>
    public override void Read(ReadOnlySpan<int> rows, Span<double> block)
    {
        Span<int> places = stackalloc int[Math.Min(rows.Length, BlockRows)];
        for (var i = 0; i < rows.Length; )
        {
            var (table, first) = _rows[rows[i]];
            places[0] = first;
            var count = 1;
            while (count < places.Length && i + count < rows.Length && _rows[rows[i + count]] is var next && next.Table == table)
            {
                places[count++] = next.Row;
            }

            ReadTable(_columns[table], places[..count], block[(i * FeatureCount)..]);
            i += count;
        }
    }

    /// <inheritdoc/>
    public override string FeatureName(int feature) => $"column '{_features.SelectMany(FeatureColumn.Names).ElementAt(feature)}'";

    /// <inheritdoc/>
    public override string Place(int row) => _tables[_rows[row].Table].Place(_rows[row].Row);

    /// <inheritdoc/>
    public override int FileOf(int row) => _rows[row].Table;

    /// <inheritdoc/>
    public override bool IsLabelledBefore(int row, int other) =>
        _numbers is null || _numbers.LabelRow(_rows[row].Table, _rows[row].Row) < _rows[other].Row;

    /// <inheritdoc/>
    public override int[] RowsWith(string column, string value)
    {
        var texts = Array.ConvertAll(_tables, table => table.Texts(column) ?? throw CsvFaults.NoColumn(table, column));
        var matching = Array.ConvertAll(texts, text => text.Matching(value));
        return [.. Enumerable.Range(0, Count).Where(row => matching[_rows[row].Table][texts[_rows[row].Table].Code(_rows[row].Row)])];
    }

    /// <inheritdoc/>
    public override DataReport Report(int[] rows)
    {
        var notes = _tables
            .SelectMany(static table => table.Notes.Concat(SummaryRows.NotesOf(table)))
            .Concat(_times.SelectMany(static line => line.Notes));
        DataText[] warnings = [.. notes, .. _labels.Warnings, .. _found.Warnings.Distinct(), .. _numbers?.Warnings ?? []];
        var report = Described(rows) with
        {
            MixedBy = _times.Select(static line => line.MixedBy).FirstOrDefault(static column => column is not null),
            Warnings = [.. warnings.Select(warning => warning.Whole)],
            WarningsForOthers = [.. warnings.Select(warning => warning.ForOthers)],
        };
        return FileUnits.AddTo(report, _tables);
    }

    /// <inheritdoc/>
    public override RowTable By(DataDescription description) =>
        description.Window is { IsOfFiles: true } window && _source.Window is null
            ? throw SourceFile.Fault(
                Name,
                $"the job learns from windows of {window.Samples} samples; write the same 'window' for all datasets"
            )
        : description.LearnsChange && _source is { Ahead: null } or { Lags: [] }
            ? throw SourceFile.Fault(Name, "the model learns the change from the present value; write 'ahead', and remove 'lags: none'")
        : Make(
            _source,
            _tables,
            _rows,
            _labels,
            _found,
            _numbers,
            _times,
            description.Features,
            description.Scale,
            Name,
            (Described(description), Measured),
            _hidden
        );

    /// <inheritdoc/>
    public override RowTable ForLearning(int[] learned) =>
        _source.HasHistory
            ? Make(
                _source,
                _tables,
                _rows,
                _labels,
                _found,
                _numbers,
                _times,
                _features,
                _scale,
                Name,
                (Labels, Measured),
                HiddenHistory.Of(_tables, _rows, learned)
            )
            : this;

    private DataReport Described(int[] rows) =>
        base.Report(rows) with
        {
            Source = System.IO.Path.GetFileName(Name),
            Shape = null,
            Label = _source.Label,
            Labels = _labels.Kind,
            Classes = _labels.Kind is LabelKind.Bands or LabelKind.Measured ? [] : ClassesIn(rows, _labels.Kind == LabelKind.Numbers),
            NamedClasses = _source.ClassNames.Count > 0 ? NamedClasses : null,
            ClassCount = _source.Classes,
            Bands = _source.Bands.Count > 0 ? _source.Bands : null,
            Measured = _numbers is null
                ? null
                :
                [
                    .. _source.Numbers.Select(
                        (label, at) =>
                            new DescribedLabel
                            {
                                Column = label.Column,
                                Unit = label.Unit,
                                Mean = label.Mean,
                                Deviation = label.Deviation,
                                IsClass = _source.Predicts == PredictionKind.Classes,
                                IsChange = _source.LearnsChange,
                                Moments = label.Mean is null ? LabelMoments(rows, at) : null,
                            }
                    ),
                ],
            Ahead = _source.Ahead?.TotalSeconds,
            Time = _source.NeedsTime ? _source.Time : null,
            UtcOffsets = ClockOffsets.Merge(_times.SelectMany(static line => line.Clock?.Offsets ?? [])),
            Hold = _source.NeedsTime ? _source.Hold?.TotalSeconds : null,
            Series = _times.SelectMany(static line => line.Series).Distinct().ToArray() is { Length: > 0 } series ? series : null,
            Chosen = Chosen() is { Length: > 0 } chosen ? chosen : null,
            DependsOnRules =
                Array.Exists(_tables, static table => table.DependsOnRules)
                || Array.Exists(_times, static line => line.DependsOnRules)
                || !NamedClasses.SequenceEqual(_source.ClassNames, StringComparer.Ordinal),
            Columns = _found.Features,
            HasNamedFeatures = _source.Features.Count > 0,
            LeftOut = _found.LeftOut,
            AbsentIgnored = AbsentIgnored() is { Length: > 0 } absent ? absent : null,
            Missing = _source.Csv.Missing.Count > 0 ? _source.Csv.Missing : null,
            Csv = DescribedCsv.Of(_tables[0].IsAligned ? _source.Csv with { Separator = null } : _source.Csv),
            Scale = _source.Scale,
        };

    private string[] AbsentIgnored() =>
        [.. _source.Ignore.Where(name => !Array.Exists(_tables, table => table.Has(name))).Distinct(StringComparer.Ordinal)];

    private ChosenSeries[] Chosen() =>
        [
            .. _times
                .SelectMany(static line => line.Chosen)
                .Distinct()
                .Select(column => new ChosenSeries(column, ComposedText.Of(_source.Rows.Where[column].Trim()))),
        ];

    private ExactMoments LabelMoments(int[] rows, int label)
    {
        var values = Measured!.Values.Span; // A source with measured labels always has their values.
        var counter = new MomentsCounter();
        foreach (var row in rows)
        {
            counter.Add(values[(row * _source.Numbers.Count) + label]);
        }

        return counter.ToMoments();
    }

    // The report also lists classes without rows, because a trainer's part may lack a class that its file has.
    private List<ReportedClass> ClassesIn(int[] rows, bool isNumbered)
    {
        var counts = new long[_labels.Names.Length];
        foreach (var row in rows)
        {
            counts[Labels[row]]++;
        }

        return
        [
            .. _labels
                .Names.Select((name, index) => new ReportedClass(name, counts[index]))
                .Where(found => !isNumbered || _labels.Occurs(found.Name)),
        ];
    }

    private int[] Described(DataDescription description)
    {
        if (description.PredictsInput)
        {
            return Labels;
        }

        if (_numbers is not null || description.Measured is not null)
        {
            return (_numbers is null) == (description.Measured is null)
                ? Labels
                : throw SourceFile.Fault(
                    Name,
                    $"the job learns {(_numbers is null ? "measured values" : "classes"):shown}, and this file has others; write the same label in all files"
                );
        }

        if (description.Labels == LabelKind.Numbers && _labels.Kind == LabelKind.Names)
        {
            throw SourceFile.Fault(
                Name,
                $"column '{_source.Label:shown}' holds names ({string.Join(", ", _labels.Names.Take(3).Select(Excerpt.Of))}), "
                    + $"the job's classes are numbers; write the same in all files, or correct 'label'"
            );
        }

        var places = ClassPlaces.Of(_labels.Kind, _labels.Names, description);
        return places.Index().All(place => place.Item == place.Index) ? Labels : Array.ConvertAll(Labels, label => places[label]);
    }

    private static CsvRows Make(
        SourceSpec source,
        CsvTable[] tables,
        SelectedRows rows,
        CsvLabels labels,
        CsvFeatures found,
        CsvNumbers? numbers,
        TimeLine[] times,
        IReadOnlyList<DescribedFeature> features,
        double scale,
        string name,
        (int[] Classes, MeasuredLabels? Measured) read,
        BitArray[]? hidden = null
    ) =>
        new(source, tables, rows, labels, found, numbers, times, features, scale, hidden)
        {
            Name = name,
            SampleShape = [features.Sum(feature => feature.Width)],
            ClassCount = labels.Names.Length,
            IsMeasured = [.. features.SelectMany(feature => Enumerable.Repeat(feature.Kind != "category", feature.Width))],
            ClassNames = labels.Names,
            Labels = read.Classes,
            Measured = read.Measured,
        };

    private void ReadTable(FeatureColumn[] columns, ReadOnlySpan<int> rows, Span<double> block)
    {
        var at = 0;
        foreach (var column in columns)
        {
            column.Read(rows, block[at..], FeatureCount);
            at += column.Width;
        }

        if (_scale == 1)
        {
            return;
        }

        for (var feature = 0; feature < FeatureCount; feature++)
        {
            for (var i = feature; IsMeasured[feature] && i < rows.Length * FeatureCount; i += FeatureCount)
            {
                block[i] *= _scale;
            }
        }
    }

    // Uses only column names, not the values of conditions, so that the training and test rows of a file share one reading.
    private static CsvColumns ColumnsOf(SourceSpec source, string? partColumn)
    {
        List<string> numbers = [.. source.Rows.From.Concat(source.Rows.Before).Select(bound => bound.Key)];
        List<string> texts = [.. source.Rows.Where.Keys, .. source.Categories];
        texts.AddRange(partColumn is null ? [] : [partColumn]);
        if (source.PredictsNumbers)
        {
            // A time column may hold numbers or texts.
            numbers.AddRange([.. source.Numbers.Select(static label => label.Column), .. source.Time]);
            texts.AddRange(source.Time);
        }
        else if (source.Label is { } label)
        {
            (source.Bands.Count > 0 ? numbers : texts).Add(label);
        }

        foreach (var feature in source.Features)
        {
            (CsvFeatures.IsText(feature) ? texts : numbers).Add(feature.Column);
        }

        return new CsvColumns(numbers, texts, source.Require, FindNumbers: source.Features.Count == 0)
        {
            Rules = source.Rules,
            Ignored = source.Ignore,
        };
    }
}
