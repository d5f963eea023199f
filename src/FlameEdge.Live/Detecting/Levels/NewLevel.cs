using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting.Levels;

/// <summary>Follows a value that was accepted outside its usual band, to see whether it stays there. Times are ticks of UTC.</summary>
internal sealed class NewLevel
{
    // The first and last windows of an alarm may show the old level.
    private const double Outside = 0.05;

    // The checks learn a level anew only if it is this many halves of the old band from its middle.
    private const double FarFromBand = 1.2;

    // A value is back at the old level within this many halves of the old band. A spike beyond that is no return.
    private const double NearBand = 1.25;

    private int _place;
    private double _border;
    private (double Middle, double Half) _old;
    private double _side;
    private long _from;
    private long _to;
    private long _steadyFrom;
    private bool _isBroken;
    private string[] _moved = [];

    /// <summary>When the value reached the level.</summary>
    public DateTimeOffset From => TimeOf(_from);

    /// <summary>When it was last there.</summary>
    public DateTimeOffset To => TimeOf(_to);

    /// <summary>True if the value has left the level for a day, and has come to it again.</summary>
    public bool IsBroken => _isBroken;

    /// <summary>All values whose accepted windows were outside their bands.</summary>
    public IReadOnlyCollection<string> Moved => _moved;

    /// <summary>The level of the value that has moved furthest; null if most windows were within all bands.</summary>
    /// <param name="bands">The bands before the acceptance.</param>
    /// <param name="names">The values of a window.</param>
    /// <param name="change">What was accepted.</param>
    public static NewLevel? Of(DailyBands bands, IReadOnlyList<string> names, AcceptedChange change)
    {
        // The older windows may belong to another fault of the same value.
        float[][] windows = [.. change.Windows.Skip(change.Windows.Count / 2)];
        var levels = names.Select((name, place) => Of(place, bands.BandOf(name), windows)).ToList();
        var furthest = levels.DefaultIfEmpty().MaxBy(static level => Math.Abs(level.Distance));
        if (Math.Abs(furthest.Distance) <= 1)
        {
            return null;
        }

        var (middle, half) = bands.BandOf(names[furthest.Place]);
        return new()
        {
            _place = furthest.Place,
            _old = (middle, half),
            _side = Math.Sign(furthest.Distance),
            _border = middle + (half * (furthest.Distance + Math.Sign(furthest.Distance)) / 2),
            _from = change.From.UtcTicks,
            _to = change.To.UtcTicks,
            _steadyFrom = furthest.IsApart && Math.Abs(furthest.Distance) > FarFromBand ? change.SteadyFrom.UtcTicks : long.MaxValue,
            _moved = [.. levels.Where(static level => level.IsApart).Select(level => names[level.Place])],
        };
    }

    /// <summary>True if both are levels of the same value, on the same side of its band.</summary>
    public bool IsLike(NewLevel other) => _place == other._place && _side * other._side > 0;

    /// <summary>True if the value has not been at the old level for this time.</summary>
    public bool IsSteadyFor(TimeSpan time) => _steadyFrom <= _to - time.Ticks;

    /// <summary>Notes a window. Returns whether it is at the level; null if it lacks the value.</summary>
    public bool? Take(ReadOnlySpan<float> window, DateTimeOffset utc, TimeSpan day)
    {
        if (_place < 0 || _place >= window.Length || float.IsNaN(window[_place]))
        {
            return null;
        }

        var isThere = _side * (window[_place] - _border) > 0;
        if (isThere)
        {
            _isBroken |= _steadyFrom == long.MaxValue && utc - To > day;
            _to = utc.UtcTicks;
        }
        else if (Math.Abs(window[_place] - _old.Middle) < NearBand * _old.Half)
        {
            _steadyFrom = long.MaxValue;
        }

        return isThere;
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state, string[] names)
    {
        var isMoved = Array.ConvertAll(names, name => _moved.Contains(name));
        state.Number(ref _place);
        state.Number(ref _border);
        state.Number(ref _old.Middle);
        state.Number(ref _old.Half);
        state.Number(ref _side);
        state.Number(ref _from);
        state.Number(ref _to);
        state.Number(ref _steadyFrom);
        state.Number(ref _isBroken);
        state.OfValues<bool>(isMoved);
        _moved = [.. names.Where((_, place) => isMoved[place])];
    }

    private static DateTimeOffset TimeOf(long ticks) => new(Math.Clamp(ticks, 0, DateTimeOffset.MaxValue.UtcTicks), TimeSpan.Zero);

    // The distance is that of the median, in halves of the band.
    private static (int Place, double Distance, bool IsApart) Of(int place, (double Middle, double Half) band, float[][] windows)
    {
        var distances = windows.Where(window => place < window.Length).Select(window => (window[place] - band.Middle) / band.Half);
        double[] sorted = [.. distances.Where(double.IsFinite).DefaultIfEmpty().Order()];
        var isApart = Quantiles.At<double>(sorted, Outside) > 1 || Quantiles.At<double>(sorted, 1 - Outside) < -1;
        return (place, Quantiles.At<double>(sorted, 0.5), isApart);
    }
}
