using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>A file with a row for each tag and time. Its values are sorted in a temporary file, so it may have any length.</summary>
internal sealed class LongExport : IDisposable
{
    private readonly SortedRows _sorted = new(fields: 1);
    private readonly CancellationToken _cancellation;
    private IReadOnlyList<ExportSeries> _all = [];

    private LongExport(CancellationToken cancellation) => _cancellation = cancellation;

    /// <summary>Rows from all over the file.</summary>
    public required CsvTable Sample { get; init; }

    public required RecordingOptions Options { get; init; }

    public required ExportColumns Columns { get; init; }

    public required RecordedTimes Times { get; init; }

    /// <summary>The series that are kept, by their names.</summary>
    public IReadOnlyList<ExportSeries> Series { get; private set; } = [];

    /// <summary>What was assumed or left out.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Reads a file. Returns null if it is a plain table, or if the options name its own columns.</summary>
    /// <exception cref="DatasetException">The export is broken.</exception>
    public static LongExport? Open(string path, RecordingOptions options, ExportUse use, CancellationToken cancellationToken)
    {
        if (
            ExportRecords.Find(path, options.Csv, cancellationToken) is not { } records
            || new ExportColumns(records.Columns, options).AreUsedBy(options)
        )
        {
            return null;
        }

        var sample = records.Sample();
        var columns = new ExportColumns(sample.Columns, options);
        if (
            sample.Count == 0
            || TimesOf(sample, columns, options) is not { } times
            || (columns.Time is null && IsPlain(sample, columns, times))
        )
        {
            return null;
        }

        var export = new LongExport(cancellationToken)
        {
            Sample = sample,
            Options = options,
            Columns = columns,
            Times = times,
        };
        try
        {
            export.Read(records, use);
            return export;
        }
        catch
        {
            export.Dispose();
            throw;
        }
    }

    /// <summary>The values of all series, also of those that are left out, in the order of their times.</summary>
    public IEnumerable<(ExportSeries Series, RecordedRow Row)> Values()
    {
        foreach (var row in _sorted.Read())
        {
            _cancellation.ThrowIfCancellationRequested();
            yield return (_all[row.Device], row);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _sorted.Dispose();

    private static RecordedTimes? TimesOf(CsvTable sample, ExportColumns columns, RecordingOptions options)
    {
        try
        {
            return new(sample, options.Time.Count == 0 && columns.Time is { } time ? [time] : options.Time, options.TimeFormat);
        }
        catch (DatasetException)
            when (options.TimeFormat is null
                && sample.Texts(sample.Columns[columns.Tag])?.Distinct.Contains(options.Label, StringComparer.OrdinalIgnoreCase) != true
            )
        {
            return null; // A table without times is no export, unless the label is one of its tags.
        }
    }

    // A plain table has further measurements, or a name of its own in most rows.
    private static bool IsPlain(CsvTable sample, ExportColumns columns, RecordedTimes times) =>
        times.Columns.Contains(sample.Columns[columns.Tag], StringComparer.Ordinal)
        || (columns.Label >= 0 && sample.Texts(sample.Columns[columns.Tag])?.Distinct.Count * 2 > sample.Count)
        || (
            sample.Numbers(sample.Columns[columns.Tag]) is { IsNumeric: true } tags
            && !tags.Name.StartsWith("tag", StringComparison.OrdinalIgnoreCase)
        )
        || columns
            .Others.Except(times.Columns, StringComparer.Ordinal)
            .Select(sample.Numbers)
            .Any(static column => column is { IsYesNo: false } && ColumnUse.WhyNot(column) is null);

    private static string Quoted(IEnumerable<string> names) =>
        RecordingRemarks.ListOf(names.Distinct(StringComparer.Ordinal).Select(static name => $"'{PlainText.Short(name)}'"));

    private void Read(ExportRecords records, ExportUse use)
    {
        var reader = new ExportReader(Sample, Columns, Times, Options);
        reader.Read(records, _sorted);
        _all = reader.Series;
        var survey = new TagSurvey(_all, Values().Select(static value => value.Row));
        var areDevices = use == ExportUse.Watching && Columns.HasEntities && Options is { Fields: [], Label: null };
        var tags = Sample.Columns[Columns.Entity < 0 ? Columns.Tag : Columns.Entity];
        var names = Quoted(_all.Where(static one => !one.IsColumn).Select(static one => one.Name));
        Note(areDevices ? $"column '{tags}' names the devices." : $"each name in column '{tags}' becomes a column: {names}.");
        Notes.AddRange(reader.Notes.Append(records.Warning).OfType<string>());
        Notes.AddRange(Times.Guess is null ? [] : [RecordingRemarks.GuessOf(Sample.Name, Times)]);
        CheckOtherColumns(survey.Clashes);
        Choose(survey, use);
        foreach (var one in areDevices ? Series : [])
        {
            // A state keeps its name, which decides on its alarm.
            one.Device = one.Name;
            one.Name = survey.IsState(one) ? one.Name : Sample.Columns[Columns.Value];
        }
    }

    private void CheckOtherColumns(long clashes)
    {
        string[] others = [.. Columns.Others.Except(Times.Columns, StringComparer.Ordinal)];
        if (
            clashes * 2 > _all.Sum(static one => one.IsColumn ? 0 : one.Times.Rows)
            && Array.Find(others, name => Sample.Texts(name)?.Distinct.Count > 1) is { } guess
        )
        {
            throw SourceFile.Fault(
                Sample.Path,
                $"{clashes} values have the tag and the time of another value. "
                    + $"If column '{guess}' names devices, rename it to 'device'; else remove it"
            );
        }

        if (others.Length > 0)
        {
            Note($"these columns are left out: {Quoted(others)}.");
        }

        if (
            Columns.Quality >= 0
            && Columns.Quality != Columns.Label
            && Sample.Texts(Sample.Columns[Columns.Quality]) is { Distinct.Count: > 1 } quality
        )
        {
            Note($"column '{quality.Name}' holds {Quoted(quality.Distinct)}; 'Bad' and the bad codes of OPC make a value missing.");
        }

        if (clashes > 0)
        {
            Note($"values with the tag and the time of another value get rows of their own: {clashes}.");
        }
    }

    // An export that has only junk keeps it.
    private void Choose(TagSurvey survey, ExportUse use)
    {
        var asked = Options
            .Fields.Concat(Options.States ?? [])
            .Append(Options.Label)
            .OfType<string>()
            .Select(ComposedText.Of)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var reasons = _all.ToLookup(
            one => asked.Contains(one.Name) && !one.HasTooManyTexts ? null : survey.WhyNot(one, use),
            StringComparer.Ordinal
        );
        var hasFields = reasons[null].Any(one => !one.Name.Equals(Options.Label, StringComparison.OrdinalIgnoreCase));
        Series = [.. (hasFields ? reasons[null] : _all).OrderBy(static one => one.Name, StringComparer.Ordinal)];
        foreach (var left in reasons.Where(group => hasFields && group.Key is not null))
        {
            Note($"left out {Quoted(left.Select(static one => one.Name))} ({left.Key}).");
        }
    }

    private void Note(string text) => Notes.Add($"{Sample.Name}: {text}");
}
