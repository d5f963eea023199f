using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>A device's usual windows, split by how far they can be trusted.</summary>
/// <remarks>
/// A fault that has just begun has no alarm yet, and on a device's first day there may be no alarms at all. On a new device, such windows
/// can be the majority. So specialists check the doubtful windows on the scale of the trusted ones.
/// </remarks>
/// <param name="Trusted">The modes that show the device healthy.</param>
/// <param name="Later">Modes that only doubtful windows show. They count as usual unless a specialist names them.</param>
/// <param name="Doubtful">Other windows, which count as usual unless a specialist fires on them.</param>
/// <param name="Old">The windows that are older than an hour.</param>
internal sealed record UsualChoice(
    IReadOnlyList<DeviceMode> Trusted,
    IReadOnlyList<DeviceMode> Later,
    IReadOnlyList<float[]> Doubtful,
    IReadOnlyList<float[]> Old
)
{
    // If a fifth of the windows shows a fault, the spread includes the fault, and its z stays below 2.
    private const double Hidden = 2;
    private const double Clear = ClearFault.LeastZ;
    private const double RareShare = 0.2;
    private const double BetweenShare = 0.1;

    /// <summary>The later mode that the device has not left since it first came; null for none.</summary>
    public DeviceMode? Present { get; init; }

    /// <summary>The scale for a site's own specialists. The present mode is left out, because it may be the fault as it grows.</summary>
    public ModeScale Scale => field ??= new([.. Trusted, .. Later.Where(mode => mode != Present)]);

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

        // Among old windows, those that look like a fault may be a mode of the machine.
        var isYoung = old.Length < UsualWindow.Fewest;
        if (FirstWindows.Of(all, healthy, isYoung ? faults : []) is not { } first)
        {
            return null;
        }

        var trusted = isYoung || Hide(old, first, faults) ? first : old;
        var taken = trusted.Select(RelativeRows.KeyOf).ToHashSet();
        float[][] doubtful = [.. all.Where(window => !taken.Contains(RelativeRows.KeyOf(window)))];

        // All windows together show best which of the trusted ones belong to a later mode, or to a change of mode.
        var joint = ModeSplit.Of([.. trusted, .. doubtful]);
        var later = joint.FindAll(mode => mode.Windows.Intersect(trusted).Count() < DeviceMode.FewestWindows);
        List<DeviceMode> modes = [.. joint.Except(later).Select(mode => new DeviceMode([.. mode.Windows.Intersect(trusted)]))];
        modes = modes.Count > 1 || doubtful.Length == 0 ? modes : ModeSplit.Of(modes is [var only] ? only.Windows : trusted);
        var known = joint.Except(later).SelectMany(static mode => mode.Windows).ToHashSet();
        var count = modes.Sum(static mode => mode.Windows.Count);

        // A later mode is often the rest of a marked fault, and few windows can differ by chance. So it must differ clearly to stay.
        return new(
            modes.FindAll(mode => !(IsRare(mode, count) && HasFault(mode, Hidden))),
            later.FindAll(mode => !HasFault(mode, Clear)),
            [.. doubtful.Where(known.Contains)],
            old
        )
        {
            Present = later.Find(mode => doubtful.SkipWhile(window => window != mode.Windows[0]).All(mode.Windows.Contains)),
        };

        bool HasFault(DeviceMode mode, double within) => faults.Any(rows => Shows(mode, rows, within));
    }

    /// <summary>The doubtful windows, without those of a fault that came as a step. A drift passes through the levels in between.</summary>
    public IEnumerable<float[]> DoubtfulWithout(IReadOnlyList<float[]> fault)
    {
        var (value, shift) = ModeScale.Medians(Scale.Apply(fault)).Index().MaxBy(static one => one.Item);
        int[] thirds = [.. Doubtful.Select(window => (int)Math.Min(2, 3 * Math.Abs(Scale.Apply(window.AsSpan())[value]) / shift))];
        var isStep = shift >= Clear && CountPassing(thirds) < BetweenShare * thirds.Count(static third => third == 2);
        return isStep ? Doubtful.Where((_, index) => thirds[index] == 0) : Doubtful;
    }

    /// <summary>True if a mode has so few of the trusted windows that it may be a fault which nobody has marked.</summary>
    public static bool IsRare(DeviceMode mode, int trusted) => mode.Windows.Count < RareShare * trusted;

    // Counts the middle third's windows on the way to or from the top third. Healthy noise reaches the middle too, but falls back.
    private static int CountPassing(ReadOnlySpan<int> thirds)
    {
        var count = 0;
        foreach (var raised in thirds.Split(0))
        {
            count += thirds[raised].Contains(2) ? thirds[raised].Count(1) : 0;
        }

        return count;
    }

    // A few windows can lie close together by chance. Then the fault's rows give the better scale.
    private static bool Shows(DeviceMode mode, IReadOnlyList<float[]> fault, double within) =>
        new ModeScale([mode]).LargestShift(fault) < within
        || (
            mode.Windows.Count < Math.Min(fault.Count, 2 * UsualWindow.Fewest)
            && new ModeScale([new(fault)]).LargestShift(mode.Windows) < within
        );

    // True if a labelled fault is clear against the first windows but not against the old ones. The old windows then contain that fault.
    private static bool Hide(IReadOnlyList<float[]> old, IReadOnlyList<float[]> first, IReadOnlyList<IReadOnlyList<float[]>> faults)
    {
        if (faults.Count == 0)
        {
            return false;
        }

        var byOld = new ModeScale(ModeSplit.Of(old));
        var byFirst = new ModeScale(ModeSplit.Of(first));
        return faults.Any(rows => byOld.LargestShift(rows) < Hidden && byFirst.LargestShift(rows) >= Clear);
    }
}
