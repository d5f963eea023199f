namespace FlameEdge.Live.Devices;

/// <summary>The long pauses of a device that ended by themselves, such as nights and weekends. They predict the next ones.</summary>
/// <param name="stored">The rests of an earlier run; null for none.</param>
internal sealed class Rests(Rest[]? stored)
{
    private const int MaxRests = 32;
    private const double Longer = 1.5;
    private static readonly TimeSpan s_slack = TimeSpan.FromHours(2);
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_week = TimeSpan.FromDays(7);

    /// <summary>The rests of the last week, the oldest first; null for none.</summary>
    public Rest[]? All { get; private set; } = stored;

    /// <summary>Records a rest. If there are too many, the shortest is dropped.</summary>
    public void Add(Rest rest)
    {
        var recent = (All ?? []).Where(other => (rest.From - other.From).Duration() <= s_week + s_slack).Append(rest);
        All = [.. recent.OrderBy(static one => one.Seconds).TakeLast(MaxRests).OrderBy(static one => one.From)];
    }

    /// <summary>How long a silence may last that begins at this time; zero if none is expected.</summary>
    /// <param name="isSending">True if messages without values come. A device that is off at night does not explain those.</param>
    public TimeSpan ExpectedAt(DateTimeOffset from, bool isSending)
    {
        if (All is null)
        {
            return TimeSpan.Zero;
        }

        var ofWeek = 0.0;
        var ofDay = 0.0;
        foreach (var rest in All)
        {
            var ago = from - rest.From;
            var days = Math.Round(ago / s_day);
            if (days < 1 || (isSending && !rest.IsSending) || (ago - (days * s_day)).Duration() > s_slack)
            {
                continue;
            }

            if (days * s_day == s_week)
            {
                ofWeek = Math.Max(ofWeek, rest.Seconds);
            }
            else if (ago.TotalSeconds - rest.Seconds <= (s_day + s_slack).TotalSeconds)
            {
                // After a weekend a night is expected, and not another weekend.
                ofDay = Math.Max(ofDay, rest.Seconds % s_day.TotalSeconds);
            }
        }

        return TimeSpan.FromSeconds(Longer * Math.Max(ofWeek, ofDay));
    }
}
