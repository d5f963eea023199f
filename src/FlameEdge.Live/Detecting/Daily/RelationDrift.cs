using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The part of <c>drift</c> for values that follow a load: for two weeks one has moved away from what the others predict.</summary>
/// <remarks>The present model learns such a change as fast as it comes. So this uses a copy that is two to four weeks old.</remarks>
/// <param name="own">How many inputs are the device's own means.</param>
/// <param name="inputs">The number of inputs.</param>
/// <param name="settings">How often a false alarm may come.</param>
internal sealed class RelationDrift(int own, int inputs, DetectorSettings settings)
{
    private const int DaysOfCopy = 14;
    private const int Days = DaysOfCopy + 1;
    private const int DaysOfLevel = 3;

    // At one false alarm a week the miss needs this many deviations, and one more for a tenth of that rate.
    private const double LeastSize = 2.5;

    // It must be this part of the value, and each of two weeks must have added this part of it.
    private const double LeastPart = 0.03;
    private const double PartOfWeek = 0.2;

    // A season moves several values. So the others must be near their old means, and most of them must fit. Both are in deviations.
    private const double OthersWithin = 2;
    private const double OthersFit = 1;

    // The miss must be this many times the largest one of an ordinary day, of the two months before the drift.
    private const double TimesOrdinary = 2;
    private const int OrdinaryDays = 60;

    // The recent miss takes longer than a weekend, which shows no wear.
    private const double RecentDays = 2.5;

    // The copies of the model, the mean inputs of the last days and their largest misses, each with the oldest first.
    private readonly List<OldRelation> _copies = [];
    private readonly List<double[]> _days = [];
    private readonly List<float> _largest = [];
    private readonly double[] _sums = new double[inputs];
    private double _windows;
    private double _recent;

    /// <summary>The drift that was found.</summary>
    public HeldDrift Held { get; } = new();

    /// <summary>True once two weeks can be compared with an older model.</summary>
    public bool IsReady => _copies.Count == 2 && _days.Count == Days;

    /// <summary>True if an old model misses by much on most days, as it does when the seasons move the values.</summary>
    public bool IsSeasonal => TimesOrdinary * Ordinary > LeastSize;

    private double Ordinary => _largest.Count > DaysOfCopy ? Quantiles.At<float>([.. _largest.SkipLast(DaysOfCopy).Order()], 0.5) : 0;

    /// <summary>The drifting value's level on the last days, and its prediction.</summary>
    public (double Is, double Expected) Levels()
    {
        var level = MiddleOf(daysAgo: 0, day => day[Held.Value]);
        return (level, level - LevelOf(Held.Value, daysAgo: 0));
    }

    /// <summary>Notes a window that has all inputs.</summary>
    /// <param name="partOfDay">The part of a day that the window covers.</param>
    public void Take(ReadOnlySpan<double> window, double partOfDay)
    {
        _windows++;
        TensorPrimitives.Add(_sums, window, _sums);
        if (Held.IsOn)
        {
            _recent += Math.Min(1, partOfDay / RecentDays) * (_copies[0].MissOf(Held.Value, window) - _recent);
            if (Held.PartOf(_recent) < HeldDrift.Back)
            {
                Restart();
            }
        }
    }

    /// <summary>Ends a drift whose value is back, and forgets its days. They would be found again.</summary>
    public void Restart()
    {
        if (Held.Value >= 0)
        {
            Held.Clear();
            _days.Clear();
            Array.Clear(_sums);
            _windows = 0;
        }
    }

    /// <summary>Judges the day.</summary>
    /// <param name="isKnownFault">True while people or a model call the alarm a fault.</param>
    public void EndDay(RelationModel model, bool isKnownFault)
    {
        if (_windows == 0)
        {
            return;
        }

        _days.Keep(Array.ConvertAll(_sums, sum => sum / _windows), Days);
        Array.Clear(_sums);
        _windows = 0;
        if (Held.IsOn)
        {
            Held.Follow(LevelOf(Held.Value, daysAgo: 0), isKnownFault ? 0 : 1);
        }
        else if (IsReady && Held.Value < 0)
        {
            Find();
        }

        if (Held.Value < 0 && _copies.Count > 0 && _days.Count >= DaysOfLevel)
        {
            _largest.Keep((float)Enumerable.Range(0, own).Select(SizeOf).Aggregate(0.0, double.MaxNumber), OrdinaryDays + DaysOfCopy);
        }

        if (Held.Value < 0 && model.Days % DaysOfCopy == 0)
        {
            _copies.Keep(OldRelation.Of(model, own, inputs), 2);
        }
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.List(_copies, 2, () => new(own, inputs), copy => copy.Walk(state));
        state.List(_days, Days, () => new double[inputs], day => state.Numbers<double>(day));
        state.List(_largest);
        state.Numbers<double>(_sums);
        state.Number(ref _windows);
        state.Number(ref _recent);
        Held.Walk(state, IsReady ? own : 0);
    }

    private void Find()
    {
        var least = Math.Max(LeastSize - Math.Log10(Math.Min(1, settings.FalseAlarmsPerWeek)), TimesOrdinary * Ordinary);
        var found = Enumerable.Range(0, own).Where(value => SizeOf(value) > least && Grows(value) && IsAlone(value));
        if (found.OrderByDescending(SizeOf).ToList() is [var drifting, ..])
        {
            _recent = LevelOf(drifting, daysAgo: 0);
            Held.Begin(drifting, _recent);
        }
    }

    private bool Grows(int value)
    {
        var now = LevelOf(value, daysAgo: 0);
        var weekAgo = LevelOf(value, daysAgo: 7) / now;
        var first = LevelOf(value, Days - DaysOfLevel) / now;
        return Math.Abs(now) > LeastPart * Math.Abs(_days[^1][value])
            && _copies[0].MissOf(value, _days[^1]) / now > 1 - PartOfWeek
            && Math.Min(1 - weekAgo, weekAgo - first) > PartOfWeek;
    }

    private bool IsAlone(int value)
    {
        var others = Enumerable.Range(0, own).Where(other => other != value).ToList();
        return _copies[0].Explains(value)
            && others.TrueForAll(other => _copies[0].DistanceOf(other, MiddleOf(0, day => day[other])) < OthersWithin)
            && 2 * others.Count(other => SizeOf(other) > OthersFit) <= others.Count;
    }

    private double SizeOf(int value) => Math.Abs(LevelOf(value, daysAgo: 0)) / _copies[0].SpreadOf(value);

    private double LevelOf(int value, int daysAgo) => MiddleOf(daysAgo, day => _copies[0].MissOf(value, day));

    private double MiddleOf(int daysAgo, Func<double[], double> numberOf) =>
        _days.SkipLast(daysAgo).TakeLast(DaysOfLevel).Select(numberOf).Order().ElementAt(DaysOfLevel / 2);
}
