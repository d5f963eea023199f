using FlameEdge.Collaborative.Boosting;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>
/// The specialists fitted to one device. It has the device's scale, and for each specialist a limit above the scores of its usual windows.
/// </summary>
internal sealed class FittedDevice
{
    private readonly string _device;
    private readonly IReadOnlyList<RelativeClass> _classes;
    private readonly float[][] _usual;
    private readonly Dictionary<RelativeSpecialist, float> _limits = [];
    private readonly double[] _namedShares;

    private FittedDevice(string device, IReadOnlyList<float[]> usual, IReadOnlyList<RelativeClass> classes)
    {
        _device = device;
        _classes = classes;
        Scale = new(usual);
        _usual = Scale.Apply(usual);
        _namedShares = new double[classes.Count];
    }

    /// <summary>The scale that makes the device's windows relative.</summary>
    public OwnScale Scale { get; }

    /// <summary>Fits the current specialists. Doubtful windows on which a specialist fires do not count as usual.</summary>
    public static FittedDevice Of(string device, UsualChoice usual, IReadOnlyList<RelativeClass> classes)
    {
        var fitted = new FittedDevice(device, usual.Trusted, classes);
        float[][] cleared = [.. usual.Doubtful.Where(window => !fitted.NamesAny(fitted.Scale.Apply(window.AsSpan())))];
        if (cleared.Length > 0)
        {
            fitted = new(device, [.. usual.Trusted, .. cleared], classes);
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

    private bool NamesAny(float[] row) => Enumerable.Range(0, _classes.Count).Any(label => Answer(label, row) > 0);

    private void CountNamed(float[][] old)
    {
        for (var label = 0; label < _classes.Count; label++)
        {
            _namedShares[label] = (double)old.Count(row => Answer(label, _classes[label].Borrowed, row) > 0) / old.Length;
        }
    }

    private float LimitOf(int label, RelativeSpecialist specialist)
    {
        if (!_limits.TryGetValue(specialist, out var limit))
        {
            var corrected = Scale.Apply(_classes[label].CorrectedAt(_device));
            limit = Math.Max(specialist.LimitAbove(_usual), specialist.LimitAbove(corrected));
            _limits[specialist] = limit;
        }

        return limit;
    }
}
