using System.Globalization;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Reads the times of a file's rows. A sample from the whole file determines the format, so all parts are read alike.</summary>
internal sealed class RecordedTimes
{
    // A spreadsheet counts days from the end of 1899.
    private const double SpreadsheetSeconds = 25_569.0 * TimeSpan.SecondsPerDay;

    // 1900 to 2200. Programs write dates outside these years in place of a missing one.
    private const double FirstSecond = -2_208_988_800,
        LastSecond = 7_258_118_400;

    // A clock without a date counts from 1970. If most times are after 1980, times in 1970 count as missing.
    private const double UnsetSeconds = 365.0 * TimeSpan.SecondsPerDay,
        SetSeconds = 10 * UnsetSeconds;

    private readonly TimeStamps _stamps;
    private readonly TimeFormat? _format;
    private readonly double[]? _numbers;
    private readonly bool _isText;
    private readonly double _offset;
    private readonly double _earliest;

    /// <param name="sample">Rows from all over the file, with all columns as numbers and as texts.</param>
    /// <param name="named">The columns of the time; empty to find them.</param>
    /// <param name="format">The format of the times; null to find it.</param>
    /// <param name="used">The columns that have another meaning.</param>
    /// <exception cref="DatasetException">There is no such column, or it holds no times.</exception>
    public RecordedTimes(CsvTable sample, IReadOnlyList<string> named, TimeFormat? format = null, IEnumerable<string>? used = null)
    {
        _format = format;
        var found = format is null && named.Count == 0 ? TimeColumns.Find(sample, used ?? []) ?? throw Lack(sample) : null;
        Columns = format?.Find(sample, named) ?? found?.Names ?? [.. named.Select(sample.NameLike)];
        Note = found?.Note?.Whole;
        _stamps = format is null ? TimeStamps.Of(sample, Columns) : new(format.SecondsOf(sample, Columns), DependsOnRules: false);
        _isText = format is not null || TimeStamps.AreTexts(sample, Columns);
        _numbers = !_isText && Columns is [var only] ? sample.Numbers(only)?.Values.ToArray() : null;
        var first = TextOf(sample, Math.Max(0, Array.FindIndex(_stamps.Seconds, double.IsFinite)));
        if (format is null && _isText && JoinedTime.IsClock(first))
        {
            throw SourceFile.Fault(
                sample.Path,
                $"column '{Columns[0]:shown}' holds times without a date, such as {first}; "
                    + $"name the date's column too: --time DATE --time '{Columns[0]:shown}'"
            );
        }

        var areStamps = _numbers is null || TimeNumbers.OfStamps(_numbers) is not null;
        var areDays = !areStamps && TimeNumbers.Of(_numbers!) != _numbers; // If the numbers were null, areStamps would be true.
        _offset = areDays ? SpreadsheetSeconds : 0;
        var setRows = _stamps.Seconds.Count(seconds => seconds - _offset > SetSeconds);
        _earliest = setRows * 2 > sample.Count ? UnsetSeconds : FirstSecond;
        AreSeconds = !areStamps && !areDays;
        IsLocal = _isText ? !LocalTimes.HasZone(first) : _numbers is null || areDays || (areStamps && IsDigitsOfDate(first));
    }

    /// <summary>The columns that make the time.</summary>
    public IReadOnlyList<string> Columns { get; }

    /// <inheritdoc cref="TimeColumns.Note"/>
    public string? Note { get; }

    /// <summary>True if the times name no zone.</summary>
    public bool IsLocal { get; }

    /// <summary>True if the times are numbers that are not dates. They count as seconds since 1970.</summary>
    public bool AreSeconds { get; }

    /// <summary>How an ambiguous date was interpreted; null if the rows allow only one interpretation.</summary>
    public string? Guess => _stamps.Guess;

    /// <summary>The times of some rows; null for a row without one.</summary>
    public DateTimeOffset?[] Of(CsvTable part) =>
        Array.ConvertAll(SecondsOf(part), seconds => seconds - _offset < _earliest ? null : TimeOf(seconds - _offset));

    // A double holds a time of these years to a quarter of a microsecond.
    private static DateTimeOffset? TimeOf(double seconds) =>
        seconds is >= FirstSecond and <= LastSecond
            ? DateTimeOffset.UnixEpoch.AddTicks((long)Math.Round(seconds * TimeSpan.MicrosecondsPerSecond) * TimeSpan.TicksPerMicrosecond)
            : null;

    private static DatasetException Lack(CsvTable sample) =>
        SourceFile.Fault(
            sample.Path,
            "no column holds times; write times like 2025-01-31 14:05, add --time-format, or name the column with --time"
        );

    private bool IsDigitsOfDate(string first) =>
        _stamps.Seconds.Where(double.IsFinite).Select(TimeOf).FirstOrDefault() is { } time
        && first.StartsWith(time.ToString("yyyyMMdd", CultureInfo.InvariantCulture), StringComparison.Ordinal);

    private string TextOf(CsvTable table, int row) =>
        TimeStamps.TextOf([.. Columns.Select(table.Texts).OfType<TextColumn>()], row, _stamps.Clock);

    private double[] SecondsOf(CsvTable part)
    {
        if (_isText)
        {
            return _format?.SecondsOf(part, Columns) ?? _stamps.OfMore(part, Columns);
        }

        if (_numbers is not null)
        {
            return TimeNumbers.Of([.. _numbers, .. part.Numbers(Columns[0])?.Values.ToArray() ?? []])[_numbers.Length..];
        }

        return part.Count == 0 ? [] : TimeStamps.Of(part, Columns).Seconds;
    }
}
