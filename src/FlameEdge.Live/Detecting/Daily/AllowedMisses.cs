using System.Runtime.InteropServices;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The misses of accepted windows, in each value's own unit. They count until they have not come for four weeks.</summary>
/// <param name="count">The number of values.</param>
internal sealed class AllowedMisses(int count)
{
    // A miss may be this many times as large as an accepted one.
    private const double TimesAccepted = 1.5;
    private readonly Allowance[] _allowed = new Allowance[count];

    /// <summary>True if no miss is allowed.</summary>
    public bool IsEmpty => Array.TrueForAll(_allowed, static allowed => allowed.DaysLeft == 0);

    /// <summary>Allows a miss.</summary>
    public void Add(int value, double miss)
    {
        var most = (float)(TimesAccepted * miss);
        _allowed[value] = new(Math.Max(_allowed[value].Above, most), Math.Max(_allowed[value].Below, -most), LimitRule.MaxDays);
    }

    /// <summary>True if a miss is allowed.</summary>
    public bool Has(int value, double miss) => miss <= _allowed[value].Above && -miss <= _allowed[value].Below;

    /// <summary>Starts the four weeks of a value again.</summary>
    public void Renew(int value) => _allowed[value] = _allowed[value] with { DaysLeft = LimitRule.MaxDays };

    /// <summary>Takes back all allowances.</summary>
    public void Clear() => Array.Clear(_allowed);

    /// <summary>Lets a day pass.</summary>
    public void EndDay()
    {
        foreach (ref var allowed in _allowed.AsSpan())
        {
            allowed = allowed.DaysLeft > 1 ? allowed with { DaysLeft = allowed.DaysLeft - 1 } : default;
        }
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state) => state.Numbers<Allowance>(_allowed);

    // This is stored as it lies in memory, so its members keep their order.
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Allowance(float Above, float Below, int DaysLeft);
}
