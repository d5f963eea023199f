using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Writes the time and the bytes of a round into its record, and continues the run's totals.</summary>
/// <param name="top">The channel at the top of the graph.</param>
internal sealed class RoundCosts(RoleContext context, ChannelName top)
{
    private long? _lastEnd;

    /// <summary>Rounds a duration to tenths of a millisecond, which keeps the records short.</summary>
    public static double SecondsOf(TimeSpan time) => Math.Round(time.TotalSeconds, 4);

    /// <summary>Names each local channel whose bytes went through the broker in some rounds.</summary>
    public static IEnumerable<string> Doubts(IReadOnlyList<RoundResult> rounds) =>
        rounds
            .SelectMany(static round => round.Traffic?.Where(static one => one.Value.DetourUp + one.Value.DetourDown > 0) ?? [])
            .CountBy(static one => one.Key, StringComparer.Ordinal)
            .Select(one =>
                $"channel '{one.Key}' went through the broker in {one.Value} of {rounds.Count} rounds, because a direct way was blocked: "
                + "the agents' logs name the address to open"
            );

    /// <summary>Forgets the end of the last round, because another worker has recorded rounds since.</summary>
    public void Restart() => _lastEnd = null;

    /// <summary>Completes the record of a round that ends now.</summary>
    /// <param name="round">The record.</param>
    /// <param name="former">The record of the previous round; null for the first.</param>
    /// <param name="traffic">The bytes since the previous round ended.</param>
    /// <param name="storedSeconds">The time of the earlier rounds, in case a release without totals has recorded them.</param>
    public RoundResult AddTo(RoundResult round, RoundResult? former, IReadOnlyList<WorkerTraffic> traffic, double storedSeconds)
    {
        var since = _lastEnd is { } end ? context.Time.GetElapsedTime(end).TotalSeconds : round.Seconds;
        _lastEnd = context.Time.GetTimestamp();
        return round with
        {
            ElapsedSeconds = Math.Round((former?.ElapsedSeconds ?? storedSeconds) + since, 4),
            Traffic = ByChannel(traffic),
            WorkerTraffic = Totals([.. former?.WorkerTraffic ?? [], .. traffic]),
        };
    }

    private static List<WorkerTraffic> Totals(List<WorkerTraffic> entries) =>
        [
            .. entries
                .AggregateBy(
                    static entry => (entry.Worker, entry.Channel),
                    (WorkerTraffic?)null,
                    static (sum, entry) => sum?.Plus(entry) ?? entry
                )
                .Select(static sum => sum.Value!) // Each key has at least one entry.
                .OrderBy(static sum => sum.Worker, StringComparer.Ordinal)
                .ThenBy(static sum => sum.Channel, StringComparer.Ordinal),
        ];

    // The aggregator's end is left out, because it has the same bytes as the other ends.
    private Dictionary<string, ChannelBytes> ByChannel(IReadOnlyList<WorkerTraffic> traffic)
    {
        var ends = traffic.Where(static entry => !entry.IsAggregator).ToLookup(static entry => entry.Channel, StringComparer.Ordinal);
        return context
            .Job.Graph.Channels.Select(static channel => channel.Name)
            .Where(name => name == top || ends.Contains(name.Value))
            .ToDictionary(static name => name.Value, name => BytesOf(name, [.. ends[name.Value]]), StringComparer.Ordinal);
    }

    private ChannelBytes BytesOf(ChannelName name, List<WorkerTraffic> ends)
    {
        var isLocal = BackendOf(name) is var backend and not "mqtt" && backend != BackendOf(top);
        var blocked = ends.FindAll(end => isLocal && end.HasDetour);
        return new(ends.Sum(static end => end.Sent), ends.Sum(static end => end.Received))
        {
            IsLocal = isLocal,
            DetourUp = blocked.Sum(static end => end.Sent),
            DetourDown = blocked.Sum(static end => end.Received),
        };
    }

    private string BackendOf(ChannelName name) =>
        context.Job.Graph.Channels.First(channel => channel.Name == name).Backend ?? context.Job.Backend;
}
