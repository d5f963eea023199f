using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>The columns of a file to keep as numbers and as texts. A column may be kept as both.</summary>
/// <param name="Numbers">Columns that are read as numbers.</param>
/// <param name="Texts">Columns whose texts matter: labels, conditions, compass points, categories.</param>
/// <param name="Required">Columns whose empty fields drop the row; <c>*</c> for any.</param>
/// <param name="FindNumbers">True to keep every further column that holds numbers.</param>
internal sealed record CsvColumns(
    IReadOnlyList<string> Numbers,
    IReadOnlyList<string> Texts,
    IReadOnlyList<string> Required,
    bool FindNumbers
)
{
    /// <summary>The rules by which the cells are read.</summary>
    public ReadingRules Rules { get; init; }

    /// <summary>Columns that neither <see cref="FindNumbers"/> nor <c>*</c> includes.</summary>
    public IReadOnlyList<string> Ignored { get; init; } = [];

    /// <summary>The further texts to keep for <see cref="FileTables"/>; null for none. The table does not show them.</summary>
    public SpareTexts? Spare { get; init; }

    /// <summary>True if a long file gives only <see cref="CsvTable.IsOutline">an outline</see>. No cache holds such a table.</summary>
    public bool MayDropRows { get; init; }

    /// <summary>A cache key that differs whenever the parsed table would.</summary>
    public string Key => $"{Joined(Numbers)}|{Joined(Texts)}|{Joined(Required)}|{FindNumbers}|{Rules.Key}|{Joined(Ignored)}";

    /// <summary>Joins names independently of their order. Each has a length prefix, so one name cannot look like two.</summary>
    public static string Joined(IReadOnlyList<string> names) =>
        string.Concat(names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).Select(name => $"{name.Length}:{name}"));
}
