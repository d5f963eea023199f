namespace FlameEdge.Live.Numbers;

/// <summary>Keeps earlier values of one device: at most 1024 moments, spread over the period that it covers.</summary>
/// <param name="reach">How far back; zero to remember nothing.</param>
internal sealed class PastValues(TimeSpan reach)
{
    private const int MaxCount = 1024;

    // A value that is a little older or younger serves as well. The history has one of each minute, at any second.
    private const int PartOfAge = 24;
    private static readonly TimeSpan s_near = TimeSpan.FromMinutes(5);
    private readonly List<(TimeSpan At, float[] Values)> _known = [];

    /// <summary>Moments that it remembers.</summary>
    public int Count => _known.Count;

    /// <summary>Adds the newest values.</summary>
    public void Add(TimeSpan at, float[] values)
    {
        if (reach == TimeSpan.Zero || (_known.Count > 0 && at - _known[^1].At < reach / MaxCount))
        {
            return;
        }

        _known.Add((at, values));
        var oldest = at - reach - Tolerance(reach);
        _known.RemoveRange(0, _known.FindIndex(one => one.At >= oldest));
    }

    /// <summary>Adds the values that another instance has from an earlier time.</summary>
    public void Complete(PastValues earlier) =>
        _known.InsertRange(0, earlier._known.TakeWhile(one => _known.Count == 0 || one.At < _known[0].At).ToList());

    /// <summary>The values that are nearest to a moment; null if none is near.</summary>
    /// <param name="at">Now.</param>
    /// <param name="age">How long before.</param>
    public float[]? Before(TimeSpan at, TimeSpan age)
    {
        if (_known.Count == 0)
        {
            return null;
        }

        var wanted = at - age;
        var after = _known.FindIndex(one => one.At >= wanted) is >= 0 and var found ? found : _known.Count - 1;
        var nearest = after > 0 && wanted - _known[after - 1].At < _known[after].At - wanted ? after - 1 : after;
        return (_known[nearest].At - wanted).Duration() <= Tolerance(age) ? _known[nearest].Values : null;
    }

    // Windows may be further apart than that: then half of their distance, as in training.
    private TimeSpan Tolerance(TimeSpan age)
    {
        var step = (_known[^1].At - _known[0].At) / Math.Max(1, _known.Count - 1);
        return TimeSpan.FromTicks(Math.Max(Math.Min(step.Ticks, age.Ticks) / 2, Math.Min(s_near.Ticks, age.Ticks / PartOfAge)));
    }
}
