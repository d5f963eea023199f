using System.Runtime.InteropServices;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The limit of a check that learns once a day.</summary>
/// <param name="rule">Computes the limit from the days' highest scores.</param>
/// <param name="settings">How often a false alarm may come.</param>
/// <param name="isAtOnce">True if a score counts however briefly it lasts.</param>
internal sealed class CheckLimit(LimitRule rule, DetectorSettings settings, bool isAtOnce = false)
{
    // Keeps the logarithm finite.
    private const double LeastScore = 1e-3;

    // Otherwise gross faults on two of the first days would lift the limit above all later ones.
    private const double MostLimits = 3;
    private readonly List<double> _days = [];
    private HeldLevel? _held;
    private int _allDays;
    private double _highest;

    /// <summary>The limit; NaN until a day is over.</summary>
    public double Value { get; private set; } = double.NaN;

    /// <summary>The median of the days' highest scores; NaN until a day is over.</summary>
    public double Ordinary { get; private set; } = double.NaN;

    /// <summary>The number of days that it has seen.</summary>
    public int Days => _allDays;

    /// <summary>Counts a score for the day's highest, if it lasts long enough for an alarm.</summary>
    public void Count(double score, TimeSpan age)
    {
        _held ??= new(isAtOnce ? TimeSpan.Zero : settings.RaiseAfter);
        _highest = Math.Max(_highest, _held.Update(Math.Max(double.MinNumber(score, MostLimits * Value), LeastScore), age));
    }

    /// <summary>Forgets the scores of this day.</summary>
    public void DropDay() => _highest = 0;

    /// <summary>Ends a day. The first one has no scores, and counts as 1 if the rule says so.</summary>
    public void EndDay()
    {
        if ((_allDays == 0 && rule.CountsFirstDay) || _highest > 0)
        {
            _days.Keep(_allDays++ == 0 && rule.CountsFirstDay ? 0 : Math.Log(_highest), LimitRule.MaxDays);
            Fit();
        }

        _highest = 0;
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        CollectionsMarshal.SetCount(_days, state.Count(_days.Count, LimitRule.MaxDays));
        state.Numbers(CollectionsMarshal.AsSpan(_days));
        state.Number(ref _allDays);
        state.Number(ref _highest);
        Fit();
    }

    private void Fit()
    {
        Value = _days.Count == 0 ? double.NaN : rule.Of(_days, _allDays, settings.FalseAlarmsPerWeek);
        Ordinary = _days.Count == 0 ? double.NaN : Math.Exp(Quantiles.At<double>([.. _days.Order()], 0.5));
    }
}
