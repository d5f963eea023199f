namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Recognises unusual behaviour that recurs at one time of the week, such as a cleaning run on Sundays.</summary>
internal sealed class WeeklyHabits
{
    private const int FewestWeeks = 2;

    // The scores of equal events differ, because the limits are higher in the first weeks.
    private const double Margin = 2;

    private static readonly string[] s_names = ["score"];

    private readonly PastHours _scores = new(1);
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
    public bool Take(double ofLimit, bool isLearned)
    {
        if (isLearned)
        {
            _scores[0, 0] = float.MaxNumber(_scores[0, 0], (float)ofLimit);
        }

        return ofLimit <= _tolerated;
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
        for (var week = 1; week <= PastHours.Weeks; week++)
        {
            if (Around(week * PastHours.Week) is > 1 and var score)
            {
                weeks++;
                highest = Math.Max(highest, score);
            }
        }

        var isDaily = Around(PastHours.Day) > 1 || Around(PastHours.Week + PastHours.Day) > 1;
        _tolerated = weeks >= FewestWeeks && !isDaily ? Margin * highest : 0;
    }

    private float Around(int back) => float.MaxNumber(_scores[back, 0], float.MaxNumber(_scores[back - 1, 0], _scores[back + 1, 0]));
}
