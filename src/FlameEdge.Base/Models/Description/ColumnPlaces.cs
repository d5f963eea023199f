using FlameEdge.JobFile.Reading;

namespace FlameEdge.Models.Description;

/// <summary>Finds the columns of a job or a model among those of a dataset, which may spell them differently.</summary>
internal static class ColumnPlaces
{
    /// <summary>The index of each wanted column; -1 if the dataset lacks it.</summary>
    /// <remarks>A name in another Unicode form or letter case matches if it is the only such name and is not wanted itself.</remarks>
    public static int[] Of(IReadOnlyList<string> wanted, IReadOnlyList<string> names)
    {
        var exact = names.Index().ToLookup(static name => name.Item, static name => name.Index, StringComparer.Ordinal);
        var others = names
            .Index()
            .ExceptBy(wanted, static name => name.Item, StringComparer.Ordinal)
            .ToLookup(static name => ComposedText.Of(name.Item), StringComparer.OrdinalIgnoreCase);
        return [.. wanted.Select(column => exact.Contains(column) ? exact[column].First() : Alike(ComposedText.Of(column)))];

        int Alike(string column) => Only(others[column].Where(name => ComposedText.Of(name.Item) == column)) ?? Only(others[column]) ?? -1;
    }

    private static int? Only(IEnumerable<(int Index, string Item)> names) => names.ToArray() is [var only] ? only.Index : null;
}
