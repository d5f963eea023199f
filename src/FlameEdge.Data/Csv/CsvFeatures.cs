using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>
/// The feature columns of a source. These are the columns that the job names, or else its categories and all numeric columns except
/// time stamps and row numbers.
/// </summary>
/// <param name="Features">In the job's order, else in that of the first file.</param>
/// <param name="LeftOut">The other columns, with the reason.</param>
/// <param name="Warnings">Warnings, one line each.</param>
internal sealed record CsvFeatures(
    IReadOnlyList<DescribedFeature> Features,
    IReadOnlyDictionary<string, string> LeftOut,
    IReadOnlyList<DataText> Warnings
)
{
    private static readonly string[] s_kinds = ["value", "cycle", "compass", "category"];

    /// <summary>Finds the features.</summary>
    /// <exception cref="DatasetException">A file lacks a named column, or there is nothing to learn from.</exception>
    public static CsvFeatures Of(SourceSpec source, string name, string? partColumn, IReadOnlyList<CsvTable> tables)
    {
        var found =
            source.Features.Count > 0
                ? new CsvFeatures(
                    [.. source.Features.Select(feature => Described(feature, tables))],
                    new Dictionary<string, string>(StringComparer.Ordinal),
                    []
                )
                : Find(source, name, partColumn, tables);
        found = found with
        {
            Features =
            [
                .. found.Features,
                .. Older(source)
                    .ExceptBy(
                        found.Features.Where(static feature => feature.Kind == "value").Select(static feature => feature.Input),
                        static feature => feature.Input
                    ),
                .. source is { HasHistory: true, Ahead: { } ahead }
                    ? source.Numbers.SelectMany(label => ChangeFeatures.Of(label.Column, ahead))
                    : [],
            ],
        };
        string[] numbers =
        [
            .. found
                .Features.Where(feature => !IsText(feature.Kind))
                .Select(feature => feature.Column)
                .Concat(
                    source.PredictsNumbers ? source.Numbers.Select(static label => label.Column)
                    : source.Bands.Count > 0 ? [source.Label!]
                    : []
                )
                .Distinct(StringComparer.Ordinal),
        ]; // A source with bands always has a label.
        return found with
        {
            Warnings =
            [
                .. found.Warnings,
                .. tables.SelectMany(table =>
                    numbers.SelectMany(column => CsvFaults.Warnings(table, CsvFaults.RequireNumbers(table, column)))
                ),
            ],
        };
    }

    /// <summary>
    /// Returns the features without the columns that turn out to be row numbers or time stamps once the rows are in order.
    /// </summary>
    public CsvFeatures Without(SourceSpec source, IReadOnlyList<CsvTable> ordered)
    {
        var leftOut = new Dictionary<string, string>(LeftOut, StringComparer.Ordinal);
        foreach (var feature in Features.Where(feature => source.Features.Count == 0 && !IsLabel(feature)))
        {
            if (WhyNot(feature.Column, ordered) is (ColumnUse.RowNumber or ColumnUse.TimeStamp) and var reason)
            {
                leftOut.Add(feature.Column, reason);
            }
        }

        DescribedFeature[] kept = [.. Features.Where(feature => IsLabel(feature) || !leftOut.ContainsKey(feature.Column))];
        return kept.Length == 0 ? this : this with { Features = kept, LeftOut = leftOut };

        bool IsLabel(DescribedFeature feature) => source.Numbers.Any(label => label.Column == feature.Column);
    }

    /// <summary>Appends the features of the calendar. They replace columns of the same names.</summary>
    public CsvFeatures With(DescribedFeature[] calendar) =>
        this with
        {
            Features = [.. Features.Where(feature => !Array.Exists(calendar, made => made.Input == feature.Input)), .. calendar],
        };

    /// <summary>True if the features are made of texts.</summary>
    /// <exception cref="DatasetException">There is no such kind of feature.</exception>
    public static bool IsText(FeatureSpec feature)
    {
        if (!s_kinds.Contains(feature.Kind))
        {
            throw new DatasetException(
                $"feature '{feature.Column}': there is no kind '{PlainText.Short(feature.Kind)}'{FaultText.Hint(feature.Kind, s_kinds)}"
            );
        }

        return feature.Kind == "cycle" && !(double.IsFinite(feature.Period) && feature.Period > 0 && double.IsFinite(feature.Offset))
            ? throw new DatasetException(
                $"feature '{feature.Column}': a cycle needs a period above 0 and a finite offset, not {feature.Period} and {feature.Offset}"
            )
            : IsText(feature.Kind);
    }

    // The label's lagged values, which are known when a row is measured.
    private static IEnumerable<DescribedFeature> Older(SourceSpec source) =>
        (source.PredictsNumbers ? source.Lags : []).SelectMany(lag =>
            source.Numbers.Select(label =>
                lag == TimeSpan.Zero
                    ? new DescribedFeature { Column = label.Column }
                    : new DescribedFeature
                    {
                        Column = label.Column,
                        Kind = "lag",
                        Offset = lag.TotalSeconds,
                    }
            )
        );

    private static bool IsText(string kind) => kind is "compass" or "category";

    private static DescribedFeature Described(FeatureSpec feature, IReadOnlyList<CsvTable> tables, bool mayBeEmpty = false)
    {
        foreach (var table in tables.Where(table => IsText(feature) && table.Texts(feature.Column) is null))
        {
            throw CsvFaults.NoColumn(table, feature.Column);
        }

        var isCycle = feature.Kind == "cycle";
        return new DescribedFeature
        {
            Column = feature.Column,
            Kind = feature.Kind,
            Period = isCycle ? feature.Period : null,
            Offset = isCycle ? feature.Offset : null,
            Values = feature.Kind == "category" ? ValuesOf(feature.Column, tables, mayBeEmpty) : null,
        };
    }

    private static string[] ValuesOf(string column, IReadOnlyList<CsvTable> tables, bool mayBeEmpty)
    {
        string[] values =
        [
            .. tables
                .SelectMany(table => table.Texts(column)!.Distinct)
                .Where(text => text.Length > 0)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ]; // Described has checked that every table has the column.
        return (values.Length > 0 || mayBeEmpty) && values.Length <= DescriptionText.MaxCategoryValues
            ? values
            : throw SourceFile.Fault(
                tables[0].Path,
                $"column '{column:shown}' holds {(values.Length == 0 ? "nothing" : $"{values.Length} different texts"):shown}; "
                    + $"a category has 1 to {DescriptionText.MaxCategoryValues} values"
            );
    }

    private static CsvFeatures Find(SourceSpec source, string name, string? partColumn, IReadOnlyList<CsvTable> tables)
    {
        var leftOut = new Dictionary<string, string>(StringComparer.Ordinal);
        List<string> features = [];
        string[] used =
        [
            .. source.Label is { } label ? [label] : Array.Empty<string>(),
            partColumn ?? string.Empty,
            .. source.Rows.Where.Keys,
            .. source.Labels.Select(static label => label.Column),
            .. source.Time,
            .. source.Categories,
        ];
        string[] others = [string.Empty, .. tables.SelectMany(table => used.Select(table.NameLike))];
        var names = tables.Any(table =>
            table
                .Columns.Where(column => column.Length > 0)
                .CountBy(column => column, StringComparer.OrdinalIgnoreCase)
                .Any(column => column.Value > 1)
        )
            ? StringComparer.Ordinal
            : StringComparer.OrdinalIgnoreCase;
        var ignored = tables.SelectMany(table => source.Ignore.Select(table.NameLike)).ToHashSet(names);
        foreach (var column in tables.SelectMany(table => table.Columns).Except(others, names))
        {
            if ((ignored.Contains(column) ? IgnoredColumns.Reason : WhyNot(column, tables)) is { } reason)
            {
                leftOut.Add(column, reason);
            }
            else
            {
                features.Add(column);
            }
        }

        // A file may have only a time column and one steadily rising value.
        if (features.Count + source.Categories.Count == 0)
        {
            features = [.. leftOut.Where(column => column.Value == ColumnUse.RowNumber).Select(column => column.Key)];
            features.ForEach(column => leftOut.Remove(column));
        }

        var forecast =
            source.Ahead is null && source.Label is { } value && tables[0].Numbers(value) is { IsNumeric: true }
                ? ". For a forecast of the label, add --ahead 24h, or 'ahead: 24h' in a job file"
                : string.Empty;
        DescribedFeature[] all =
        [
            .. features.Select(column => new DescribedFeature { Column = column }),
            .. source.Categories.Select(column => Described(new() { Column = column, Kind = "category" }, tables, mayBeEmpty: true)),
        ];
        return all.Length > 0 || (source.PredictsNumbers && source.Lags.Count + source.Calendar.Count > 0)
            ? new(all, leftOut, [.. PartlyText(leftOut, tables)])
            : throw SourceFile.Fault(name, $"no column contains only numbers; name the features{LeftOutText(leftOut)}{forecast:shown}");
    }

    private static string LeftOutText(Dictionary<string, string> leftOut)
    {
        var reasons = leftOut.Take(8).Select(column => $"{PlainText.Short(column.Key)}: {column.Value}");
        return leftOut.Count == 0 ? string.Empty : $" (left out: {string.Join(", ", reasons)})";
    }

    private static string? WhyNot(string name, IReadOnlyList<CsvTable> tables)
    {
        NumberColumn?[] columns = [.. tables.Select(table => table.Numbers(name))];
        if (Array.Exists(columns, column => column is null))
        {
            return ColumnUse.NotInAll;
        }

        string?[] reasons = [.. columns.Select(column => ColumnUse.WhyNot(column!))]; // The check above has excluded null columns.
        return Array.Find(reasons, reason => reason is not null and not ColumnUse.Empty)
            ?? (Array.TrueForAll(reasons, reason => reason == ColumnUse.Empty) ? ColumnUse.Empty : null);
    }

    private static IEnumerable<DataText> PartlyText(Dictionary<string, string> leftOut, IReadOnlyList<CsvTable> tables) =>
        from column in leftOut
        where column.Value == ColumnUse.PartlyText
        from table in tables
        let numbers = table.Numbers(column.Key)
        where numbers is { IsNumeric: false, Odd.Count: > 0 }
        select (DataText)(
            $"{table.Name:shown}:{numbers.Odd.Line}: column '{column.Key:shown}' is not learned from: "
            + $"{numbers.Odd.Count} of {table.Count} cells are not numbers, the first is \"{numbers.Odd.First}\"."
        );
}
