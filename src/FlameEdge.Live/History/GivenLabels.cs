using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.History;

/// <summary>Finds the periods of a device that people have labelled with a class.</summary>
internal static class GivenLabels
{
    // This many labels fit into three messages.
    private const int MaxCount = 100;

    /// <summary>
    /// The newest labels that overlap a period, the oldest first. An answer inside another answer's period splits that period.
    /// </summary>
    /// <param name="answers">The kept answers of one device.</param>
    public static IReadOnlyList<LiveLabel> Of(IEnumerable<StoredAnswer> answers, DateTimeOffset from, DateTimeOffset to)
    {
        var rows = answers.SelectMany(static answer => answer.Times.Select(time => (Time: time, Answer: answer)));
        List<LiveLabel> labels = [];
        StoredAnswer? last = null;
        foreach (var row in rows.OrderBy(static row => row.Time))
        {
            var time = DateTimeOffset.FromUnixTimeMilliseconds(row.Time);
            if (last is not null && IsSame(row.Answer, last))
            {
                labels[^1] = labels[^1] with { To = time, Rows = labels[^1].Rows + 1 };
            }
            else
            {
                labels.Add(new(time, time, row.Answer.Class, 1));
            }

            last = row.Answer;
        }

        return [.. labels.Where(label => label.To >= from && label.From <= to).TakeLast(MaxCount)];
    }

    private static bool IsSame(StoredAnswer one, StoredAnswer other) =>
        ReferenceEquals(one, other) || (one.PartOf is not null && one.PartOf == other.PartOf && one.Class == other.Class);
}
