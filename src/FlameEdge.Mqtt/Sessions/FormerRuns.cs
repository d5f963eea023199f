using FlameEdge.Channels;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Finds the newest run of a worker whose presence is still posted at the broker.</summary>
/// <param name="control">The control connection.</param>
/// <param name="topics">The topics of presence.</param>
/// <param name="ownSign">The topic of this agent's heartbeat.</param>
/// <param name="originals">The retained messages that this agent has published.</param>
/// <param name="options">How long the broker has to answer.</param>
/// <param name="time">The clock.</param>
internal sealed class FormerRuns(
    MqttLink control,
    TopicScheme topics,
    string ownSign,
    RetainedOriginals originals,
    MqttOptions options,
    TimeProvider time
)
{
    // Retained messages may arrive after live ones. Some brokers do not repeat them for a known subscription, so this limits the delay of a
    // start.
    private static readonly TimeSpan s_retainedBehind = TimeSpan.FromMilliseconds(500);

    private readonly Lock _gate = new();
    private SeenPresence[] _queries = [];

    /// <summary>
    /// The newest incarnation on any of a worker's ends, read with one request. Returns 0 if there is none, or on timeout.
    /// </summary>
    public async Task<long> NewestAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken)
    {
        string[] notes = [.. ends.Select(end => topics.Here(end, end.Agent, end.Self))];
        var query = new SeenPresence(notes);
        lock (_gate)
        {
            _queries = [.. _queries, query];
        }

        try
        {
            // Subscribe to the own heartbeat last.
            await control.SubscribeAsync([.. notes, ownSign], cancellationToken);
            await control.PublishAsync(ownSign, originals.Find(ownSign), retain: true, cancellationToken);
            await query.Answered.WaitAsync(options.ConnectTimeout, time, cancellationToken);
            await query.Read.WaitAsync(s_retainedBehind, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            // The notes may have arrived even without an echo.
        }
        finally
        {
            lock (_gate)
            {
                _queries = [.. _queries.Where(other => other != query)];
            }

            await control.UnsubscribeAsync([.. notes, ownSign], cancellationToken);
        }

        return query.Incarnation;
    }

    /// <summary>A worker's note has come.</summary>
    public void Take(string topic, byte[] note)
    {
        foreach (var query in _queries)
        {
            query.Take(topic, note);
        }
    }

    /// <summary>Handles the echo of this agent's heartbeat.</summary>
    public void Echo(bool isRetained)
    {
        foreach (var query in _queries)
        {
            query.Echo(isRetained);
        }
    }
}
