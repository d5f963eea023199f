using System.Diagnostics.CodeAnalysis;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Data.Csv.Windows;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Models.Loading.Csv;

/// <summary>
/// A csv or JSON file as input for a learned model. The job's columns are found by name. Nothing is scaled or standardized.
/// </summary>
/// <remarks>
/// The file must not change while its <see cref="Parts"/> are read. If the model takes windows, a file of raw samples is cut into windows.
/// Each row is then a window, with the cells and the class of its last sample.
/// </remarks>
internal sealed class MeasuredFile : IMeasuredRows
{
    private readonly CsvForm _form;
    private readonly DataDescription _description;
    private readonly MeasuredColumns _columns;
    private readonly ILookup<string, DescribedFeature> _features;
    private readonly OtherSeries _others;
    private readonly FailedLabels _failed;
    private readonly List<string> _timeNotes = [];
    private readonly MeasuredWindows? _windows;
    private readonly TimedParts? _timed;

    // A part has its own values of these.
    private CsvTable _table;
    private FileLabels? _labels;
    private Dictionary<string, (string Column, int[] Places)> _older;
    private Dictionary<string, WrittenClock> _calendar;
    private (int First, int Count, CellReader Cells)? _own;

    private MeasuredFile(CsvTable table, CsvForm form, DataDescription description, ModelWindow? window, TimedParts? timed)
    {
        (_table, _form, _description, _columns, _timed) = (table, form, description, MeasuredColumns.Of(description), timed);
        _features = description.Features.ToLookup(static feature => feature.Column, StringComparer.Ordinal);
        foreach (var feature in description.Features.Where(static feature => !feature.IsCalendar && !MeasuredColumns.IsText(feature)))
        {
            RequireReadable(table.Has(feature.Input) ? feature.Input : feature.Column, feature.Column);
        }

        _others = new(description, table);
        _failed = new(table, description);
        Take(table, TimesOf(table));
        _windows = window is null ? null : new(table, window, description);
        Measured = _windows is null ? Measured : _windows.Measured;
        DecimalMark = _columns.Numbers.Select(Numbers).Any(column => column?.Mark == ',') ? ',' : '.';
        if (_columns.Numbers.Select(Numbers).FirstOrDefault(column => column is { IsSettled: false }) is { } either)
        {
            throw SourceFile.Fault(
                $"{table.Path}:{either.Ambiguous.Line}",
                $"column '{either.Name:shown}' holds \"{either.Ambiguous.First}\", which can be read in two ways; "
                    + $"give the file's decimal mark: --decimal , or --decimal ."
            );
        }
    }

    /// <summary>The file's name, as used in messages.</summary>
    public string Name => _table.Name;

    /// <summary>Number of rows.</summary>
    public int Count => _windows?.Count ?? _own?.Count ?? _table.Count;

    /// <summary>
    /// The file's own measured label values for each row, NaN if missing. Null if the file has none, or the model predicts classes.
    /// </summary>
    public MeasuredLabels? Measured { get; private set; }

    /// <summary>All columns of the file, in its order; empty for one without a name.</summary>
    public IReadOnlyList<string> Columns => _form.Names;

    /// <summary>The cell separator; a comma for JSON.</summary>
    public char Separator => _form.Separator == CsvRecords.Blanks ? ' ' : _form.Separator;

    /// <summary>The decimal mark of the file's numbers.</summary>
    public char DecimalMark { get; }

