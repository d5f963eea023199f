using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Playing;
using FlameEdge.Parameters;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>The largest z-score and the Mahalanobis distance of each row, from the device's last 28 days.</summary>
/// <remarks>They learn each day in the first week, and then each week. A missing value is the one before.</remarks>
internal static class SimpleDistances
{
    private const int Days = 28;
    private const int MostRows = 1000;
    private const int Lags = 8;
    private const double Outside = 0.005;
    private const double Ridge = 0.01;

    /// <summary>Both distances of each of the fleet's rows; 0 on a device's first day.</summary>
    public static (double[] Z, double[] Mahalanobis) Of(RecordedFleet fleet)
    {
        var made = (Z: new double[fleet.Rows.Count], Mahalanobis: new double[fleet.Rows.Count]);
        foreach (var device in fleet.Rows.Index().GroupBy(static row => row.Item.Device))
        {
            var own = device.ToArray();
            var inputs = InputsOf([.. own.Select(static row => row.Item)], (int)Math.Max(2, TimeSpan.FromHours(1) / fleet.Pace));
            var periods = Enumerable.Range(0, own.Length).GroupBy(at => PeriodOf((own[at].Item.Time - own[0].Item.Time).Days));
            foreach (var period in periods.Skip(1))
            {
                var begin = period.First();
                var oldest = Array.FindIndex(own, row => row.Item.Time >= own[begin].Item.Time.AddDays(-Days));
                var distances = Learn(inputs[Math.Min(oldest, Math.Max(0, begin - (MostRows / 5)))..begin]);
                foreach (var at in period)
                {
                    (made.Z[own[at].Index], made.Mahalanobis[own[at].Index]) = distances(inputs[at]);
                }
            }
        }

        return made;
    }

    /// <summary>The values of a device's rows. A missing one is the one before, or the first that comes.</summary>
    public static double[][] Filled(RecordedRow[] rows)
    {
        double[] last = [.. rows[0].Values.Select((_, field) => rows.Select(row => row.Values[field]).FirstOrDefault(double.IsFinite))];
        return Array.ConvertAll(rows, row => last = [.. row.Values.Zip(last, static (now, before) => double.IsNaN(now) ? before : now)]);
    }

    private static int PeriodOf(int day) => day < 7 ? day : day - (day % 7);

    // A single signal becomes its last values, and its mean and deviation over an hour.
    private static double[][] InputsOf(RecordedRow[] rows, int ofHour)
    {
        var whole = Filled(rows);
        return whole[0].Length > 1 ? whole : [.. whole.Select((_, at) => WithPast(at))];

        double[] WithPast(int at)
        {
            double[] hour = [.. whole[Math.Max(0, at + 1 - ofHour)..(at + 1)].Select(static row => row[0])];
            return [.. Enumerable.Range(0, Lags).Select(lag => whole[Math.Max(0, at - lag)][0]), hour.Average(), DeviationOf(hour)];
        }
    }

    private static Func<double[], (double Z, double Mahalanobis)> Learn(double[][] past)
    {
        var size = past[0].Length;
        var some = past.Where((_, at) => at % ((past.Length / MostRows) + 1) == 0).ToArray();
        double[][] columns = [.. Enumerable.Range(0, size).Select(field => Trimmed(Array.ConvertAll(some, row => row[field])))];
        var means = Array.ConvertAll(columns, static column => column.Average());
        var scales = Array.ConvertAll(columns, static column => DeviationOf(column) + (3e-3 * column.Average(Math.Abs)) + 1e-3);
        var inverse = Cholesky.Inverse(size, (i, j) => (i == j ? Ridge : 0) + Correlation(i, j));
        return row =>
        {
            double[] z = [.. row.Select((number, field) => (number - means[field]) / scales[field])];
            var square = inverse.Select((weight, at) => weight * z[at / size] * z[at % size]).Sum();
            return (z.Max(Math.Abs), Math.Sqrt(Math.Max(0, square)));
        };

        double Correlation(int i, int j) =>
            columns[i].Zip(columns[j], (one, other) => (one - means[i]) * (other - means[j])).Average() / (scales[i] * scales[j]);
    }

    private static double[] Trimmed(double[] column)
    {
        double[] sorted = [.. column.Order()];
        var low = Quantiles.At<double>(sorted, Outside);
        var high = Math.Max(low, Quantiles.At<double>(sorted, 1 - Outside));
        return Array.ConvertAll(column, number => Math.Clamp(number, low, high));
    }

    private static double DeviationOf(double[] numbers)
    {
        var mean = numbers.Average();
        return Math.Sqrt(numbers.Average(number => (number - mean) * (number - mean)));
    }
}
