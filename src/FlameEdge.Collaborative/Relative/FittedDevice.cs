using FlameEdge.Collaborative.Boosting;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>
/// The specialists fitted to one device. It has the device's scale, and for each specialist a limit above the scores of its usual windows.
/// </summary>
internal sealed class FittedDevice
{
    // A mode is taken for a fault if a specialist names this share of its windows.
    private const double FaultShare = 0.25;

    private readonly string _device;
    private readonly IReadOnlyList<RelativeClass> _classes;
    private readonly Dictionary<RelativeSpecialist, float> _limits = [];
    private readonly double[] _namedShares;

    private FittedDevice(string device, IReadOnlyList<DeviceMode> modes, IReadOnlyList<RelativeClass> classes)
    {
        _device = device;
        _classes = classes;
        Scale = new(modes);
        _namedShares = new double[classes.Count];
    }

    /// <summary>The scale that makes the device's windows relative.</summary>
    public ModeScale Scale { get; }

    /// <summary>Fits the current specialists. Doubtful modes and windows that a specialist names do not count as usual.</summary>
    public static FittedDevice Of(string device, UsualChoice usual, IReadOnlyList<RelativeClass> classes)
    {
        var count = usual.Trusted.Sum(static mode => mode.Windows.Count);
        var isRare = usual.Trusted.ToLookup(mode => UsualChoice.IsRare(mode, count));
        var fitted = new FittedDevice(device, [.. isRare[false]], classes);
        foreach (var mode in isRare[true].Concat(usual.Later))
        {
            // A mode that gives hints may be the fault, until the device has come back from it.
            var named = fitted.Scale.Apply(mode.Windows).Count(row => fitted.NamesAny(row, withHints: mode == usual.Present));
            fitted = named < FaultShare * mode.Windows.Count ? new(device, [.. fitted.Scale.Modes, mode], classes) : fitted;
        }

        float[][] cleared = [.. usual.Doubtful.Where(window => !fitted.NamesAny(fitted.Scale.Apply(window.AsSpan()), withHints: true))];
        if (cleared.Length > 0)
        {
            fitted = new(device, fitted.Scale.With(cleared), classes);
        }

        if (usual.Old.Count >= UsualWindow.Fewest)
        {
            fitted.CountNamed(fitted.Scale.Apply(usual.Old));
        }

        return fitted;
    }

    /// <summary>The share of the usual windows older than an hour on which a class's borrowed specialist fires.</summary>
    public double NamedShare(int label) => _namedShares[label];

    /// <summary>
    /// Returns how far a relative row scores above a specialist's limit, within ±8. A positive result indicates the class. Returns 0
    /// without a specialist.
    /// </summary>
    public float Answer(int label, RelativeSpecialist? specialist, float[] row) =>
        specialist is null ? 0 : Math.Clamp(specialist.Score(row) - LimitOf(label, specialist), -Stage.Clip, Stage.Clip);

    /// <summary>Returns the sum of the answers of the site's own and the borrowed specialist.</summary>
    public float Answer(int label, float[] row) => Answer(label, _classes[label].Own, row) + Answer(label, _classes[label].Borrowed, row);

    private bool NamesAny(float[] row, bool withHints) =>
        Enumerable.Range(0, _classes.Count).Any(label => Answer(label, row) > 0 && (withHints || _classes[label].Covers(row)));

    private void CountNamed(float[][] old)
    {
        for (var label = 0; label < _classes.Count; label++)
        {
            // Among few windows, two or three stray ones would pass for a mode.
            var named = old.Count(row => Answer(label, _classes[label].Borrowed, row) > 0 && _classes[label].Covers(row));
            _namedShares[label] = named < DeviceMode.FewestWindows ? 0 : (double)named / old.Length;
        }
    }

    private float LimitOf(int label, RelativeSpecialist specialist)
    {
        if (!_limits.TryGetValue(specialist, out var limit))
        {
            var corrected = Scale.Apply(_classes[label].CorrectedAt(_device));
            limit = Math.Max(specialist.LimitAbove(Scale.Usual), specialist.LimitAbove(corrected));
            _limits[specialist] = limit;
        }

        return limit;
    }
}