    /// <summary>Warnings about the file, one line each, such as empty columns and cells that count as missing.</summary>
    public IReadOnlyList<string> Warnings =>
        Count == 0
            ? [$"{Name}: there are no rows below the column names."]
            :
            [
                .. _table.Notes.Concat(SummaryRows.NotesOf(_table)).Select(note => note.Whole),
                .. MarkNotes,
                .. _others.Warnings(),
                .. _timeNotes,
                .. _windows?.Warning is { } rest ? [rest.Whole] : Array.Empty<string>(),
                .. _columns
                    .Numbers.Where(column => Numbers(column) is null && !_calendar.ContainsKey(column))
                    .Concat(_columns.Texts.Where(column => Texts(column) is null))
                    .Select(column => $"{Name}: column '{PlainText.Short(column)}' has no values; it counts as missing in each row."),
                .. _columns
                    .Numbers.Select(Numbers)
                    .OfType<NumberColumn>()
                    .SelectMany(column => CsvFaults.Warnings(_table, column))
                    .Distinct()
                    .Select(warning => warning.Whole),
                .. _failed.Warnings,
                .. UnknownTexts(),
                .. _labels?.Unknown ?? [],
            ];

    private string[] MarkNotes { get; init; } = [];

    /// <summary>Reads a file.</summary>
    /// <param name="path">
    /// The file. It is read as JSON if its name ends in <c>.json</c>, <c>.jsonl</c> or <c>.ndjson</c>, and otherwise as csv. A <c>.gz</c>
    /// file is unpacked.
    /// </param>
    /// <param name="description">The data that the model was learned from.</param>
    /// <param name="given">The file's decimal mark, encoding and time zone; null for none.</param>
    /// <exception cref="DatasetException">
    /// The file is missing or broken, lacks a column of the model, has another unit, rate or clock, or has ambiguous numbers.
    /// </exception>
    public static MeasuredFile Read(string path, DataDescription description, CsvSpec? given = null)
    {
        RequireRows(path, description);
        var plain = new CsvSpec
        {
            Missing = description.Missing ?? [],
            DecimalMark = given?.DecimalMark,
            Encoding = given?.Encoding,
        };
        var json = JsonRows.IsOne(path) ? JsonRows.Read(path, plain.Encoding) : null;
        var (spec, form) = json is null ? LearnedForm.Of(path, description, plain) : (plain, json.Form);
        description = description with
        {
            Time = TimeColumns.For(description, path, form, ReadCells(() => json?.Open() ?? new(DataFolder.Everywhere, path, form))),
            Zone = given?.Zone,
        };
        var learned = description.Window;
        var present = new ColumnNames(form.Names) { Renamed = form.Renamed };
        var window = WindowFor(description, present);
        description = window?.SamplesOf(description) ?? description;
        var columns = MeasuredColumns.Of(description);
        RequireAll(description, form.Names, present, path);
        List<string> numbers =
        [
            .. description
                .Features.Where(static feature => !MeasuredColumns.IsText(feature))
                .SelectMany(static feature => new[] { feature.Column, feature.Input }),
            .. (description.Measured ?? []).Select(static label => label.Column),
            .. description.Time ?? [],
        ];
        List<string> texts = [.. columns.Texts, .. description.Series ?? []];
        if (description.Label is { } label)
        {
            (description.Bands is null ? texts : numbers).Add(label);
        }

        var plainColumns = new CsvColumns(Own(numbers), Own(texts), [], FindNumbers: false);
        var (table, timed) = ReadTable(description, plainColumns, by => ReadBy(by, spec));
        if (window is not null && learned is not null)
        {
            RecordedRate.Require(table, description.Series is [var series, ..] ? series : null, learned);
        }

        if (json is null && description.Csv?.DecimalMark is { } mark && table.NumericColumns.Any(static column => !column.IsSettled))
        {
            (table, timed) = ReadTable(description, plainColumns, by => ReadBy(by, spec with { DecimalMark = mark }));
            return new MeasuredFile(table, form, description, window, timed)
            {
                MarkNotes =
                [
                    $"{table.Name}: the decimal mark is taken as '{mark}', as in the model's job. If that is wrong, add --decimal.",
                ],
            };
        }

        return new MeasuredFile(table, form, description, window, timed);

        string[] Own(List<string> names) => [.. names.Select(present.Like)];

        CsvTable ReadBy(CsvColumns kept, CsvSpec by) =>
            json is null ? CsvTable.Read(DataFolder.Everywhere, path, kept, by) : CsvTable.Of(path, json, kept, by);
    }

