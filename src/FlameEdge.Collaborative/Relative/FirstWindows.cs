using FlameEdge.Parameters;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Chooses the windows that show a device healthy, while it has no old ones that could.</summary>
internal static class FirstWindows
{
    // A fault that lasts lets no more healthy windows come. This many are enough for a rough scale, on which a clear fault stays clear.
    private const int FewestBesideFault = 10;

    /// <summary>Returns the device's rows of the first class if it has enough, and otherwise its first windows. Null for too few.</summary>
    /// <remarks>
    /// A fault goes on after people have labelled it, and has no alarm yet. So windows that are nearer to a clear fault are left out.
    /// </remarks>
    /// <param name="windows">The windows without an alarm or a fault's label, oldest first.</param>
    /// <param name="healthy">The device's rows of the first class.</param>
    /// <param name="faults">The device's rows of each other class.</param>
    public static IReadOnlyList<float[]>? Of(
        IReadOnlyList<float[]> windows,
        IReadOnlyList<float[]> healthy,
        IReadOnlyList<IReadOnlyList<float[]>> faults
    )
    {
        if (healthy.Count >= UsualWindow.Fewest)
        {
            return Quantiles.Thinned(healthy, UsualWindow.MaxCount);
        }

        if (windows.Count < FewestBesideFault)
        {
            return null;
        }

        var rough = new OwnScale([.. healthy, .. windows.Take(FewestBesideFault - healthy.Count)]);
        var clear = faults.Select(rows => ClearFault.Of(rough.Apply(rows))).OfType<ClearFault>().ToList();
        float[][] first =
        [
            .. windows
                .Where(window => !clear.Exists(fault => fault.IsNear(rough.Apply(window.AsSpan()))))
                .Take(Math.Max(UsualWindow.Fewest, windows.Count / 4)),
        ];
        return first.Length >= (clear.Count > 0 ? FewestBesideFault : UsualWindow.Fewest) ? first : null;
    }
}
