using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Measures a window against the mode of its device in which the sum of its z² is smallest.</summary>
/// <remarks>One scale for all modes would be as wide as the modes are apart, and would hide a fault.</remarks>
/// <param name="modes">At least one mode.</param>
internal sealed class ModeScale(IReadOnlyList<DeviceMode> modes)
{
    public IReadOnlyList<DeviceMode> Modes => modes;

    /// <summary>The z values of the modes' own windows.</summary>
    public float[][] Usual => field ??= [.. modes.SelectMany(static mode => mode.Scale.Apply(mode.Windows))];

    /// <summary>Returns the z of each value of a window.</summary>
    public float[] Apply(ReadOnlySpan<float> window)
    {
        var nearest = modes[0].Scale.Apply(window);
        for (var mode = 1; mode < modes.Count; mode++)
        {
            var row = modes[mode].Scale.Apply(window);
            nearest = PortableSums.Dot(row, row) < PortableSums.Dot(nearest, nearest) ? row : nearest;
        }

        return nearest;
    }

    /// <summary>Returns the z values of several windows.</summary>
    public float[][] Apply(IEnumerable<float[]> windows) => [.. windows.Select(window => Apply(window.AsSpan()))];

    /// <summary>The modes with more windows, each in its nearest mode.</summary>
    public DeviceMode[] With(IEnumerable<float[]> windows)
    {
        var added = windows.ToLookup(window => modes.MinBy(mode => mode.Scale.Apply(window.AsSpan()).Sum(static z => z * z)));
        return [.. modes.Select(mode => new DeviceMode([.. mode.Windows, .. added[mode]]))];
    }

    /// <summary>The size of the median z of the value that these windows have moved most.</summary>
    public double LargestShift(IReadOnlyList<float[]> windows) => LargestMedian(Apply(windows));

    /// <summary>The same for rows of z values.</summary>
    public static double LargestMedian(IReadOnlyList<float[]> rows) => Medians(rows).Max();

    /// <summary>The size of the median z of each value.</summary>
    public static IEnumerable<double> Medians(IReadOnlyList<float[]> rows) =>
        Enumerable.Range(0, rows[0].Length).Select(value => Math.Abs(Quantiles.Of([.. rows.Select(row => (double)row[value])], 0.5)));
}