    /// <inheritdoc/>
    public IEnumerable<IMeasuredRows> Parts(int rows) =>
        _windows is not null ? _windows.Parts(this, rows)
        : _timed is not null ? PartsOf(_timed, rows)
        : _table.IsOutline ? _table.Parts(rows).Select(part => WithRowsOf(part, times: null))
        : [this];

    /// <summary>Reads a range of rows. All values are missing in rows of a series that the model was not trained for.</summary>
    public MeasuredRows Rows(int first, int count)
    {
        first = RowOf(first);
        var width = _columns.Numbers.Count;
        int[] rows = [.. Enumerable.Range(first, count)];
        var plain = new double[count];
        var numbers = new float[checked(count * width)];
        foreach (var (at, name) in _columns.Numbers.Index())
        {
            var values = Numbers(name)?.Values;
            var (column, places) = _older.GetValueOrDefault(name);
            var clock = _calendar.GetValueOrDefault(name);
            if (values is not null && places is null && clock is null && !_others.MayOccur && !_failed.AreIn(name))
            {
                values.Read(rows, plain, stride: 1);
                for (var row = 0; row < count; row++)
                {
                    numbers[(row * width) + at] = (float)plain[row];
                }

                continue;
            }

            for (var row = 0; row < count; row++)
            {
                var place =
                    _others.Contains(first + row) ? -1
                    : places is null ? first + row
                    : places[first + row];
                numbers[(row * width) + at] = (float)(
                    place < 0 ? double.NaN
                    : clock is not null ? CalendarFeatures.ValueOf(name, clock.Seconds[place])
                    : values is null ? double.NaN
                    : _failed.ValueOf(column ?? name, values, place)
                );
            }
        }

        return new MeasuredRows(count, numbers, [.. _columns.Texts.Select(column => TextsOf(column, first, count))]);
    }

    /// <summary>The job's class for a row's label; -1 if the row has no label, or one that the job does not know.</summary>
    public int LabelOf(int row) => _labels?.Classes[RowOf(row)] ?? -1;

    /// <summary>The number in a column that the job reads as numbers, NaN if it is missing; null for all other columns.</summary>
    public double? NumberOf(int row, string column) =>
        _table.Numbers(column) is { IsNumeric: true } numbers ? numbers.Values[RowOf(row)] : null;

    /// <summary>The position of a row for messages: <c>file:line</c>.</summary>
    public string Place(int row) => _table.Place(RowOf(row));

    /// <summary>The cells of each row as the file has them, without quotes and blanks around them.</summary>
    /// <exception cref="DatasetException">The file cannot be read any more.</exception>
    public IEnumerable<IReadOnlyList<string>> Cells() => _own?.Cells.Take(Count) ?? _table.RowCells ?? ReadCells(_table.OpenCells);

    bool IMeasuredRows.IsOfOtherSeries(int row) => _others.Contains(RowOf(row));

    private int RowOf(int row) =>
        _table.IsOutline || _windows is not null
            ? throw new InvalidOperationException("Only the parts of a long file or of windows have rows.")
            : row + (_own?.First ?? 0);

    [MemberNotNull(nameof(_older), nameof(_calendar))]
    private void Take(CsvTable table, TimeLine? times)
    {
        _table = table;
        _older = _description
            .Features.Where(feature => feature.IsOlder && !table.Has(feature.Input))
            .ToDictionary(static feature => feature.Input, feature => (feature.Column, PlacesOf(feature, times)), StringComparer.Ordinal);
        _calendar = _description
            .Features.Where(feature => feature.IsCalendar && (times is not null || !table.Has(feature.Input)))
            .DistinctBy(static feature => feature.Input, StringComparer.Ordinal)
            .ToDictionary(static feature => feature.Input, feature => times?.Clock ?? throw Lack(feature), StringComparer.Ordinal);
        _labels = FileLabels.Of(table, _description);
        Measured = _description.Measured is null ? null : FileNumbers.Of(table, _description, times, _others, _failed);
    }

