using System.Globalization;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>Tells the first row of a file without a header from a header, whose names may be numbers too.</summary>
internal static class FirstRow
{
    // So many numbers are often in order by chance.
    private const int FewNumbers = 3;

    // Of rows with so many values of one range, one in 20,000 is in order.
    private const int ManyNumbers = 8;

    private static readonly MissingMarks s_missing = new([]);

    /// <summary>True if the line has numbers, and has them in the same columns as the rows below it.</summary>
    public static bool HasNumbersOfRows(CsvLayout layout) =>
        layout.Width > 1
        && layout.Top.Length == layout.Width
        && Array.Exists(layout.Top, CsvLayout.IsNumber)
        && Columns(layout).All(static one => CsvLayout.IsNumber(one.Top) == (one.Below.Count(CsvLayout.IsNumber) * 2 > one.Below.Length));

    /// <summary>True if the line in the header's place looks like the rows below it.</summary>
    public static bool IsData(CsvLayout layout)
    {
        if (!HasNumbersOfRows(layout) || CountsColumns(layout.Top))
        {
            return false;
        }

        // Names such as wavelengths or years lie far from the values below them, or have another unit.
        var columns = Columns(layout).ToLookup(static one => CsvLayout.IsNumber(one.Top));
        var unlike = columns[false].Where(static one => !IsLike(one.Top, one.Below)).ToList();
        return columns[true].Any()
            && columns[true].Count(static one => IsNear(one.Top, one.Below)) * 2 >= columns[true].Count()
            && (unlike is [] || (unlike is [var text] && !TimeStamps.IsTime(text.Below[0]) && AreMeasured([.. columns[true]])));
    }

    /// <summary>True if the numbers of a line that counts as the header could also be the values of a row.</summary>
    public static bool MayHoldValues(CsvLayout layout) =>
        !CountsColumns(layout.Top)
        && !AreSeries([.. layout.Top.Where(CsvLayout.IsNumber).Select(static cell => NumberOf(cell).Value)])
        && Columns(layout).Any(static one => CsvLayout.IsNumber(one.Top) && IsNear(one.Top, one.Below));

    // Such names are years or wavelengths.
    private static bool AreSeries(double[] values)
    {
        double[] steps = [.. values.Zip(values.Skip(1), static (value, next) => Math.Round(next - value, 9))];
        return (Array.TrueForAll(steps, static step => step > 0) || Array.TrueForAll(steps, static step => step < 0))
            && (values.Length >= ManyNumbers || (values.Length >= FewNumbers && steps.Distinct().Count() == 1));
    }

    // Such numbers show a row even if one text occurs in no other, as a rare class does. Names such as frequencies are in order.
    private static bool AreMeasured((string Top, string[] Below)[] columns)
    {
        var values = Array.ConvertAll(columns, static one => NumberOf(one.Top).Value);
        var areInOrder =
            values.Length > FewNumbers && (values.SequenceEqual(values.Order()) || values.SequenceEqual(values.OrderDescending()));
        return !areInOrder
            && !Array.TrueForAll(values, double.IsInteger)
            && Array.TrueForAll(columns, static one => IsNear(one.Top, one.Below) && HasDecimalsOf(one.Top, one.Below));
    }

    // A logger writes all rows alike, but names such as 2.5 and 10 have only the decimals that they need.
    private static bool HasDecimalsOf(string top, string[] below) => Array.Exists(below, cell => Decimals(cell) == Decimals(top));

    private static int Decimals(string cell) =>
        cell.AsSpan().LastIndexOfAny('.', ',') is >= 0 and var mark ? cell.Skip(mark + 1).TakeWhile(char.IsAsciiDigit).Count() : 0;

    private static IEnumerable<(string Top, string[] Below)> Columns(CsvLayout layout) =>
        layout.Top.Select((top, at) => (Top: top, Below: Below(layout, at))).Where(static one => IsFilled(one.Top) && one.Below.Length > 0);

    private static string[] Below(CsvLayout layout, int column) =>
        [.. layout.Records.Skip(layout.Header + 1).Select(record => record.Cells.ElementAtOrDefault(column) ?? "").Where(IsFilled)];

    private static bool IsFilled(string cell) => cell.Length > 0 && !s_missing.IsNumberMissing(cell);

    // pandas names columns 0, 1, 2, and other programs start at 1.
    private static bool CountsColumns(string[] cells) =>
        cells.Where(static cell => cell.Length > 0).ToArray() is ["0" or "1", _, ..] names
        && names.SequenceEqual(
            Enumerable.Range(names[0][0] - '0', names.Length).Select(static number => number.ToString(CultureInfo.InvariantCulture)),
            StringComparer.Ordinal
        );

    private static bool IsNear(string top, string[] below)
    {
        var (value, unit) = NumberOf(top);
        double[] values =
        [
            .. below.Where(CsvLayout.IsNumber).Select(NumberOf).Where(one => one.Unit == unit).Select(static one => one.Value).Order(),
        ];
        return values.Length > 0 && Math.Max(values[0] - value, value - values[^1]) <= values[^1] - values[0];
    }

    private static (double Value, string Unit) NumberOf(string cell) =>
        NumberText.TryRead(cell, cell.LastIndexOf(',') > cell.LastIndexOf('.') ? ',' : '.', out var value, out var unit)
            ? (value, unit.ToString())
            : (0, string.Empty);

    // Serial numbers differ only in their digits.
    private static bool IsLike(string top, string[] below) =>
        TimeStamps.IsTime(top) || Array.Exists(below, cell => Pattern(cell).SequenceEqual(Pattern(top)));

    private static IEnumerable<char> Pattern(string cell) => cell.Select(static next => char.IsAsciiDigit(next) ? '0' : next);
}
