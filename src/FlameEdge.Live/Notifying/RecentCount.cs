namespace FlameEdge.Live.Notifying;

/// <summary>A count that returns to zero a day after it last grew.</summary>
internal sealed record RecentCount(int Count, DateTimeOffset Time)
{
    public static int Of(RecentCount? count, DateTimeOffset now) =>
        count is not null && (now - count.Time).Duration() < TimeSpan.FromDays(1) ? count.Count : 0;

    public static RecentCount Add(RecentCount? count, int more, DateTimeOffset now) => new(Of(count, now) + more, now);
}
