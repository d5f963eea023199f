using FlameEdge.Channels;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Finds a worker's newest incarnation in the records that the broker still retains.</summary>
/// <param name="topics">The topics of presence.</param>
/// <param name="ownSign">The topic of this agent's heartbeat.</param>
/// <param name="originals">The retained messages that this agent has published.</param>
/// <param name="options">Provides the timeout for the broker's answer.</param>
internal sealed class FormerRuns(
    MqttLink control,
    TopicScheme topics,
    string ownSign,
    RetainedOriginals originals,
    MqttOptions options,
    TimeProvider time
)
{
    // The limit for waiting for retained messages, which may arrive after live ones. Some brokers never repeat them for an existing
    // subscription.
    private static readonly TimeSpan s_retainedBehind = TimeSpan.FromMilliseconds(500);

    private readonly Lock _gate = new();
    private SeenPresence[] _queries = [];

    /// <summary>
    /// Returns the newest incarnation on any of a worker's channels, read with one request. Returns 0 if there is none, or on timeout.
    /// </summary>
    public async Task<long> NewestAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken)
    {
        string[] notes = [.. ends.Select(end => topics.Record(end))];
        var query = new SeenPresence(notes);
        lock (_gate)
        {
            _queries = [.. _queries, query];
        }

        try
        {
            // Subscribe to this agent's heartbeat last, so that its arrival marks the end of the notes.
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

    /// <summary>Handles a worker's presence note.</summary>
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
