namespace FlameEdge.Mqtt.Sessions;

/// <summary>Counts the life signs that the large channels of a session subscribe to by name. Thread-safe.</summary>
internal sealed class NamedSigns
{
    /// <summary>For all channels together. A broker without <see cref="BrokerProfile.FewSubscriptions"/> allows a client 200.</summary>
    public const int Most = 150;

    private readonly Lock _gate = new();
    private readonly Dictionary<object, int> _held = [];

    /// <summary>Sets how many a channel has. If there is no room for them it has none, and the result is false.</summary>
    public bool TryHold(object channel, int count)
    {
        lock (_gate)
        {
            _held.Remove(channel);
            return _held.Values.Sum() + count <= Most && _held.TryAdd(channel, count);
        }
    }

    /// <summary>The channel has none any more.</summary>
    public void Release(object channel)
    {
        lock (_gate)
        {
            _held.Remove(channel);
        }
    }
}
