namespace FlameEdge.Diagnostics;

/// <summary>Lists the first items for a message and counts the others: <c>a, b and 3 more</c>.</summary>
internal static class ShortList
{
    /// <summary>The first <paramref name="most"/> items, and how many more there are. Without items the text is empty.</summary>
    public static string Of<T>(IEnumerable<T> items, int most = 5, string between = ", ")
    {
        var all = items as IReadOnlyCollection<T> ?? [.. items];
        var shown = string.Join(between, all.Take(most));
        return all.Count > most ? $"{shown} and {all.Count - most} more" : shown;
    }

    /// <summary>Like <see cref="Of"/>, with each name in quotes and cut to an <see cref="Excerpt"/>.</summary>
    public static string Quoted(IEnumerable<string> names, int most = 5) => Of(names.Select(static name => $"'{Excerpt.Of(name)}'"), most);
}