    private MeasuredFile WithRowsOf(CsvTable table, TimeLine? times)
    {
        var part = (MeasuredFile)MemberwiseClone();
        part.Take(table, times);
        return part;
    }

    private IEnumerable<IMeasuredRows> PartsOf(TimedParts timed, int rows)
    {
        using var cells = _table.OpenCells();
        foreach (var (table, first, count, times) in timed.Read(rows, _others))
        {
            var part = WithRowsOf(table, times);
            part._own = (first, count, cells);
            part.Measured = part.Measured?.Of([.. Enumerable.Range(first, count)]);
            yield return part;
        }
    }

    // The texts of the time are left out of an outline, which keeps each distinct text.
    private static (CsvTable Table, TimedParts? Timed) ReadTable(DataDescription model, CsvColumns columns, Func<CsvColumns, CsvTable> read)
    {
        var all = columns with { Texts = [.. columns.Texts, .. model.Time ?? []] };
        var outline = model.Chosen is null ? CsvTable.ReadOutline(columns, read) : null;
        if (outline is not null && model.Time?.All(outline.Has) != true)
        {
            return (outline, null);
        }

        return outline is { IsOutline: true } && TimedParts.Of(outline, all, model) is { } timed ? (outline, timed) : (read(all), null);
    }

    // A file may also hold finished windows, with a column for each feature.
    private static ModelWindow? WindowFor(DataDescription description, ColumnNames present)
    {
        var finished = description.Features.Count(feature => present.Has(feature.Input));
        var cut = ModelWindow.Of(description);
        var isRaw =
            description.Window is { IsRaw: true }
            || description.Window?.Columns?.All(present.Has) == true
            || finished == 0
            || (finished < description.Features.Count && cut?.Columns.All(present.Has) == true);
        var window = isRaw ? cut : null;
        return description.Window is { IsOfFiles: true } or { IsRaw: true } || window?.Columns.Any(present.Has) == true ? window : null;
    }

    private static IEnumerable<IReadOnlyList<string>> ReadCells(Func<CellReader> open)
    {
        using var reader = open();
        while (reader.Read() is { } cells)
        {
            yield return cells;
        }
    }

    // The line of an outline is that of its first part.
    private TimeLine? TimesOf(CsvTable table)
    {
        if (_description.Time is not { } columns || !columns.All(table.Has))
        {
            return null;
        }

        try
        {
            var times = _timed?.Read(batch: 1, _others).First().Times ?? TimedFile.Of(_description, columns, table, _others);
            _timeNotes.AddRange(times.Notes.Select(static note => note.Whole));
            return times;
        }
        catch (DatasetException error)
            when (_description.Features.All(feature => !feature.NeedsTime || feature.IsHistory || table.Has(feature.Input)))
        {
            // The model needs no other rows. Only the score does.
            _timeNotes.AddRange(_description.Ahead is null ? [] : [$"{error.Message}. The predictions are not scored."]);
            return null;
        }
    }

    private static void RequireRows(string path, DataDescription description)
    {
        if (!File.Exists(path))
        {
            throw SourceFile.Fault(path, "there is no such file; check the path");
        }

        if (description.Shape is { } shape)
        {
            throw SourceFile.Fault(
                path,
                $"the model takes {(shape.Count == 1 ? $"{shape[0]} values without names" : $"images of {string.Join(" x ", shape)}")}, "
                    + $"not named columns; give it an npz file{(shape.Count == 3 ? ", pictures, or a folder of them" : ""):shown}"
            );
        }
    }

