using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Models.Description;

/// <summary>
/// Finds names under <c>ignore</c> that no file of a job has. With such a typo, the model would learn from the column that should be
/// ignored.
/// </summary>
internal static class IgnoredColumns
{
    /// <summary>The reason under <see cref="DataReport.LeftOut"/>.</summary>
    public const string Reason = "ignored";

    /// <summary>True if some report leaves out a column on purpose.</summary>
    public static bool Has(IEnumerable<SourceReport> reports, string column) =>
        reports.Any(report =>
            report.Report.LeftOut.Any(other => other.Value == Reason && other.Key.Equals(column, StringComparison.OrdinalIgnoreCase))
        );

    /// <summary>Checks that each ignored name occurs in some file.</summary>
    /// <param name="areAll">False if some dataset has not reported. Its file may have the column.</param>
    /// <returns>A warning if a name is not found and some reports are missing; null if each name is found.</returns>
    /// <exception cref="DatasetException">All datasets have reported, and none has the column.</exception>
    public static string? Check(IReadOnlyList<DataReport> reports, bool areAll)
    {
        string[] absent = [.. reports.SelectMany(static report => report.AbsentIgnored ?? [])];
        if (absent.Length == 0)
        {
            return null;
        }

        string[] known = [.. reports.SelectMany(ColumnsOf).Distinct(StringComparer.Ordinal)];
        var similar = known.Select(ComposedText.Of).ToHashSet(StringComparer.OrdinalIgnoreCase);
        if (Array.Find(absent, name => !similar.Contains(ComposedText.Of(name))) is not { } unknown)
        {
            return null;
        }

        var name = PlainText.Short(unknown);
        var hint = FaultText.Hint(unknown, known);
        return areAll
            ? throw new DatasetException($"ignore: no file has a column '{name}'{hint}")
            : $"ignore: no file that was read has a column '{name}'{hint}";
    }

    private static IEnumerable<string> ColumnsOf(DataReport report) =>
        [
            .. report.Window?.Columns ?? report.Columns.Select(static column => column.Column),
            .. report.LeftOut.Keys,
            .. report.Label is { } label ? [label] : Array.Empty<string>(),
        ];
}
