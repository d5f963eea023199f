using System.Globalization;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>The values of one tag of one device. A row holds a number, or as its label the place of a text plus one.</summary>
/// <param name="keys">Its cells in the columns that may name devices.</param>
internal sealed class ExportSeries(string tag, string measurement, string[] keys)
{
    // A tag with more texts holds remarks or times.
    private const int MaxTexts = 1000;

    // A tag that has this share of the values that its usual step promises is polled. Others are stored when they change.
    private const double PolledShare = 0.95;

    private readonly NameList _texts = new(MaxTexts);
    private string? _unit;
    private long _numbers;

    public string Tag { get; } = tag;

    public string Measurement => measurement;

    public IReadOnlyList<string> Keys => keys;

    /// <summary>Its column in the table.</summary>
    public string Name { get; set; } = tag;

    /// <summary>Its device; empty if the export has only one.</summary>
    public string Device { get; set; } = string.Empty;

    /// <summary>True if it comes from the label's column, which has a cell beside every value.</summary>
    public bool IsColumn { get; init; }

    /// <summary>Converts its local times; null to take them as they are.</summary>
    public LocalTimes? Clock { get; init; }

    /// <summary>The statistics of its times.</summary>
    public RecordedDevice Times { get; } = new(tag, 0);

    /// <summary>Cells that are neither numbers nor marks of a missing value.</summary>
    public OddCells Words { get; } = new();

    public bool IsNumeric => _numbers > Words.Count;

    public bool HasTooManyTexts => !IsNumeric && _texts.Names.Count == MaxTexts;

    /// <summary>The age at which its last value stops counting.</summary>
    public TimeSpan Hold =>
        !IsNumeric || Times.Rows < 3 || Times.Pace == TimeSpan.Zero ? TimeSpan.MaxValue
        : (Times.Last - Times.First - Times.LongestGap.Length) / Times.Pace * PolledShare <= Times.Rows - 2 ? Times.Pace
        : Times.LongestGap.Length;

    /// <summary>Reads a cell as a number or a text.</summary>
    /// <exception cref="Diagnostics.DatasetException">The unit differs from that of earlier cells.</exception>
    public (double Number, int Text) Read(string cell, char mark, MissingMarks missing, string path, int line)
    {
        if (missing.IsTextMissing(cell) || cell is "unavailable" or "unknown")
        {
            return (double.NaN, 0);
        }

        if (!IsColumn && NumberText.TryRead(cell, mark, out var number, out var unit))
        {
            _numbers++;
            return unit.IsEmpty || unit.SequenceEqual(_unit ??= unit.ToString())
                ? (missing.Contains(number) ? double.NaN : number, 0)
                : throw SourceFile.Fault(
                    $"{path}:{line}",
                    $"'{PlainText.Short(Tag)}' holds \"{cell}\", but earlier values are in {_unit}; "
                        + $"export plain numbers (in Grafana, turn off 'Formatted data')"
                );
        }

        if (!missing.IsNumberMissing(cell))
        {
            Words.Add(cell, line);
        }

        return (double.NaN, (_texts.PlaceOf(cell) ?? -1) + 1);
    }

    /// <summary>A value's cell in the table; empty if it is missing.</summary>
    public string CellOf(RecordedRow row, char mark) =>
        !double.IsNaN(row.Values[0]) ? row.Values[0].ToString(CultureInfo.InvariantCulture).Replace('.', mark)
        : row.Label == 0 || IsNumeric ? string.Empty
        : _texts.Names[row.Label - 1];
}
