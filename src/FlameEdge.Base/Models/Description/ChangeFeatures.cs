namespace FlameEdge.Models.Description;

/// <summary>What the keys <c>learn: change</c> and <c>history</c> add to a description.</summary>
/// <remarks>
/// A feature of the history gives two values: an older value less a newer one, and 1 if both are known. Otherwise it gives two zeros.
/// </remarks>
internal static class ChangeFeatures
{
    /// <summary>The <see cref="DescribedFeature.Kind"/> of the history.</summary>
    public const string Kind = "history";

    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_week = TimeSpan.FromDays(7);

    /// <summary>The age of the newest known value at the weekday and hour of a forecast. It is zero for whole weeks.</summary>
    public static TimeSpan AgeOfLastWeek(TimeSpan ahead) =>
        TimeSpan.FromTicks((s_week.Ticks - (ahead.Ticks % s_week.Ticks)) % s_week.Ticks);

    /// <summary>
    /// The history of a column: yesterday's value, last week's value at the forecast's time, and last week's change over the same span.
    /// </summary>
    public static IEnumerable<DescribedFeature> Of(string column, TimeSpan ahead)
    {
        var week = AgeOfLastWeek(ahead);
        (TimeSpan Older, TimeSpan Newer)[] spans = [(s_day, TimeSpan.Zero), (week, TimeSpan.Zero), (week + ahead, week)];
        return spans
            .Where(static span => span.Older > TimeSpan.Zero)
            .Distinct()
            .Select(span => new DescribedFeature
            {
                Column = column,
                Kind = Kind,
                Offset = span.Older.TotalSeconds,
                Period = (span.Older - span.Newer).TotalSeconds,
            });
    }

    /// <summary>The age in seconds of the newer value of a feature; 0 for the present value.</summary>
    public static double NewerAgeOf(DescribedFeature feature) => (feature.Offset ?? 0) - (feature.Period ?? 0);

    /// <summary>The input with the newer value of a feature.</summary>
    public static string NewerInputOf(DescribedFeature feature) =>
        NewerAgeOf(feature) is > 0 and var age ? (feature with { Offset = age }).Input : feature.Column;

    /// <summary>The names of a feature's two values.</summary>
    public static string[] NamesOf(DescribedFeature feature) => [$"{feature.Input} (change)", $"{feature.Input} (known)"];

    /// <summary>The place of an input among a model's numbers, in any letter case; -1 if it has none.</summary>
    public static int PlaceOf(string input, IReadOnlyList<string> numbers) =>
        numbers
            .Index()
            .Where(one => one.Item.Equals(input, StringComparison.OrdinalIgnoreCase))
            .OrderByDescending(one => one.Item == input)
            .Select(static one => one.Index)
            .FirstOrDefault(-1);

    /// <summary>The places of the history among a model's numbers. A row may lack these.</summary>
    public static int[] PlacesOf(DataDescription description)
    {
        var inputs = description
            .Features.Where(static one => one.IsHistory)
            .Select(static one => one.Input)
            .ToHashSet(StringComparer.Ordinal);
        return [.. MeasuredColumns.Of(description).Numbers.Index().Where(one => inputs.Contains(one.Item)).Select(static one => one.Index)];
    }

    /// <summary>True if the model gets each value that its changes start from.</summary>
    public static bool AreComplete(DataDescription description)
    {
        var starts = (description.Measured ?? [])
            .Where(static label => label.IsChange)
            .Select(static label => label.Column)
            .Concat(description.Features.Where(static feature => feature.IsHistory).Select(NewerInputOf))
            .ToList();
        return starts.Count == 0 || !starts.Except(MeasuredColumns.Of(description).Numbers, StringComparer.OrdinalIgnoreCase).Any();
    }
}
