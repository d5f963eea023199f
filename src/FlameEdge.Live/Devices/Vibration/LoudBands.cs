namespace FlameEdge.Live.Devices.Vibration;

/// <summary>Tells loud windows from others while the checks still learn, because people may label a fault on the first day.</summary>
/// <param name="names">The values of a window.</param>
internal sealed class LoudBands(IReadOnlyList<string> names)
{
    // Twice the amplitude, as a difference of the logarithms of power.
    private const float Rise = 0.6f;

    // A fault stays loud for about this many windows.
    private const float Windows = 200;

    private readonly int[] _bands = [.. Enumerable.Range(0, names.Count).Where(value => BandWords.IsBand(names[value]))];
    private float[]? _calm;

    /// <summary>Takes a window. Returns true if one of its bands is far above its recent level.</summary>
    public bool Take(float[] window)
    {
        _calm ??= [.. window];
        var isLoud = false;
        foreach (var band in _bands)
        {
            var rise = window[band] - _calm[band];
            isLoud |= rise >= Rise;
            _calm[band] = float.IsNaN(rise) ? float.MaxNumber(_calm[band], window[band]) : _calm[band] + (rise / Windows);
        }

        return isLoud;
    }
}
