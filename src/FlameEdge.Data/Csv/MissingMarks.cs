using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>The texts that programs write for a missing value, and those that a dataset adds.</summary>
internal sealed class MissingMarks
{
    private static readonly string[] s_numbers =
    [
        "?",
        "-",
        "--",
        "---",
        ".",
        "NA",
        "N/A",
        "N.A.",
        "NaN",
        "-NaN",
        "null",
        "(null)",
        "nil",
        "none",
        "<NA>",
        "<null>",
        "\\N",
        "missing",
        "unknown",
        "undefined",
        "bad",
        "Bad Input",
        "No Data",
        "NoData",
        "#N/A",
        "#NA",
        "#N/A N/A",
        "#DIV/0!",
        "#VALUE!",
        "#REF!",
        "#NUM!",
        "#NAME?",
        "#NULL!",
        "1.#QNAN",
        "-1.#IND",
        "1.#IND",
    ];

    // Text columns have fewer marks than number columns, because '-' and 'none' can be class names.
    private static readonly string[] s_texts =
    [
        "?",
        "NA",
        "N/A",
        "NaN",
        "null",
        "(null)",
        "<NA>",
        "<null>",
        "\\N",
        "#N/A",
        "#NA",
        "#DIV/0!",
        "#VALUE!",
        "#REF!",
        "#NUM!",
        "#NAME?",
        "#NULL!",
    ];

    private readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _numbers;
    private readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _texts;
    private readonly int _longest;
    private readonly double[] _values;

    /// <summary>The usual marks and those that a dataset names.</summary>
    public MissingMarks(IReadOnlyList<string> added)
    {
        _numbers = Set(s_numbers, added);
        _texts = Set(s_texts, added);
        _longest = s_numbers.Concat(added).Max(mark => mark.Length);
        _values =
        [
            .. added
                .Select(mark => NumberText.TryRead(mark, '.', out var value, out var unit) && unit.IsEmpty ? value : double.NaN)
                .Where(double.IsFinite),
        ];
    }

    /// <summary>True if the dataset names numbers as marks of a missing value, such as -9999.</summary>
    public bool HasValues => _values.Length > 0;

    /// <summary>True for a number that marks a missing value.</summary>
    public bool Contains(double value) => Array.IndexOf(_values, value) >= 0;

    /// <summary>True if a trimmed text marks a missing value in a column of numbers.</summary>
    public bool IsNumberMissing(ReadOnlySpan<char> text) => text.IsEmpty || (text.Length <= _longest && _numbers.Contains(text));

    /// <summary>True if a text marks a missing value in a column of names.</summary>
    public bool IsTextMissing(ReadOnlySpan<char> text) => text.IsEmpty || (text.Length <= _longest && _texts.Contains(text));

    private static HashSet<string>.AlternateLookup<ReadOnlySpan<char>> Set(string[] usual, IReadOnlyList<string> added) =>
        new HashSet<string>(usual.Concat(added.Select(mark => mark.Trim())), StringComparer.OrdinalIgnoreCase).GetAlternateLookup<
            ReadOnlySpan<char>
        >();
}
