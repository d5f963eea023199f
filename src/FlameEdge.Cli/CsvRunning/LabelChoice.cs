using System.Globalization;
using FlameEdge.Planning;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>The decision to learn a label as classes or as a number. Texts, and a few distinct whole numbers, are classes.</summary>
/// <param name="IsNumber">True for a number.</param>
/// <param name="NamedClasses">The classes, if the job must name them; else empty.</param>
/// <param name="UnlabelledRows">Rows without a class, which the job must leave out.</param>
/// <param name="Lines">The lines that explain the decision to the user.</param>
internal sealed record LabelChoice(bool IsNumber, IReadOnlyList<string> NamedClasses, long UnlabelledRows, IReadOnlyList<string> Lines)
{
    // A column with more distinct texts holds remarks, identifiers or times. Each class also makes every update larger.
    private const int MaxClasses = 100;

    /// <summary>Decides between classes and a number.</summary>
    /// <param name="label">The label's values in all files.</param>
    /// <param name="predict"><c>class</c> or <c>number</c> if the user has decided; else null.</param>
    /// <exception cref="DatasetException">Nothing can be learned from such values.</exception>
    public static LabelChoice Of(ColumnValues label, string? predict) =>
        (predict is null ? label.IsMeasured : predict == "number") ? Number(label, predict is null) : Classes(label, predict is null);

    /// <summary>True if the column would be accepted as a label of classes.</summary>
    public static bool HoldsClasses(ColumnValues column) => !column.IsMeasured && column.Texts.Count > 1 && !HasTooManyTexts(column);

    /// <summary>The column's numbers in a few words.</summary>
    public static string Range(ColumnValues column) =>
        string.Create(CultureInfo.InvariantCulture, $"from {column.Least:G7} to {column.Most:G7}");

    /// <summary>The column's classes in a few words.</summary>
    public static string ClassList(ColumnValues column)
    {
        var classes = ClassesOf(column);
        return $"{classes.Length} classes: {ShortList.Of(classes.Select(text => PlainText.Short(text)), most: 8)}";
    }

    private static LabelChoice Number(ColumnValues label, bool isFound)
    {
        if (!label.IsNumeric)
        {
            throw Refusal(label, "has too few numbers. Leave out --predict number, or name another column");
        }

        if (label.Least == label.Most)
        {
            throw Refusal(label, "has the same value in all rows, so there is nothing to learn. Add files, or name another column");
        }

        var other = isFound ? " (for classes, add --predict class)" : string.Empty;
        return new(true, [], 0, [$"'{label.Name}' has values {Range(label)}: the model learns a number{other}"]);
    }

    private static LabelChoice Classes(ColumnValues label, bool isFound)
    {
        var classes = ClassesOf(label);
        if (classes.Length < 2)
        {
            var held = classes is [var only] ? $"holds only '{PlainText.Short(only)}'" : "is empty";
            throw Refusal(label, $"{held} in all files, so there is nothing to learn. Add other files, or name another column");
        }

        if (classes.Length > ColumnValues.MaxTexts)
        {
            throw Refusal(label, $"has more than {ColumnValues.MaxTexts} different values, too many for classes. Name another column");
        }

        if (isFound && HasTooManyTexts(label))
        {
            throw Refusal(
                label,
                $"has {classes.Length} different texts in {label.Rows} rows. "
                    + "Name another column, or add --predict class if these are classes"
            );
        }

        var other = isFound && label.IsNumeric && classes.Length > 2 ? " (for a number, add --predict number)" : string.Empty;
        List<string> lines = [$"'{label.Name}' has {ClassList(label)}{other}"];
        if (label.EmptyRows > 0)
        {
            lines.Add($"'{label.Name}' is empty in {label.EmptyRows} of {label.Rows} rows, which are left out");
        }

        return new(false, NeedsNames(label, classes) ? classes : [], label.EmptyRows, lines);
    }

    // A job uses numeric labels as class indices, so 10, 20 and 30 would make 31 classes, and -1 would be invalid. Class names avoid this,
    // but must match the cells exactly. They cannot be used if one file has 1 and another 1.0.
    private static bool NeedsNames(ColumnValues label, string[] classes) =>
        classes.Length == label.Texts.Count
        && classes.Any(text => NumberOf(text) is not null)
        && !classes.Index().All(one => NumberOf(one.Item) == one.Index);

    private static string[] ClassesOf(ColumnValues column) =>
        column.Texts.All(text => NumberOf(text) is not null)
            ? [.. column.Texts.DistinctBy(NumberOf).OrderBy(NumberOf)]
            : [.. column.Spellings];

    private static bool HasTooManyTexts(ColumnValues column) =>
        column.Texts.Count > Math.Clamp(column.Rows / 2, ColumnValues.MaxCodes, MaxClasses);

    private static double? NumberOf(string text) =>
        double.TryParse(text.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static DatasetException Refusal(ColumnValues label, string fault) => new($"--label: the column '{label.Name}' {fault}");
}
