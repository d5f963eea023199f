using System.Globalization;
using System.Text.Json;
using FlameEdge.Data.Code;
using FlameEdge.Data.Csv;
using FlameEdge.Models.Description;

namespace FlameEdge.Predicting;

/// <summary>
/// Reads a row's values for the columns of numbers, by the rules for a CSV file with this one row. It refuses what a file would count as
/// missing with a warning, because a prediction has no warnings. Thread-safe.
/// </summary>
internal sealed class NumberInputs(DataDescription description, IReadOnlyList<string> columns, MissingMarks missing)
{
    private const string Remedy = "Give a number, or null where it is not known";

    private const char WideComma = '\uFF0C';

    // Enough for a decimal or an Int128.
    private const int MaxDigits = 48;

    // The rounding of a mean and its scale stays far below this.
    private const double MeanTolerance = 1e-6;

    private readonly bool[] _takesWords = [.. columns.Select(column => MayBeYesNo(description, column))];

    private readonly string?[] _units = UnitsOf(description, columns);

    /// <summary>Converts the <see cref="RowValues.Unwrapped"/> values, one for each column. A missing value becomes NaN.</summary>
    /// <exception cref="ArgumentException">A value is no number, has another unit, is too large, or can be read in two ways.</exception>
    public void Read(ReadOnlySpan<object?> values, Span<float> numbers)
    {
        var marks = HasComma(values) ? MarksOf(values.ToArray()) : null;
        for (var at = 0; at < values.Length; at++)
        {
            var number = NumberOf(at, values[at], marks is null ? '.' : marks[at]);
            numbers[at] = missing.HasValues && missing.Contains(number) ? float.NaN : (float)number;
            if (float.IsInfinity(numbers[at]))
            {
                throw RowValues.Refusal(columns[at], values[at], $"which is too large for the model. {Remedy}");
            }
        }
    }

    // An older value has the unit of its column.
    private static string?[] UnitsOf(DataDescription description, IReadOnlyList<string> inputs)
    {
        var features = description.Features.ToLookup(static feature => feature.Input, StringComparer.Ordinal);
        return [.. inputs.Select(input => ColumnUnits.Of(description, features[input].First().Column))];
    }

    // Among measured values, a file counts "off" as a sensor without a value. Their mean usually shows that they are not 1 and 0.
    private static bool MayBeYesNo(DataDescription description, string column) =>
        !description.Features.Any(feature =>
            feature is { Kind: "value" or "lag", Mean: [var mean] }
            && feature.Input == column
            && mean / description.Scale is < -MeanTolerance or > 1 + MeanTolerance
        );

    private static bool HasComma(ReadOnlySpan<object?> values)
    {
        foreach (var value in values)
        {
            if (value is string text && text.AsSpan().ContainsAny(',', WideComma))
            {
                return true;
            }
        }

        return false;
    }

    // A float means its shortest digits, as its cell does. Otherwise -9999.9f would not be the mark -9999.9 of a missing value.
    private static double ByDigits(ISpanFormattable number)
    {
        Span<char> digits = stackalloc char[MaxDigits];
        return number.TryFormat(digits, out var length, default, CultureInfo.InvariantCulture)
            ? double.Parse(digits[..length], NumberStyles.Float, CultureInfo.InvariantCulture)
            : double.PositiveInfinity;
    }

    private double NumberOf(int at, object? value, char? mark) =>
        value switch
        {
            double number => number,
            null => double.NaN,
            int number => number,
            long number => number,
            float number when !missing.HasValues => number,
            JsonElement { ValueKind: JsonValueKind.Number } json => json.TryGetDouble(out var number) ? number : double.PositiveInfinity,
            ISpanFormattable number when RowValues.IsNumber(number) => ByDigits(number),
            Enum member when !MeansItsName(at, member) => ((IConvertible)member).ToDouble(CultureInfo.InvariantCulture),
            _ when RowValues.CellOf(value) is { } cell => NumberOf(at, cell, mark),
            _ => throw NoNumber(at, value),
        };

    // In a yes/no column, an enum with members such as On and Off is read by name. Any other enum is read as its number.
    private bool MeansItsName(int at, Enum member) =>
        _takesWords[at]
        && Array.Exists(Enum.GetNames(member.GetType()), static name => YesNoCells.MeaningOfOnly(name) is not null)
        && member.ToString() is var word
        && (YesNoCells.MeaningOfOnly(word) is not null || missing.IsNumberMissing(word));

    private double NumberOf(int at, string text, char? mark)
    {
        if (mark is { } known && NumberText.TryReadPlain(text, known, out var digits, out var decimals))
        {
            return digits / Math.Pow(10, decimals);
        }

        var cell = NumberText.WithoutWide(text);
        if (missing.IsNumberMissing(cell))
        {
            return double.NaN;
        }

        if (mark is null && cell.ContainsAny(',', '.') && CsvLayout.IsNumber(text))
        {
            throw RowValues.Refusal(columns[at], text, "which can be read in two ways. Give it as a number, not as a text");
        }

        if (NumberText.TryRead(cell, mark ?? '.', out var number, out var unit))
        {
            return ColumnUnits.Differ(_units[at], unit)
                ? throw RowValues.Refusal(columns[at], text, $"but the model learned it in {_units[at]}. Convert the value")
                : number;
        }

        return _takesWords[at] && YesNoCells.MeaningOfOnly(cell) is { } isYes ? (isYes ? 1 : 0) : throw NoNumber(at, text);
    }

    // The decimal mark of each value; null if it is unclear. In a file, the cell 58.2 shows that "1,234" beside it has no decimals. A
    // double shows nothing about the texts of a program, so the mark must be the same with and without such values.
    private char?[] MarksOf(object?[] values)
    {
        var ofTexts = MarksOfCells(values.Select(static value => value as string));
        return [.. ofTexts.Zip(MarksOfCells(values), static (one, other) => one == other ? one : null)];
    }

    private char?[] MarksOfCells(IEnumerable<object?> values)
    {
        string[] cells = [.. values.Select(static value => NumberText.WithoutWide(RowValues.CellOf(value)).ToString())];
        var marks = FormFinder.Marks([cells], cells.Length);
        if (description.Csv?.DecimalMark is { } stated && marks.Contains(null))
        {
            Array.Fill(marks, stated);
        }

        return marks;
    }

    private ArgumentException NoNumber(int at, object? value) =>
        RowValues.Refusal(columns[at], value, $"but the model learned from numbers. {Remedy}");
}
