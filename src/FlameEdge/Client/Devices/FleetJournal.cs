using FlameEdge.Channels;
using FlameEdge.Live.Journal;

namespace FlameEdge.Client.Devices;

/// <summary>Reads the journals of several agents side by side.</summary>
/// <param name="timeout">The longest wait for an agent's next page.</param>
internal sealed class FleetJournal(ILiveBoard live, TimeSpan timeout, TimeProvider time)
{
    // Each takes two subscriptions, and AWS IoT Core allows a client 50.
    private const int AtOnce = 8;

    /// <summary>The whole journal of an agent as a source.</summary>
    public static DeviceId Of(string agent) => new(new(agent), LiveTopic.All, LiveTopic.All);

    /// <summary>The entries of all agents, the oldest first.</summary>
    public static IEnumerable<(string Agent, JournalEntry Entry)> Merged(IEnumerable<JournalReading> readings) =>
        from reading in readings
        from entry in reading.Entries.Reverse()
        orderby entry.Time
        select (reading.Agent, entry);

    /// <param name="sources">One source for each agent. A lost agent is not asked.</param>
    /// <param name="most">The most entries of each agent.</param>
    /// <exception cref="Diagnostics.ChannelException">The broker does not let this program ask or read.</exception>
    public async Task<IReadOnlyList<JournalReading>> ReadAsync(
        IReadOnlyList<(DeviceId Source, bool IsLost)> sources,
        TimeSpan length,
        int most,
        CancellationToken cancellationToken
    )
    {
        var readings = new JournalReading[sources.Count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken };
        await Parallel.ForAsync(0, sources.Count, options, async (index, token) =>
        {
            var (source, isLost) = sources[index];
            readings[index] = isLost
                ? new(source.Agent.Value, [])
                {
                    Problem = "is lost, and only it has its journal; check that it runs and reaches the broker",
                }
                : await new JournalReader(live, source, timeout, time).ReadAsync(length, most, token);
        });
        return [.. readings.OrderBy(static reading => reading.Agent, StringComparer.Ordinal)];
    }
}
