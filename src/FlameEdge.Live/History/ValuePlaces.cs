using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Brings values from the order of one list of names into that of another. A value that the first lacks is missing.</summary>
internal sealed class ValuePlaces(IReadOnlyList<string> from, IReadOnlyList<string> to)
{
    private readonly int[] _places = PlacesOf(from, to);

    /// <summary>The names, followed by those of the others that they lack. It is the same object if they lack none.</summary>
    public static IReadOnlyList<string> Join(IReadOnlyList<string> names, IEnumerable<string> others) =>
        ReferenceEquals(names, others) || others.Except(names, StringComparer.Ordinal).ToList() is not [_, ..] more
            ? names
            : [.. names, .. more];

    public static List<HistoryRow> Convert(List<HistoryRow> rows, IReadOnlyList<string> from, IReadOnlyList<string> to) =>
        ReferenceEquals(from, to) ? rows : rows.ConvertAll(new ValuePlaces(from, to).Pick);

    /// <summary>Converts rows, and leaves out those that only former fields have a value in.</summary>
    public static List<HistoryRow> Narrow(List<HistoryRow> rows, IReadOnlyList<string> from, IReadOnlyList<string> to) =>
        ReferenceEquals(from, to)
            ? rows
            : Convert(rows, from, to).FindAll(static row => (row.Spread?.Means ?? row.Values).AsSpan().ContainsAnyExcept(float.NaN));

    /// <summary>False for a row that has only the spread of an unfinished window.</summary>
    public static bool HasWindow(HistoryRow row) => row.Values.AsSpan().ContainsAnyExcept(float.NaN);

    public float[] Pick(float[] values) => Array.ConvertAll(_places, at => at >= 0 && at < values.Length ? values[at] : float.NaN);

    public HistoryRow Pick(HistoryRow row) =>
        row with
        {
            Values = Pick(row.Values),
            Spread = row.Spread is { } spread ? new(Pick(spread.Lows), Pick(spread.Means), Pick(spread.Highs), spread.Count) : null,
        };

    public HourFigures Pick(HourFigures hour) => new(hour.Hour, Pick(hour.Means), Pick(hour.Extremes), Pick(hour.Usual));

    private static int[] PlacesOf(IReadOnlyList<string> from, IReadOnlyList<string> to)
    {
        var places = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var (place, name) in from.Index())
        {
            places.TryAdd(name, place);
        }

        return [.. to.Select(name => places.GetValueOrDefault(name, -1))];
    }

    private ValueRanges Pick(ValueRanges ranges) => new(Pick(ranges.Lows), Pick(ranges.Highs));
}
