namespace FlameEdge.Live.Detecting.Points;

/// <summary>The stored state of <see cref="OperatingPoints"/> and <see cref="RiseRule"/>.</summary>
/// <param name="Fields">The fields that set a point.</param>
/// <param name="Values">The names of the values of each point.</param>
/// <param name="Points">The points.</param>
/// <param name="Home">The place of the point that all windows are converted to; null while none is known.</param>
/// <param name="Shift">How far each level has moved at all points since they were learned.</param>
internal sealed record PointMemory(string[] Fields, string[] Values, OperatingPoint[] Points, int? Home, float[] Shift)
{
    /// <summary>The timers of the rule's alarm.</summary>
    public CheckMemory[] Alarm { get; init; } = [];

    /// <summary>In how many windows in a row each value has risen.</summary>
    public int[] Runs { get; init; } = [];

    /// <summary>A copy for windows with these values; null if other fields set the point.</summary>
    public PointMemory? For(IReadOnlyList<string> fields, IReadOnlyList<string> values)
    {
        int[] places = [.. values.Select(name => Array.IndexOf(Values, name))];
        return !Fields.SequenceEqual(fields)
            ? null
            : this with
            {
                Values = [.. values],
                Points = Array.ConvertAll(Points, point => point.Pick(places)),
                Shift = Array.ConvertAll(places, place => Shift.ElementAtOrDefault(place)),
                Runs = Array.ConvertAll(places, place => Runs.ElementAtOrDefault(place)),
            };
    }
}
