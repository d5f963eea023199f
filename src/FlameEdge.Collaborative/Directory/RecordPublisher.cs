namespace FlameEdge.Collaborative.Directory;

/// <summary>Decides when a site sends its record. Changes trigger it, so that a stable fleet has little traffic (our design).</summary>
internal sealed class RecordPublisher(TimeProvider clock)
{
    private const double LeastDivergence = 0.05;

    // Recall is a mean over at most fifty rows, so changes of 0.1 are chance and would cause useless records.
    private const double LeastRecallChange = 0.2;
    private static readonly TimeSpan s_longest = TimeSpan.FromMinutes(10);
    private SiteRecord? _last;
    private DateTimeOffset _at;

    /// <summary>
    /// Until a class has this many rows, each new count is sent. A live site can then help as soon as it has enough rows.
    /// </summary>
    internal double CountedUpTo { get; init; }

    /// <summary>If set, a record is due as soon as the site can help with a further class by these rules.</summary>
    internal DirectorySettings? Rules { get; init; }

    /// <summary>The least time between two records.</summary>
    internal TimeSpan Pause { get; init; }

    /// <summary>True during the pause after a record. Setting the clock far back ends the pause.</summary>
    internal bool IsPausing => _last is not null && (clock.GetUtcNow() - _at).Duration() < Pause;

    /// <summary>
    /// True if <paramref name="record"/> should be sent; it then counts as the last one sent. A record is due after ten minutes, or if
    /// willingness or lineage changed. It is also due if a recall moved by more than 0.2, or the class distribution by JS / ln 2 above
    /// 0.05.
    /// </summary>
    public bool IsDue(SiteRecord record)
    {
        var now = clock.GetUtcNow();
        if (_last is not null && now - _at < s_longest && !Differs(_last, record) && !HasGrown(_last, record))
        {
            return false;
        }

        _last = record;
        _at = now;
        return true;
    }

    private IEnumerable<ulong> Offered(SiteRecord record) =>
        record.Classes.Where(known => Rules?.IsEnough(known) == true).Select(static known => known.LabelId);

    private bool HasGrown(SiteRecord last, SiteRecord record) =>
        last.HasRelative != record.HasRelative
        || Offered(record).Except(Offered(last)).Any()
        || record.Classes.Any(known =>
            (last.Classes.FirstOrDefault(former => former.LabelId == known.LabelId)?.Count ?? 0) is var before
            && before < CountedUpTo
            && known.Count > before
        );

    private static bool Differs(SiteRecord last, SiteRecord record)
    {
        if (
            last.IsWilling != record.IsWilling
            || last.Lineage != record.Lineage
            || last.Incarnation != record.Incarnation
            || last.InputContract != record.InputContract
        )
        {
            return true;
        }

        var before = last.Classes.ToDictionary(known => known.LabelId);
        var after = record.Classes.ToDictionary(known => known.LabelId);
        ulong[] labels = [.. before.Keys.Union(after.Keys).Order()];
        return Divergence.JensenShannon(
                [.. labels.Select(label => before.GetValueOrDefault(label)?.Count ?? 0)],
                [.. labels.Select(label => after.GetValueOrDefault(label)?.Count ?? 0)]
            ) / Math.Log(2)
                > LeastDivergence
            || labels.Any(label =>
                Math.Abs((before.GetValueOrDefault(label)?.Recall ?? 0) - (after.GetValueOrDefault(label)?.Recall ?? 0)) > LeastRecallChange
            );
    }
}
