namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Recognises unusual behaviour that recurs at one time of the week, such as a cleaning run on Sundays.</summary>
internal sealed class WeeklyHabits
{
    private const int FewestWeeks = 2;

    // The scores of equal events differ, because the limits are higher in the first weeks.
    private const double Margin = 2;

    // A float holds 24 bits exactly, so further fields share these.
    private const int Bits = 24;

    private static readonly string[] s_names = ["score", "gross fields"];
    private readonly PastHours _scores = new(s_names.Length);
    private int _fields;
    private double _tolerated;

    /// <inheritdoc cref="PastHours.Open"/>
    public void Open() => _scores.Open();

    /// <inheritdoc cref="PastHours.MoveTo"/>
    public void MoveTo(long hour)
    {
        _scores.MoveTo(hour);
        Review();
    }

    /// <summary>Notes a window's highest score, as a fraction of its limit. Returns true if that is a habit at this time.</summary>
    /// <param name="grossFields">A habit excuses only the fields that it has made gross before.</param>
    public bool Take(double ofLimit, ulong grossFields, bool isLearned)
    {
        var fields = (int)((grossFields | (grossFields >> Bits) | (grossFields >> (2 * Bits))) % (1 << Bits));
        if (isLearned)
        {
            _scores[0, 0] = float.MaxNumber(_scores[0, 0], (float)ofLimit);
            _scores[0, 1] = (int)_scores[0, 1] | fields;
        }

        return ofLimit <= _tolerated && (ofLimit <= DailyBand.GrossLimits || (fields & ~_fields) == 0);
    }

    /// <inheritdoc cref="PastHours.Forget"/>
    public void Forget(long first, long last)
    {
        _scores.Forget(first, last);
        Review();
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Values(s_names);
        _scores.Walk(state);
        Review();
    }

    private void Review()
    {
        var weeks = 0;
        var highest = 0f;
        var seen = _fields = 0;
        for (var week = 1; week <= PastHours.Weeks; week++)
        {
            if (Around(week * PastHours.Week) is > 1 and var score)
            {
                weeks++;
                highest = Math.Max(highest, score);
                var fields =
                    FieldsAt((week * PastHours.Week) - 1) | FieldsAt(week * PastHours.Week) | FieldsAt((week * PastHours.Week) + 1);
                _fields |= seen & fields;
                seen |= fields;
            }
        }

        var isDaily = Around(PastHours.Day) > 1 || Around(PastHours.Week + PastHours.Day) > 1;
        _tolerated = weeks >= FewestWeeks && !isDaily ? Margin * highest : 0;
    }

    // Older versions have not stored the fields.
    private int FieldsAt(int back) => _scores[back, 0] > 1 && float.IsNaN(_scores[back, 1]) ? -1 : (int)_scores[back, 1];

    private float Around(int back) => float.MaxNumber(_scores[back, 0], float.MaxNumber(_scores[back - 1, 0], _scores[back + 1, 0]));
}
