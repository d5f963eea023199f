using System.Globalization;

namespace FlameEdge.Models.Description;

/// <summary>The samples per second that the times of a recording show. Jitter, rounded times and lost rows leave a range.</summary>
/// <param name="Least">The lowest rate that fits the times.</param>
/// <param name="Most">The highest rate that fits them.</param>
/// <param name="HasUnit">False if the times are plain numbers. They count as seconds, but may have any unit of time.</param>
internal sealed record SampleRate(double Least, double Most, bool HasUnit = true)
{
    /// <summary>The most rates that a window lists.</summary>
    public const int MaxCount = 16;

    // The clock of a cheap sensor is off by about this share. The highest of 16 bands then moves by a third of its width.
    private const double Tolerance = 0.02;

    // From nanoseconds to hours, in seconds.
    private static readonly double[] s_units = [1e-9, 1e-6, 1e-3, 1, 60, 3600];

    /// <summary>True if both rates are positive, finite and in order.</summary>
    internal bool IsValid => Least > 0 && Least <= Most && double.IsFinite(Most);

    /// <summary>The rate in three or four digits, for messages. A wide range is named whole, because its middle may be no rate.</summary>
    internal string Text => Most > Least * (1 + (2 * Tolerance)) ? $"{TextOf(Least)} to {TextOf(Most)}" : TextOf((Least + Most) / 2);

    // The times 0, 1, 2 may only number the rows.
    private bool MayCountRows => this is { HasUnit: false, Least: 1, Most: 1 };

    private double[] Units => HasUnit ? [1] : s_units;

    /// <summary>The rates at which a model has learned; empty if they are not known.</summary>
    public static IReadOnlyList<SampleRate> Of(DescribedWindow window) =>
        [.. window.FileRates ?? [], .. window.RateHz is { } rate ? [new(rate, rate)] : Array.Empty<SampleRate>()];

    /// <summary>The distinct rates in ascending order, or their whole range if they are many; null for none.</summary>
    public static IReadOnlyList<SampleRate>? Merge(IEnumerable<SampleRate> rates)
    {
        SampleRate[] merged =
        [
            .. rates
                .Distinct()
                .GroupBy(static rate => rate.HasUnit)
                .SelectMany(static alike =>
                    alike.Count() <= MaxCount / 2
                        ? alike.ToArray()
                        : [new SampleRate(alike.Min(static rate => rate.Least), alike.Max(static rate => rate.Most), alike.Key)]
                )
                .OrderBy(static rate => (rate.Least, rate.Most, rate.HasUnit)),
        ];
        return merged.Length == 0 ? null : merged;
    }

    /// <summary>A rate with four digits.</summary>
    public static double Rounded(double rate) =>
        double.Parse(rate.ToString("G4", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    /// <summary>Names the rates of a model if this one differs from all of them; null if it fits one, or if there are none.</summary>
    public string? Against(DescribedWindow window) =>
        Of(window) is [_, ..] learned && !learned.Any(Fits)
            ? string.Join(" or ", learned.Select(static rate => rate.Text).Distinct(StringComparer.Ordinal))
            : null;

    private static string TextOf(double rate) => Rounded(rate).ToString("0.#########", CultureInfo.InvariantCulture);

    private bool Fits(SampleRate learned) =>
        (MayCountRows && learned.HasUnit)
        || (learned.MayCountRows && HasUnit)
        || Units.Any(own =>
            learned.Units.Any(unit =>
                Least / own <= learned.Most / unit * (1 + Tolerance) && Most / own >= learned.Least / unit * (1 - Tolerance)
            )
        );
}
