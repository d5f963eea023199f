using FlameEdge.Data.Csv.Times;
using FlameEdge.Topology;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Which files make a recording, and what their columns mean.</summary>
/// <param name="Paths">CSV files, also packed as <c>.gz</c>.</param>
internal sealed record RecordingOptions(IReadOnlyList<string> Paths)
{
    /// <summary>The column that names each row's device; null to find it.</summary>
    public string? Device { get; init; }

    /// <summary>True if each file is one device, whatever its columns hold.</summary>
    public bool HasOneDevice { get; init; }

    /// <summary>The column that marks known faults; null for none.</summary>
    public string? Label { get; init; }

    /// <summary>The columns of a row's time; empty to find them.</summary>
    public IReadOnlyList<string> Time { get; init; } = [];

    /// <summary>The format of the times; null to find it.</summary>
    public TimeFormat? TimeFormat { get; init; }

    /// <summary>The long export from which the file was made; null for a file of the user.</summary>
    public string? Export { get; init; }

    /// <summary>The zone of times that name none; null for UTC.</summary>
    public TimeZoneInfo? Zone { get; init; }

    /// <summary>The columns that are read; empty for all that hold numbers.</summary>
    public IReadOnlyList<string> Fields { get; init; } = [];

    /// <summary>The columns that are states; null to find them, unless <see cref="Fields"/> names columns.</summary>
    public IReadOnlyList<string>? States { get; init; }

    /// <summary>The CSV settings that cannot be detected from the files.</summary>
    public CsvSpec Csv { get; init; } = new();

    /// <summary>Receives the share of the rows that are read, from 0 to 1.</summary>
    public Action<double> Progress { get; init; } = static _ => { };
}
