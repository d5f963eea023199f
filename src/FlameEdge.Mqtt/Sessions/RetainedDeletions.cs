using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>Deletes retained messages again after a reconnect, because a broker that lost its power returns with older ones.</summary>
/// <param name="originals">The messages that the broker should retain. They win over an earlier deletion.</param>
/// <param name="publish">Publishes a retained message. Returns false if the broker refuses it temporarily.</param>
internal sealed class RetainedDeletions(
    RetainedOriginals originals,
    Func<string, byte[], CancellationToken, Task<bool>> publish,
    TimeProvider time
)
{
    /// <summary>Limits the repeats after a reconnect to about 100 kB. The oldest deletion goes first.</summary>
    public const int Capacity = 1024;

    // By default, mosquitto saves every 30 minutes. The time counts from the first repeat, because the broker may be off for days.
    private static readonly TimeSpan s_saved = TimeSpan.FromHours(1);

    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, long?> _firstRepeats = new(StringComparer.Ordinal);
    private readonly Wakeup _connected = new();

    public void Add(string topic)
    {
        lock (_gate)
        {
            if (!_firstRepeats.Remove(topic) && _firstRepeats.Count == Capacity)
            {
                _firstRepeats.RemoveAt(0);
            }

            _firstRepeats.Add(topic, null);
        }
    }

    /// <summary>Called when a connection becomes usable.</summary>
    public void Connected() => _connected.Send();

    /// <summary>Repeats after each connect, until cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _connected.WaitAsync(stopping);
            await RepeatAsync(stopping);
        }
    }

    /// <summary>Repeats the deletions, the newest first.</summary>
    public async Task RepeatAsync(CancellationToken cancellationToken)
    {
        string[] topics;
        lock (_gate)
        {
            topics = [.. _firstRepeats.Keys.Reverse()];
        }

        foreach (var topic in topics.Where(topic => originals.Find(topic) is null))
        {
            try
            {
                while (!await TryRepeatAsync(topic, cancellationToken))
                {
                    await Task.Delay(RetainedRefresh.After, time, cancellationToken);
                }

                NoteRepeat(topic);
            }
            catch (ChannelException exception) when (exception.InnerException is MqttRefusedException)
            {
                Forget(topic); // The link logs the refusal.
            }
            catch (ChannelException)
            {
                // This broker refuses by closing the connection. Further tries would keep the agent offline.
                Array.ForEach(topics, Forget);
                return;
            }
        }
    }

    private void Forget(string topic)
    {
        lock (_gate)
        {
            _firstRepeats.Remove(topic);
        }
    }

    // A new message may overtake the deletion, and is then sent again.
    private async Task<bool> TryRepeatAsync(string topic, CancellationToken cancellationToken) =>
        (originals.Find(topic) is not null || await publish(topic, [], cancellationToken))
        && await originals.PublishAgainAsync(topic, publish, cancellationToken);

    private void NoteRepeat(string topic)
    {
        lock (_gate)
        {
            if (_firstRepeats.TryGetValue(topic, out var first) && first is null)
            {
                _firstRepeats[topic] = time.GetTimestamp();
            }
            else if (first is { } since && time.GetElapsedTime(since) >= s_saved)
            {
                _firstRepeats.Remove(topic);
            }
        }
    }
}
