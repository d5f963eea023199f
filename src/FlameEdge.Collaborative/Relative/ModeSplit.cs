using FlameEdge.Telemetry.Modes;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Splits a device's windows into one to four modes. Windows between two modes belong to none.</summary>
internal static class ModeSplit
{
    private const int MaxModes = 4;
    private const int MaxSteppedValues = 8;
    private const double ClearShift = 4;

    // A mode lasts for this many windows in a row, on average.
    private const double ShortestRun = 2.5;

    /// <summary>The modes in the order of their first windows.</summary>
    /// <param name="windows">At least one window, the oldest first.</param>
    public static List<DeviceMode> Of(IReadOnlyList<float[]> windows)
    {
        float[][] seen = [.. windows.Select(static window => window.ToArray())];
        var groups = GroupsOf(seen);
        for (var count = 0; count < MaxSteppedValues && SteppedValue(seen, groups) is { } value; count++)
        {
            Array.ForEach(seen, window => window[value] = 0);
            groups = GroupsOf(seen);
        }

        return [.. groups.OrderBy(static rows => rows[0]).Select(rows => ModeOf(windows, rows))];
    }

    private static DeviceMode ModeOf(IReadOnlyList<float[]> windows, int[] rows) => new([.. rows.Select(row => windows[row])]);

    private static List<int[]> GroupsOf(float[][] windows)
    {
        var steady = ModeChanges.Steady(windows);
        return steady.Length < windows.Length && steady.Length > windows.Length / 2 && Find(steady) is { Count: > 1 } groups
            ? groups
            : Find([.. Enumerable.Range(0, windows.Length)]);

        List<int[]> Find(int[] rows) =>
            [
                .. from mode in ModeFinder.Find(ModeOf(windows, rows).Windows, windows[0].Length, MaxModes, DeviceMode.FewestWindows)
                select mode.Rows.Select(row => rows[row]).Order().ToArray(),
            ];
    }

    // The steps of a coarse sensor look like modes. But they take turns all the time, and no other value changes with them.
    private static int? SteppedValue(float[][] windows, List<int[]> groups)
    {
        var found =
            from small in groups
            where small.Length < ShortestRun * small.Except(small.Select(static row => row + 1)).Count()
            from large in groups
            where large != small && large.Length >= small.Length
            let shifts = ModeScale.Medians(ModeOf(windows, large).Scale.Apply(ModeOf(windows, small).Windows))
            let moved = shifts.Index().Where(static shift => shift.Item >= ClearShift).ToList()
            where moved.Count == 1
            select (int?)moved[0].Index;
        return found.FirstOrDefault();
    }
}
