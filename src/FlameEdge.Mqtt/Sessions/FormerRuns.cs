using FlameEdge.Channels;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Finds the newest run of a worker whose presence is still posted at the broker.</summary>
/// <param name="control">The control connection.</param>
/// <param name="topics">The topics of presence.</param>
/// <param name="ownSign">The topic of this agent's life sign.</param>
/// <param name="book">What should stand at the broker.</param>
/// <param name="options">How long the broker has to answer.</param>
/// <param name="time">The clock.</param>
internal sealed class FormerRuns(
    MqttLink control,
    TopicScheme topics,
    string ownSign,
    RetainedOriginals book,
    MqttOptions options,
    TimeProvider time
)
{
    // Retained messages may come behind live ones. Brokers that do not repeat them for a known subscription must not delay a start by more than this.
    private static readonly TimeSpan s_retainedBehind = TimeSpan.FromMilliseconds(500);

    private readonly Lock _gate = new();
    private SeenPresence[] _looking = [];

    /// <summary>The incarnation of the newest run on any of a worker's ends; 0 for none, or where the broker does not answer in time. One question for all of them.</summary>
    public async Task<long> NewestAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken)
    {
        string[] notes = [.. ends.Select(end => topics.Here(end, end.Agent, end.Self))];
        var look = new SeenPresence(notes);
        lock (_gate)
        {
            _looking = [.. _looking, look];
        }

        try
        {
            // Our own life sign is asked for last.
            await control.SubscribeAsync([.. notes, ownSign], cancellationToken);
            await control.PublishAsync(ownSign, book.Find(ownSign), retain: true, cancellationToken);
            await look.Answered.WaitAsync(options.ConnectTimeout, time, cancellationToken);
            await look.Read.WaitAsync(s_retainedBehind, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            // A broker that does not echo may still have told.
        }
        finally
        {
            lock (_gate)
            {
                _looking = [.. _looking.Where(other => other != look)];
            }

            await control.UnsubscribeAsync([.. notes, ownSign], cancellationToken);
        }

        return look.Incarnation;
    }

    /// <summary>A worker's note has come.</summary>
    public void Take(string topic, byte[] note)
    {
        foreach (var look in _looking)
        {
            look.Take(topic, note);
        }
    }

    /// <summary>Our own life sign has come back.</summary>
    public void Echo(bool isRetained)
    {
        foreach (var look in _looking)
        {
            look.Echo(isRetained);
        }
    }
}
