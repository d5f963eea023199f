using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Playing;
using FlameEdge.Parameters;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>The rule to beat: one value is many deviations from what the others predict, by the days before.</summary>
/// <remarks>Its limit is not chosen with hindsight. A missing value is the one before.</remarks>
internal static class FarRule
{
    private const int Days = 28;
    private const double MostDeviations = 4;
    private const double Ridge = 0.01;

    // The limit is this many times the largest miss of an ordinary day, and at least this many deviations.
    private const double TimesOrdinary = 1.5;
    private const double LeastLimit = 8;

    /// <summary>The largest miss of each of the fleet's rows, as a fraction of its limit.</summary>
    public static double[] Of(RecordedFleet fleet)
    {
        var shares = new double[fleet.Rows.Count];
        foreach (var device in fleet.Rows.Index().GroupBy(static row => row.Item.Device))
        {
            var own = device.ToArray();
            var rows = SimpleDistances.Filled([.. own.Select(static row => row.Item)]);
            var moments = new FadingMoments(fleet.Fields.Count);
            var largest = new List<double>();
            foreach (
                var (number, day) in Enumerable.Range(0, own.Length).GroupBy(at => (own[at].Item.Time - own[0].Item.Time).Days).Index()
            )
            {
                double[] means = [.. rows[0].Select((_, field) => moments.Mean(field))];
                double[] scales = [.. means.Select((mean, field) => moments.Deviation(field) + (3e-3 * Math.Abs(mean)) + 1e-3)];
                if (number > 0)
                {
                    var sizeOf = Learn(moments, means, scales);
                    var sizes = day.Select(at => (own[at].Index, Size: sizeOf(rows[at]) * number / (number + 1))).ToList();
                    var limit = largest.Count == 0 ? double.PositiveInfinity : Math.Max(LeastLimit, TimesOrdinary * MedianOf(largest));
                    sizes.ForEach(one => shares[one.Index] = one.Size / limit);
                    largest.Add(sizes.Max(static one => one.Size));
                }

                moments.Fade(1 - (1.0 / Days));
                foreach (var at in day)
                {
                    moments.Add(number < 2 ? rows[at] : [.. rows[at].Select(Cut)]);
                }

                double Cut(double value, int field) =>
                    means[field] + Math.Clamp(value - means[field], -MostDeviations * scales[field], MostDeviations * scales[field]);
            }
        }

        return shares;
    }

    private static double MedianOf(List<double> days) => days.TakeLast(Days).Order().ElementAt(Math.Min(days.Count, Days) / 2);

    private static Func<double[], double> Learn(FadingMoments moments, double[] means, double[] scales)
    {
        var size = means.Length;
        var inverse = Cholesky.Inverse(size, (i, j) => i == j ? 1 + Ridge : moments.Covariance(i, j) / (scales[i] * scales[j]));
        return row => Enumerable.Range(0, size).Max(i => Math.Abs(MissOf(row, i)) / Math.Sqrt(inverse[(i * size) + i]));

        double MissOf(double[] row, int i) => row.Select((value, j) => inverse[(i * size) + j] * (value - means[j]) / scales[j]).Sum();
    }
}
