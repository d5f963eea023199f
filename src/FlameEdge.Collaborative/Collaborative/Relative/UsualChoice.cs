using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>A device's usual windows, split by how far they can be trusted.</summary>
/// <remarks>
/// A fault that has just begun has no alarm yet, and on a device's first day there may be no alarms at all. On a new device, such windows
/// can be the majority. So specialists check the doubtful windows on the scale of the trusted ones.
/// </remarks>
/// <param name="Trusted">Windows that show the device healthy, at least <see cref="UsualWindow.Fewest"/>.</param>
/// <param name="Doubtful">Windows that count as usual unless a specialist fires on them.</param>
/// <param name="Old">The windows that are older than an hour.</param>
internal sealed record UsualChoice(IReadOnlyList<float[]> Trusted, IReadOnlyList<float[]> Doubtful, IReadOnlyList<float[]> Old)
{
    // If a fifth of the windows shows a fault, the spread includes the fault, and its z stays below 2. A z of 4 is a clear fault.
    private const double Hidden = 2;
    private const double Clear = 4;

    /// <summary>Splits a device's windows. Returns null if it has too few usual windows.</summary>
    /// <param name="windows">The windows that the monitor considers usual, oldest first.</param>
    /// <param name="healthy">The device's rows of the first class.</param>
    /// <param name="faults">The device's rows of each other class.</param>
    public static UsualChoice? Of(
        IReadOnlyList<UsualWindow> windows,
        IReadOnlyList<float[]> healthy,
        IReadOnlyList<IReadOnlyList<float[]>> faults
    )
    {
        var labelled = faults.SelectMany(static rows => rows).Select(RelativeRows.KeyOf).ToHashSet();
        UsualWindow[] unlabelled = [.. windows.Where(window => !labelled.Contains(RelativeRows.KeyOf(window.Values)))];
        float[][] all = [.. unlabelled.Select(static window => window.Values)];
        float[][] old = [.. unlabelled.Where(static window => window.IsOld).Select(static window => window.Values)];
        var first =
            healthy.Count >= UsualWindow.Fewest
                ? Quantiles.Thinned(healthy, UsualWindow.MaxCount)
                : [.. all.Take(Math.Max(UsualWindow.Fewest, all.Length / 4))];
        if (first.Count < UsualWindow.Fewest)
        {
            return null;
        }

        var trusted = old.Length >= UsualWindow.Fewest && !Hide(old, first, faults) ? old : first;
        var taken = trusted.Select(RelativeRows.KeyOf).ToHashSet();
        return new(trusted, [.. all.Where(window => !taken.Contains(RelativeRows.KeyOf(window)))], old);
    }

    // True if a labelled fault is clear against the first windows but not against the old ones. The old windows then contain that fault.
    private static bool Hide(IReadOnlyList<float[]> old, IReadOnlyList<float[]> first, IReadOnlyList<IReadOnlyList<float[]>> faults)
    {
        if (faults.Count == 0)
        {
            return false;
        }

        var byOld = new OwnScale(old);
        var byFirst = new OwnScale(first);
        return faults.Any(rows => LargestShift(byOld.Apply(rows)) < Hidden && LargestShift(byFirst.Apply(rows)) >= Clear);
    }

    private static double LargestShift(float[][] rows) =>
        Enumerable.Range(0, rows[0].Length).Max(value => Math.Abs(Quantiles.Of([.. rows.Select(row => (double)row[value])], 0.5)));
}
