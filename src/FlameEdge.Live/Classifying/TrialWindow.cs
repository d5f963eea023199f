using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Classifying;

/// <summary>A recent window on which a new model is compared with the current one.</summary>
/// <param name="Input">What the models take.</param>
internal sealed record TrialWindow(float[] Input)
{
    /// <summary>True if the window had no alarm, and people have neither labelled it nor marked it as unusual.</summary>
    public bool IsUsual { get; init; }

    /// <summary>The alarm for a class that the window had; null for none, or if people have corrected or labelled that time.</summary>
    public (string Level, DateTimeOffset Since)? Alarm { get; init; }

    /// <summary>The classes of a picture or clip that both models have seen already; null for a stored window.</summary>
    public (string Old, string? New)? Classes { get; init; }

    /// <summary>Joins a device's windows with what the monitor and people made of them.</summary>
    /// <param name="rows">The windows, oldest first.</param>
    /// <param name="states">The device's states of that time, oldest first.</param>
    /// <param name="answers">People's answers about the device.</param>
    public static IEnumerable<TrialWindow> Of(
        string level,
        IEnumerable<HistoryRow> rows,
        IReadOnlyList<LiveEarlierState> states,
        IReadOnlyList<StoredAnswer> answers
    )
    {
        var labelled = answers.Where(static one => one.Times.Length > 0).Select(static one => (one.Times.Min(), one.Times.Max())).ToList();
        DateTimeOffset? since = null;
        var next = 0;
        foreach (var row in rows)
        {
            for (; next < states.Count && states[next].Time <= row.Time; next++)
            {
                since = states[next].Kind == LiveAlarm.Kinds[(int)CauseKind.Class] ? since ?? states[next].Time : null;
            }

            var time = row.Time.ToUnixTimeMilliseconds();
            var isLabelled = labelled.Exists(((long From, long To) period) => time >= period.From && time <= period.To);
            yield return new(row.Samples ?? row.Values)
            {
                IsUsual = !row.IsUnusual && !isLabelled,
                Alarm = row.IsUnusual && !isLabelled && since is { } began ? (level, began) : null,
            };
        }
    }
}
