namespace FlameEdge.Live.Numbers;

/// <summary>Keeps earlier values of one device: at most 1024 moments, spread over the period that it covers.</summary>
/// <param name="reach">How far back values are kept; zero to keep none.</param>
internal sealed class PastValues(TimeSpan reach)
{
    private const int MaxCount = 1024;

    // A slightly older or newer value serves as well. The history has one value per minute, at any second of it.
    private const int PartOfAge = 24;
    private static readonly TimeSpan s_near = TimeSpan.FromMinutes(5);
    private readonly List<(TimeSpan At, float[] Values)> _known = [];

    /// <summary>The number of moments that are kept.</summary>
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

    /// <summary>Finds the values nearest to an earlier time; null if none is near enough.</summary>
    /// <param name="at">The present time.</param>
    /// <param name="age">How long ago the wanted time was.</param>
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

    // If windows are far apart, the tolerance grows to half of the time between them, as in training.
    private TimeSpan Tolerance(TimeSpan age)
    {
        var step = (_known[^1].At - _known[0].At) / Math.Max(1, _known.Count - 1);
        return TimeSpan.FromTicks(Math.Max(Math.Min(step.Ticks, age.Ticks) / 2, Math.Min(s_near.Ticks, age.Ticks / PartOfAge)));
    }
}
