namespace FlameEdge.Live.Playing.Reading;

/// <summary>Counts the cells of one file that cannot be used, by kind, with the first of each kind.</summary>
internal sealed class CountedCells(string file)
{
    private readonly Dictionary<(string Column, string Effect), (long Count, int Line, string First)> _kinds = [];

    /// <summary>A line for each kind.</summary>
    public IEnumerable<string> Notes =>
        _kinds.Select(kind =>
            $"{file}:{kind.Value.Line}: "
            + $"column '{kind.Key.Column}' {(kind.Value.First.Length == 0 ? "is empty" : $"holds \"{kind.Value.First}\"")}; "
            + $"{kind.Key.Effect}: {kind.Value.Count}."
        );

    /// <summary>Counts unusable cells of a column.</summary>
    /// <param name="effect">The consequence, such as "rows that are left out".</param>
    /// <param name="line">The line of the first such cell.</param>
    /// <param name="first">The text of that cell.</param>
    public void Add(string column, string effect, long count, int line, string first)
    {
        if (count > 0)
        {
            var known = _kinds.GetValueOrDefault((column, effect), (0, line, first));
            _kinds[(column, effect)] = known with { Count = known.Count + count };
        }
    }
}
