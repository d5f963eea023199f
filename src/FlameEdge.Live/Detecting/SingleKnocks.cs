namespace FlameEdge.Live.Detecting;

/// <summary>Finds a single burst that is far from usual. Where bursts are rare, one dropped tool would raise an alarm for hours.</summary>
internal sealed class SingleKnocks
{
    // The limit is learned from the windows just above it too, so those stay.
    private const double LeastOfLimit = 1.25;

    // A further one within this many windows is not hidden, so a fault that comes and goes is found.
    private const int Apart = 6;

    private int _calm = Apart;

    /// <summary>True if the checks must not see this window.</summary>
    /// <param name="ofLimit">Its score as a fraction of the limit; null if that is not known.</param>
    /// <param name="hasAlarm">True during an alarm, which a hidden window would interrupt.</param>
    public bool Hides(double? ofLimit, bool hasAlarm)
    {
        var isFar = ofLimit > LeastOfLimit;
        var isSingle = isFar && _calm == Apart && !hasAlarm;
        _calm = isFar ? 0 : Math.Min(_calm + (ofLimit is null ? 0 : 1), Apart);
        return isSingle;
    }
}
