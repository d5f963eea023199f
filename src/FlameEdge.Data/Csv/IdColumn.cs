using System.Text.RegularExpressions;

namespace FlameEdge.Data.Csv;

/// <summary>
/// Recognizes a column that gives each row its own number. In a file that is sorted by class, a model would learn only that column.
/// </summary>
internal static partial class IdColumn
{
    // In a shorter file, the numbers of a few tools or machines may differ in every row by chance.
    private const int FewestRows = 100;

    // This bounds the memory.
    private const int ComparedRows = 10_000;

    /// <summary>True for whole numbers that never repeat, under a name such as <c>order_id</c> or <c>Serial number</c>.</summary>
    public static bool Is(NumberColumn column)
    {
        if (column.Numbers < FewestRows || !Name().IsMatch(column.Name))
        {
            return false;
        }

        var seen = new HashSet<double>();
        return Enumerable
            .Range(0, column.Values.Count)
            .Select(row => column.Values[row])
            .Where(static value => !double.IsNaN(value))
            .Take(ComparedRows)
            .All(value => double.IsInteger(value) && seen.Add(value));
    }

    [GeneratedRegex(
        @"(?i:(^|[ _.-])(id|uid|udi|serial([ _.-]?(number|no|nr))?)\.?$)|\p{Ll}I[dD]$",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Name();
}
