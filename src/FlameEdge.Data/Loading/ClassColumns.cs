using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data.Loading;

/// <summary>Checks the labels of a job with <c>predict: classes</c>.</summary>
internal static class ClassColumns
{
    /// <summary>Refuses a label other than 0 and 1. A window's label is the share of its rows that have the class.</summary>
    /// <exception cref="DatasetException">A label is another number.</exception>
    public static void Require(RowTable table, SourceSpec source)
    {
        var values = (table.Measured?.Values ?? default).Span;
        for (var at = 0; at < values.Length; at++)
        {
            if (source.Window is null ? values[at] is not (0 or 1) : values[at] is < 0 or > 1)
            {
                throw SourceFile.Fault(
                    table.Place(at / table.ClassCount),
                    $"the label '{table.ClassNames[at % table.ClassCount]:shown}' is {values[at]}, but 'predict: classes' needs 0 or 1; "
                        + $"correct it, or write 'predict: number'"
                );
            }
        }
    }
}
