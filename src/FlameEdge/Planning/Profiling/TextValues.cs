using System.Text.RegularExpressions;
using FlameEdge.Data.Csv;

namespace FlameEdge.Planning.Profiling;

/// <summary>Decides whether one column holds categories, and not identifiers, names, times, remarks or the label in other words.</summary>
internal sealed partial class TextValues(string name)
{
    /// <summary>The most texts of a category. Each becomes an input of the model.</summary>
    public const int MaxTexts = 100;

    // With fewer rows for each text, the texts name single things.
    private const int RowsPerText = 5;

    // Among many texts, some fit the label by chance unless each has more rows.
    private const int RowsPerTextOfMany = 10;

    // Longer texts are sentences.
    private const int LongestText = 60;

    // A table may be sorted by a few kinds. More texts that never return are months, batches or orders.
    private const int MaxSortedTexts = 5;

    private readonly RowGroups _groups = new(new(name));
    private int _stretches;
    private bool _changesInTable;

    public string Name => name;

    private ColumnValues Values => _groups.Column;

    // New rows will have other texts: each text has one stretch of rows, or one file.
    private bool NeverReturns =>
        _stretches == Values.Texts.Count && (!_changesInTable || Values.Texts.Count > MaxSortedTexts || AreNumbered);

    private int FewestRows => Values.Texts.Count * (Values.Texts.Count > ColumnValues.MaxCodes ? RowsPerTextOfMany : RowsPerText);

    private bool AreNumbered => Values.Texts.All(static text => text.Any(char.IsAsciiDigit));

    /// <summary>Adds the column of one table. Returns false if it cannot be a category.</summary>
    /// <param name="table">Has the column both as numbers and as texts.</param>
    public bool TryAdd(CsvTable table, LabelledRows rows)
    {
        if (table.Numbers(name) is not { } numbers || table.Texts(name) is not { } texts)
        {
            return false;
        }

        Values.Add(numbers);
        Values.Add(texts);
        _groups.Add(table, rows);
        var stretches = StretchesOf(texts, table.Count);
        _stretches += stretches;
        _changesInTable |= stretches > 1;
        return ColumnUse.WhyNot(numbers) is ColumnUse.Text or ColumnUse.Empty && Values.Texts.Count <= MaxTexts;
    }

    /// <summary>The decision, after all tables.</summary>
    /// <param name="hasClasses">True if the label holds classes. A text that decides the class was written with it.</param>
    public bool IsCategory(bool hasClasses) =>
        Values.Texts.Count > 1
        && Values.Rows - Values.EmptyRows >= Math.Max(Values.EmptyRows, FewestRows)
        && Values.Texts.All(static text => text.Length <= LongestText)
        && !_groups.HasMachineName
        && !ColumnValues.IsIdentifierName(name)
        && !OtherName().IsMatch(name)
        && !NeverReturns
        && !(hasClasses ? _groups.DecidesLabel : _groups.AreMachines && AreNumbered);

    private static int StretchesOf(TextColumn texts, int rows)
    {
        var stretches = 0;
        var last = -1;
        for (var row = 0; row < rows; row++)
        {
            if (texts.Code(row) is var code && code != last && texts.Distinct[code].Length > 0)
            {
                stretches++;
                last = code;
            }
        }

        return stretches;
    }

    // The last word of a name tells of people, remarks or dates: "operator", "customer_name", "ServiceNotes".
    [GeneratedRegex(
        @"(^|[ _.-]|(?<=\p{Ll})(?=\p{Lu}))"
            + "(?i:name|operator|worker|employee|customer|patient|e?mail|comment|note|remark|description|message|date|timestamp)s?$",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex OtherName();
}
