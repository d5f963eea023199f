using System.Globalization;
using System.Text.RegularExpressions;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;

namespace FlameEdge.Planning.Profiling;

/// <summary>Summarizes the values of one column over all files, in bounded memory.</summary>
internal sealed partial class ColumnValues(string name)
{
    /// <summary>A column with more distinct whole numbers than this holds measured values.</summary>
    public const int MaxCodes = 20;

    /// <summary>Collecting stops once a column has more than this many distinct texts.</summary>
    public const int MaxTexts = 1000;

    // Each class makes every update larger.
    private const int MaxClasses = 100;

    // The reader's rule: a column of numbers may have text in one cell of ten.
    private const int CellsPerText = 10;

    // In a shorter file, a measured whole number may differ in every row by chance.
    private const int RowsOfIdentifier = 200;

    private readonly HashSet<double> _codes = [];
    private readonly SortedDictionary<string, long> _texts = new(StringComparer.Ordinal);
    private readonly CounterValues _counter = new();
    private long _numbers;
    private long _others;
    private bool _differsInEachRow = true;

    /// <summary>The column's name, as spelled in the first file.</summary>
    public string Name => name;

    /// <summary>Number of files that have the column.</summary>
    public int Files { get; private set; }

    /// <summary>Rows of the files that have the column.</summary>
    public long Rows { get; private set; }

    /// <summary>Rows without a text. Counted only while texts are collected.</summary>
    public long EmptyRows { get; private set; }

    /// <summary>The smallest number.</summary>
    public double Least { get; private set; } = double.PositiveInfinity;

    /// <summary>The largest number.</summary>
    public double Most { get; private set; } = double.NegativeInfinity;

    /// <summary>True if a number is not whole.</summary>
    public bool HasFractions { get; private set; }

    /// <summary>
    /// The reason why a job does not learn from the column, as given by <see cref="ColumnUse"/>; null if it is a feature.
    /// </summary>
    public string? WhyNoFeature { get; private set; }

    /// <summary>The different texts, in ordinal order.</summary>
    public IReadOnlyCollection<string> Texts => _texts.Keys;

    /// <summary>The texts without those that differ only in case from a more frequent one.</summary>
    public IEnumerable<string> Spellings =>
        _texts
            .GroupBy(static text => text.Key, StringComparer.OrdinalIgnoreCase)
            .Select(static alike => alike.MaxBy(static text => text.Value).Key)
            .Order(StringComparer.Ordinal);

    /// <summary>True if nearly all filled cells are numbers.</summary>
    public bool IsNumeric => _numbers > 0 && _others * CellsPerText <= _numbers + _others;

    /// <summary>False once the column is known to hold measured values.</summary>
    public bool MayHoldClasses => !IsNumeric || (!HasFractions && _codes.Count <= MaxCodes);

    /// <summary>
    /// True if the column holds measured values: it has fractions, or many distinct numbers, or a few rows that mostly differ.
    /// </summary>
    public bool IsMeasured => IsNumeric && (!MayHoldClasses || _codes.Count > Math.Max(2, _numbers / 2));

    /// <summary>True for whole numbers that have a name such as <c>order_id</c>, or that never repeat in a file.</summary>
    public bool LooksLikeIdentifier =>
        IsNumeric && !HasFractions && (IdentifierName().IsMatch(name) || (_differsInEachRow && _numbers >= RowsOfIdentifier));

    /// <summary>True for a counter that may be a machine's age: it starts anew in each file, and has no name of a row number.</summary>
    public bool IsAge =>
        WhyNoFeature == ColumnUse.RowNumber
        && _counter.StartsAnew
        && !ColumnUse.IsRowName(name)
        && !name.StartsWith("unnamed:", StringComparison.OrdinalIgnoreCase)
        && !(IdentifierName().IsMatch(name) && !AgeName().IsMatch(name));

    /// <summary>The classes that the texts make: numbers in their order, and other texts without their rarer spellings.</summary>
    public string[] Classes =>
        Texts.All(static text => NumberOf(text) is not null) ? [.. Texts.DistinctBy(NumberOf).OrderBy(NumberOf)] : [.. Spellings];

    /// <summary>True if the column has so many texts that they are remarks, identifiers or times.</summary>
    public bool HasTooManyTexts => Texts.Count > Math.Clamp(Rows / 2, MaxCodes, MaxClasses);

    /// <summary>True if the column would be accepted as a label of classes.</summary>
    public bool HoldsClasses => !IsMeasured && Texts.Count > 1 && !HasTooManyTexts;

    /// <summary>The column's numbers in a few words.</summary>
    public string RangeText => string.Create(CultureInfo.InvariantCulture, $"from {Least:G7} to {Most:G7}");

    /// <summary>The column's classes in a few words.</summary>
    public string ClassesText => $"{Classes.Length} classes: {ShortList.Of(Classes.Select(static text => PlainText.Short(text)), most: 8)}";

    /// <summary>The number that a text is, with either decimal mark; null for other texts.</summary>
    public static double? NumberOf(string text) =>
        double.TryParse(text.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>True for a name such as <c>order_id</c>.</summary>
    public static bool IsIdentifierName(string name) => IdentifierName().IsMatch(name);

    /// <summary>Counts the column of one file.</summary>
    public void Add(NumberColumn column)
    {
        var reason = ColumnUse.WhyNot(column);
        WhyNoFeature = Rows == 0 || WhyNoFeature == ColumnUse.Empty ? reason : WhyNoFeature ?? (reason == ColumnUse.Empty ? null : reason);
        Rows = Rows + column.Values.Count;
        _numbers = _numbers + column.Numbers;
        _others = _others + column.Odd.Count;
        Files++;
        _counter.Add(column);
        var seen = new HashSet<double>();
        for (var row = 0; column.Numbers > 0 && row < column.Values.Count; row++)
        {
            if (column.Values[row] is var value && !double.IsNaN(value))
            {
                Least = value > Least ? Least : Math.Min(Least, value);
                Most = value < Most ? Most : Math.Max(Most, value);
                HasFractions = HasFractions || !double.IsInteger(value);
                _differsInEachRow = _differsInEachRow && !HasFractions && (seen.Count >= MaxTexts || seen.Add(value));
                if (_codes.Count <= MaxCodes)
                {
                    _codes.Add(value);
                }
            }
        }
    }

    /// <summary>Collects the texts of one file.</summary>
    public void Add(TextColumn column)
    {
        foreach (var (text, rows) in column.Distinct.Zip(column.Counts()))
        {
            if (text.Length == 0)
            {
                EmptyRows += rows;
            }
            else if (_texts.Count <= MaxTexts)
            {
                _texts[text] = _texts.GetValueOrDefault(text) + rows;
            }
        }
    }

    [GeneratedRegex(
        @"(?i:(^|[ _.-])(id|uid|udi|nr|index|serial|number)\.?$)|\p{Ll}I[dD]$",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex IdentifierName();

    // A name such as "cycle_index" ends like that of an identifier.
    [GeneratedRegex(
        "cycle|zykl|stroke|shot|hour|day",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex AgeName();
}
