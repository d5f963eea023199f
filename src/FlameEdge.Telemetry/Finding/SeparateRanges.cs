namespace FlameEdge.Telemetry.Finding;

/// <summary>Judges by the values whether the readings of one topic come from several machines.</summary>
internal static class SeparateRanges
{
    private const int MinReadings = 4;
    private const int MaxMachines = 32;

    // Ranges are separate if the gap between them is this many times their width, and this share of the values.
    private const double Widths = 4;
    private const double LeastShare = 0.1;

    // Machines take turns. A mode or an order lasts for many readings.
    private const double TurnShare = 0.5;

    /// <summary>A key whose few values recur, and split a measurement into separate ranges; null for none.</summary>
    public static string? KeyOf(List<List<SeenValue>> readings, SensorSource source) =>
        readings.Count < MinReadings
            ? null
            : source
                .Others.Where(static other => other.Why is FieldKinds.Ids or FieldKinds.Text or FieldKinds.Unread or FieldKinds.Hex)
                .Select(static other => other.What)
                .Where(TelemetryChecks.IsName)
                .Take(MaxMachines)
                .FirstOrDefault(key => Splits(readings, key, source.Fields));

    /// <summary>A sentence about a field whose values jump between two ranges; null for none.</summary>
    public static string? Doubt(List<List<SeenValue>> readings, SensorSource source)
    {
        foreach (var field in source is { DeviceFields: [], ReadingsInMessage: <= 1 } ? source.Fields.Take(MaxMachines) : [])
        {
            var values = field is { Samples: 0, Rises: > 1, Falls: > 1 } ? ValuesOf(readings, field.Name) : [];
            var sorted = values.Distinct().Order().ToList();
            if (sorted.Count <= 2)
            {
                continue;
            }

            var (low, high) = sorted.Zip(sorted.Skip(1)).MaxBy(static pair => pair.Second - pair.First);
            if (AreApart((sorted[0], low), (high, sorted[^1])) && low != 0 && TakeTurns(values.ConvertAll(value => value <= low)))
            {
                return FormattableString.Invariant($"'{field.Name}' on {source.Name} jumps between about {low:G3} and {high:G3}, ")
                    + "like two machines in one series. Give each its own topic, or a key for 'deviceField'.";
            }
        }

        return null;
    }

    private static bool Splits(List<List<SeenValue>> readings, string key, List<FieldTrace> fields)
    {
        var texts = readings.ConvertAll(reading => DeviceKeys.TextIn(reading, key));
        var groups = readings.Zip(texts).GroupBy(static pair => pair.Second, static pair => pair.First, StringComparer.Ordinal).ToList();
        return groups.Count is > 1 and <= MaxMachines
            && groups.TrueForAll(static group => group.Key.Length > 0 && group.Count() > 1)
            && TakeTurns(texts)
            && fields.Take(MaxMachines).Any(field => HasGap(groups.ConvertAll(group => ValuesOf(group, field.Name))));
    }

    private static bool HasGap(List<List<double>> groups)
    {
        var ranges = groups.Where(static values => values.Count > 0).Select(static values => (values.Min(), values.Max())).Order().ToList();
        return ranges.Zip(ranges.Skip(1)).Any(static pair => AreApart(pair.First, pair.Second));
    }

    private static bool AreApart((double Low, double High) lower, (double Low, double High) upper) =>
        upper.Low - lower.High is var gap
        && gap > Widths * Math.Max(lower.High - lower.Low, upper.High - upper.Low)
        && gap > LeastShare * Math.Max(Math.Abs(lower.High), Math.Abs(upper.Low));

    private static bool TakeTurns<T>(List<T> series) =>
        series.Zip(series.Skip(1)).Count(static pair => !Equals(pair.First, pair.Second)) >= TurnShare * series.Count;

    private static List<double> ValuesOf(IEnumerable<List<SeenValue>> readings, string name) =>
        [.. readings.Select(reading => reading.Find(value => value.Name == name).Number).OfType<double>().Where(double.IsFinite)];
}