    private static void RequireAll(DataDescription description, IReadOnlyList<string> names, ColumnNames present, string path)
    {
        var asked = description
            .Features.Where(static feature => !feature.IsCalendar && !feature.IsHistory)
            .Select(feature => present.Has(feature.Input) ? feature.Input : feature.Column)
            .Distinct(StringComparer.Ordinal)
            .ToLookup(present.Has);
        if (asked[false].Any())
        {
            string[] used = [.. asked[true], .. description.Time ?? [], .. description.Series ?? [], description.Label ?? string.Empty];
            var unused = names.Except(used.Select(present.Like).Append(string.Empty), StringComparer.Ordinal);
            var lack = FaultText.AbsentColumns([.. asked[false]], [.. unused]);
            throw SourceFile.Fault(path, $"it {lack}. Correct the names, or add an empty column where the values are not known");
        }
    }

    // A column that is mostly text would count as missing in all rows.
    private void RequireReadable(string name, string learned)
    {
        if (_table.Numbers(_table.NameLike(name)) is not { } column)
        {
            return;
        }

        FileUnits.Require(_table, column, ColumnUnits.Of(_description, learned));
        if (column is { IsNumeric: false, Odd.Count: > 0 })
        {
            throw SourceFile.Fault(
                $"{_table.Path}:{column.Odd.Line}",
                $"column '{column.Name:shown}' holds \"{column.Odd.First}\", "
                    + $"and {column.Odd.Count} of its {_table.Count} cells are no numbers; "
                    + $"correct them, or leave them empty where the value is not known"
            );
        }
    }

    private string[] TextsOf(string name, int first, int count)
    {
        if (Texts(name) is not { } column)
        {
            return [.. Enumerable.Repeat(string.Empty, count)];
        }

        // Compass points may be in lower case.
        var isCompass = _features[name].All(feature => feature.Kind == "compass");

        var known = KnownTexts(name);
        string[] distinct = [.. column.Distinct.Select(text => isCompass ? text.ToUpperInvariant() : known[text].LastOrDefault(text))];
        return [.. Enumerable.Range(first, count).Select(row => _others.Contains(row) ? string.Empty : distinct[column.Code(row)])];
    }

    // A model of version 59fe7813 may know a text in a Unicode form other than the composed one.
    private ILookup<string, string> KnownTexts(string name) =>
        _features[name]
            .SelectMany(static feature => feature.Values ?? [])
            .ToLookup(ComposedText.Of, _features[name].FirstOrDefault(static feature => feature.IgnoresCase)?.Comparer);

    private string[] UnknownTexts()
    {
        string[] unknown =
        [
            .. from name in _description.Categories
            let known = KnownTexts(name)
            from text in Texts(name)?.Distinct ?? []
            where text.Length > 0 && !known.Contains(text)
            select $"'{PlainText.Short(text)}' in '{PlainText.Short(name)}'",
        ];
        return unknown.Length == 0
            ? []
            : [$"{Name}: the model has not learned {ShortList.Of(unknown, most: 8)}; such a text counts as an empty cell."];
    }

    private int[] PlacesOf(DescribedFeature feature, TimeLine? times) =>
        feature.IsHistory
            ? times?.Before(TimeSpan.FromSeconds(feature.Offset ?? 0)) ?? [.. Enumerable.Repeat(-1, _table.HeldRows)]
            : times?.Shifted(TimeSpan.FromSeconds(-feature.Offset ?? 0)) ?? throw Lack(feature);

    private DatasetException Lack(DescribedFeature feature) =>
        SourceFile.Fault(_table.Path, $"the model needs {feature.Input:shown}: add a column of this name{TimeHint():shown}");

    private string TimeHint() => _description.Time is { } columns ? $", or the time columns ({string.Join(", ", columns)})" : string.Empty;

    private NumberColumn? Numbers(string name) =>
        _table.Numbers(_table.NameLike(_older.TryGetValue(name, out var older) ? older.Column : name)) is { IsNumeric: true } found
            ? found
            : null;

    private TextColumn? Texts(string column) => _table.Texts(_table.NameLike(column));
}
