namespace FlameEdge.Mqtt.Sessions;

/// <summary>Keeps this agent's retained messages in memory, because brokers can lose their copies.</summary>
internal sealed class RetainedOriginals
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, byte[]> _originals = [];

    /// <summary>Stores the retained message of a topic.</summary>
    public void Keep(string topic, byte[] payload)
    {
        lock (_gate)
        {
            _originals[topic] = payload;
        }
    }

    /// <summary>Removes the message of a topic.</summary>
    public void Drop(string topic)
    {
        lock (_gate)
        {
            _originals.Remove(topic);
        }
    }

    /// <summary>This agent's retained message for a topic; null if it has none.</summary>
    public byte[]? Find(string topic)
    {
        lock (_gate)
        {
            return _originals.GetValueOrDefault(topic);
        }
    }

    /// <summary>Publishes a topic's message again. Returns false if the broker refuses it temporarily.</summary>
    /// <remarks>A newer value may overtake the repeat. So it repeats until the last value sent is the present one.</remarks>
    public async Task<bool> PublishAgainAsync(
        string topic,
        Func<string, byte[], CancellationToken, Task<bool>> publish,
        CancellationToken cancellationToken
    )
    {
        for (byte[]? sent = null; Find(topic) is var present && present != sent; sent = present)
        {
            if (!await publish(topic, present ?? [], cancellationToken))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>A snapshot of all messages, for publishing them again.</summary>
    public KeyValuePair<string, byte[]>[] All()
    {
        lock (_gate)
        {
            return [.. _originals];
        }
    }
}
