using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Describes a site's rows over a period: the mean of each feature, in standard deviations, stored in one byte each.</summary>
/// <param name="Means">A feature's mean times 16, from −127 to 127.</param>
internal readonly record struct Conditions(IReadOnlyList<sbyte> Means)
{
    private const double Steps = 16;

    /// <summary>Rounds these means.</summary>
    public static Conditions Of(IEnumerable<double> means) =>
        new([.. means.Select(static mean => (sbyte)Math.Clamp(Math.Round(mean * Steps), -127, 127))]);

    /// <summary>
    /// Returns the mean squared difference to other conditions, in squared standard deviations. Chance alone gives 0.008 between two means
    /// of 250 rows each.
    /// </summary>
    public double DistanceTo(Conditions other)
    {
        var sum = 0.0;
        for (var feature = 0; feature < Means.Count; feature++)
        {
            var difference = (Means[feature] - other.Means[feature]) / Steps;
            sum += difference * difference;
        }

        return sum / Math.Max(1, Means.Count);
    }

    /// <summary>Reads back what <see cref="Write"/> wrote.</summary>
    /// <param name="width">Features of a row.</param>
    public static Conditions Read(SnapshotReader reader, int width)
    {
        var means = reader.Blob();
        SnapshotReader.Require(means.Length == width, "its rows had other features");
        return new([.. means.Select(static mean => (sbyte)mean)]);
    }

    /// <summary>Writes the conditions to a snapshot.</summary>
    public void Write(SnapshotWriter writer) => writer.Blob([.. Means.Select(static mean => (byte)mean)]);
}
