using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Finds the healthy changes of a device: the windows of each mode, measured against its other modes.</summary>
/// <remarks>
/// Labels show a fault together with the conditions of their time, such as a cooler machine. Usual rows cannot correct this, because each
/// lies near 0 on the scale of its own mode. A specialist would take the conditions for the fault, and <see cref="FittedDevice"/> would
/// then drop the healthy mode that has them.
/// </remarks>
internal static class ModeDifferences
{
    // The same limit for all modes keeps a rare one from being outnumbered.
    private const int MaxRowsOfMode = 20;

    // A smaller median z is within the noise of a mode.
    private const double LeastShift = 2;

    /// <summary>Returns relative rows of changes that are no sign of a fault. A device with one mode has none.</summary>
    /// <param name="scale">The device's modes.</param>
    /// <param name="fault">The fault's relative rows, at least one.</param>
    public static IEnumerable<float[]> Of(ModeScale scale, IReadOnlyList<float[]> fault)
    {
        if (scale.Modes.Count < 2)
        {
            return [];
        }

        // A mode that differs in the fault's clearest value may be the unmarked fault. Ignoring that change would also hide the fault.
        var clearest = ModeScale.Medians(fault).Index().MaxBy(static one => one.Item).Index;
        var healthy = scale
            .Modes.Select(mode => AgainstOthers(scale, mode))
            .Where(rows => ModeScale.Medians(rows).ElementAt(clearest) < LeastShift);

        // Rows outside the range, as of a standstill, raise no alarm anyway. Their large z would dominate the training.
        var range = FaultRange.Of(fault);
        return healthy.SelectMany(static rows => rows).Where(row => FaultRange.Holds(range, row));
    }

    private static float[][] AgainstOthers(ModeScale scale, DeviceMode mode) =>
        new ModeScale([.. scale.Modes.Where(other => other != mode)]).Apply(Quantiles.Thinned(mode.Windows, MaxRowsOfMode));
}
