namespace FlameEdge.Mqtt.Sessions;

/// <summary>The originals of what this agent has posted retained: brokers lose their copies.</summary>
internal sealed class RetainedOriginals
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, byte[]> _originals = [];

    /// <summary>Keeps what stands under a topic.</summary>
    public void Keep(string topic, byte[] payload)
    {
        lock (_gate)
        {
            _originals[topic] = payload;
        }
    }

    /// <summary>Nothing stands under this topic any more.</summary>
    public void Drop(string topic)
    {
        lock (_gate)
        {
            _originals.Remove(topic);
        }
    }

    /// <summary>What should stand under a topic; null where nothing of ours.</summary>
    public byte[]? Find(string topic)
    {
        lock (_gate)
        {
            return _originals.GetValueOrDefault(topic);
        }
    }

    /// <summary>Everything, to be posted again.</summary>
    public KeyValuePair<string, byte[]>[] All()
    {
        lock (_gate)
        {
            return [.. _originals];
        }
    }
}
