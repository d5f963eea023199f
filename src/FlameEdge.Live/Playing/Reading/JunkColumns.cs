using FlameEdge.Data.Csv;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Finds the columns that are no measurements, by the rules of a search at a broker.</summary>
internal static class JunkColumns
{
    /// <summary>The columns by the reason for leaving them out, which is null for a field. A file that has only junk keeps it.</summary>
    /// <param name="devices">The column of the devices; null for none.</param>
    public static ILookup<string?, NumberColumn> Sort(List<NumberColumn> columns, TextColumn? devices)
    {
        var fields = new SenderFields([.. columns.Select(static column => column.Name)]);
        var sorted = columns.ToLookup(column =>
            WhyUnreadable(column) ?? (column.Numbers == 0 ? null : WhyJunk(TraceOf(column, devices), fields))
        );
        return sorted[null].Any(static column => column.Numbers > 0) ? sorted : columns.ToLookup(WhyUnreadable);
    }

    private static string? WhyUnreadable(NumberColumn column) => ColumnUse.WhyNot(column) is { } why && why != ColumnUse.Empty ? why : null;

    /// <summary>The reason for leaving out a field of numbers; null to keep it.</summary>
    /// <remarks>In a long recording, a single step up is a change of level, not a count.</remarks>
    public static string? WhyJunk(FieldTrace trace, SenderFields fields) =>
        fields.WhyNot(trace) is { } why && why != FieldKinds.State ? why
        : trace.Rises > 1 && FieldKinds.IsCounter(trace.Name, [trace]) ? FieldKinds.Counters
        : null;

    private static FieldTrace TraceOf(NumberColumn column, TextColumn? devices)
    {
        var trace = new FieldTrace(column.Name);
        for (var row = 0; row < column.Values.Count; row++)
        {
            trace.Add(devices?.Distinct[devices.Code(row)] ?? string.Empty, new(column.Name, string.Empty, column.Values[row]));
        }

        return trace;
    }
}
