using FlameEdge.Collaborative.Roles;
using FlameEdge.Mqtt.Metering;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Canoe.Broker;

/// <summary>
/// Polls a relay's counters while a job runs, to measure the traffic between two moments. It covers all clients, topics and directions.
/// </summary>
internal static class WireWindow
{
    // A fifth of a batch's duration in a measured run, so that neither end of the measurement is off by one batch.
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Measures from the end of a site's warm-up until it has learned the given batches; null if the job ended earlier.</summary>
    /// <param name="relay">The relay in front of the broker.</param>
    /// <param name="events">The path of the site's growing events file.</param>
    /// <param name="batches">The number of batches after the warm-up.</param>
    /// <param name="cancellationToken">Is cancelled when the job is over.</param>
    public static async Task<BrokerBytes?> OfBatchesAsync(
        BrokerRelay relay,
        string events,
        int batches,
        CancellationToken cancellationToken
    )
    {
        var start = relay.Bytes;
        var isWarm = false;
        while (!cancellationToken.IsCancellationRequested)
        {
            var before = relay.Bytes;
            var recorded = Read(events);
            if (recorded.Any(entry => entry.Event == "score" && entry.Batch == batches - 1))
            {
                return BrokerBytes.Of(Between(start, relay.Bytes));
            }

            // On a busy machine a poll may be late. The previous poll is used as the start, so that the whole first batch is counted.
            isWarm |= recorded.Any(entry => entry.Event == "warm");
            if (!isWarm)
            {
                start = before;
            }

            await PauseAsync(cancellationToken);
        }

        return null;
    }

    /// <summary>Measures the rounds of a federated job, from the first model that is sent to the last one that arrives.</summary>
    public static async Task<BrokerBytes?> OfModelsAsync(BrokerRelay relay, CancellationToken cancellationToken)
    {
        var start = relay.Bytes;
        var end = relay.Bytes;
        do
        {
            await PauseAsync(cancellationToken);
            var seen = relay.Bytes;
            if (BrokerBytes.Of(seen).Model == 0)
            {
                start = seen;
            }

            if (BrokerBytes.Of(seen).Model > BrokerBytes.Of(end).Model)
            {
                end = seen;
            }
        } while (!cancellationToken.IsCancellationRequested);

        return BrokerBytes.Of(end).Model == 0 ? null : BrokerBytes.Of(Between(start, end));
    }

    private static Dictionary<WireKind, long> Between(IReadOnlyDictionary<WireKind, long> start, IReadOnlyDictionary<WireKind, long> end) =>
        end.ToDictionary(pair => pair.Key, pair => pair.Value - start.GetValueOrDefault(pair.Key));

    private static Task PauseAsync(CancellationToken cancellationToken) =>
        Task.Delay(s_pollInterval, TimeProvider.System, cancellationToken).IgnoreCancellationAsync();

    // The last line may be incomplete. The next poll reads it whole.
    private static CanoeEvent[] Read(string events)
    {
        if (!File.Exists(events))
        {
            return [];
        }

        using var file = new StreamReader(new FileStream(events, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return
        [
            .. file.ReadToEnd().Split('\n').Select(line => CanoeEvent.Read(System.Text.Encoding.UTF8.GetBytes(line))).OfType<CanoeEvent>(),
        ];
    }
}
