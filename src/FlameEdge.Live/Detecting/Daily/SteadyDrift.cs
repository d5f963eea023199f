namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The check <c>drift</c>: a value has moved steadily in one direction for nearly four weeks.</summary>
/// <remarks>
/// The other checks learn such a change as fast as it comes. This one compares the highest hour of each day with that of a week before.
/// </remarks>
/// <param name="names">The means.</param>
/// <param name="hours">The mean of each hour.</param>
internal sealed class SteadyDrift(string[] names, PastHours hours)
{
    private const int DaysOfWeek = 7;
    private const int ComparedDays = 2 * DaysOfWeek;

    // The load of a plant often grows for two or three weeks, so the drift must reach further back.
    private const int AllDays = 26;

    // Two working weeks have ten days, and one may be a holiday.
    private const int FewestMoved = 9;

    // A week must move a value by this part of its level, and by this many times the scatter of such changes.
    private const double LeastPart = 0.03;
    private const double TimesScatter = 2.5;

    private const int HoursApart = 6;

    private readonly (double Score, float Level, float Before)[] _found = new (double, float, float)[names.Length];
    private readonly long[] _acceptedUntil = new long[names.Length];
    private readonly float[] _last = Row.Unknown<float>(names.Length);
    private readonly long[] _rises = new long[names.Length];
    private readonly long[] _falls = new long[names.Length];
    private long _judgedAt;

    /// <summary>The highest score, whose limit is 1; NaN before three weeks are known.</summary>
    public double OfLimit { get; private set; } = double.NaN;

    /// <summary>Notes the means of a window. A value that seldom turns is a counter or a store that fills, and is not judged.</summary>
    public void Note(ReadOnlySpan<float> means)
    {
        for (var value = 0; value < means.Length; value++)
        {
            _rises[value] += means[value] > _last[value] ? 1 : 0;
            _falls[value] += means[value] < _last[value] ? 1 : 0;
            _last[value] = means[value];
        }
    }

    /// <summary>Judges the values at the start of an hour, four times a day.</summary>
    public void BeginHour()
    {
        if (hours.Present / HoursApart != _judgedAt)
        {
            Judge();
        }
    }

    /// <summary>Accepts the present drifts for four weeks.</summary>
    public void Accept()
    {
        for (var value = 0; value < names.Length; value++)
        {
            if (_found[value].Score > 0.5)
            {
                _acceptedUntil[value] = hours.Present + (PastHours.Weeks * PastHours.Week);
            }
        }

        Judge();
    }

    /// <summary>The values that drift, the clearest first.</summary>
    public IEnumerable<Finding> Findings() =>
        from value in Enumerable.Range(0, names.Length)
        let found = _found[value]
        where found.Score > 1
        orderby found.Score descending
        select new Finding(Check.Drift, names[value], found.Level, found.Before, found.Before) { Expected = found.Before };

    /// <inheritdoc cref="PastHours.Walk"/>
    public void Walk(StateWalk state)
    {
        state.OfValues<long>(_acceptedUntil);
        state.OfValues<long>(_rises);
        state.OfValues<long>(_falls);
        if (state.IsReading)
        {
            Judge();
        }
    }

    private static double ScoreOf(ReadOnlySpan<float> days, float level, int direction)
    {
        Span<float> changes = stackalloc float[AllDays - DaysOfWeek];
        for (var day = 0; day < changes.Length; day++)
        {
            var change = direction * (days[day] - days[day + DaysOfWeek]);
            changes[day] = float.IsNaN(change) ? 0 : change;
        }

        var newest = changes[0];
        var oldest = MiddleOf(changes[^DaysOfWeek..]);
        changes = changes[..ComparedDays];
        changes.Sort();
        var moved = changes[^FewestMoved..];

        // The value is back after a repair. Or it goes up and down, as the weather does; one day may be a holiday.
        if (moved[0] <= 0 || oldest < moved[0] / 2 || Math.Min(newest, changes[1]) < -moved[0] / 2)
        {
            return 0;
        }

        // The two largest changes may come from a holiday in the week before.
        var scatter = moved[^3] - moved[0];
        return moved[0] / Math.Max(LeastPart * Math.Abs(level), TimesScatter * scatter);
    }

    private void Judge()
    {
        _judgedAt = hours.Present / HoursApart;
        OfLimit = double.NaN;
        Span<float> days = stackalloc float[AllDays];
        for (var value = 0; value < names.Length; value++)
        {
            for (var day = 0; day < days.Length; day++)
            {
                days[day] = HighestOf(value, day);
            }

            var level = MiddleOf(days[..DaysOfWeek]);
            var before = MiddleOf(days.Slice(ComparedDays, DaysOfWeek));
            var isJudged =
                2 * Math.Min(_rises[value], _falls[value]) > Math.Max(_rises[value], _falls[value])
                && hours.Present >= _acceptedUntil[value];
            var score = isJudged ? ScoreOf(days, Math.Max(Math.Abs(level), Math.Abs(before)), level > before ? 1 : -1) : 0;
            _found[value] = (float.IsNaN(level - before) ? double.NaN : score, level, before);
            OfLimit = double.MaxNumber(OfLimit, _found[value].Score);
        }
    }

    // NaN sorts first, so this is NaN if most days are unknown.
    private static float MiddleOf(ReadOnlySpan<float> week)
    {
        Span<float> sorted = stackalloc float[DaysOfWeek];
        week.CopyTo(sorted);
        sorted.Sort();
        return sorted[DaysOfWeek / 2];
    }

    private float HighestOf(int value, int day)
    {
        var highest = float.NaN;
        for (var hour = 1; hour <= PastHours.Day; hour++)
        {
            highest = float.MaxNumber(highest, hours[(day * PastHours.Day) + hour, value]);
        }

        return highest;
    }
}
