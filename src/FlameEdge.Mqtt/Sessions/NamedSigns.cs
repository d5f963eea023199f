namespace FlameEdge.Mqtt.Sessions;

/// <summary>Counts the heartbeats that the large channels of a session subscribe to by name. Thread-safe.</summary>
internal sealed class NamedSigns
{
    /// <summary>
    /// The limit for all channels together. A broker without <see cref="BrokerProfile.FewSubscriptions"/> allows a client 200
    /// subscriptions.
    /// </summary>
    public const int MaxSubscriptions = 150;

    private readonly Lock _gate = new();
    private readonly Dictionary<object, int> _held = [];

    /// <summary>Sets a channel's count. If that would exceed the limit, the count becomes zero and the result is false.</summary>
    public bool TryHold(object channel, int count)
    {
        lock (_gate)
        {
            _held.Remove(channel);
            return _held.Values.Sum() + count <= MaxSubscriptions && _held.TryAdd(channel, count);
        }
    }

    /// <summary>Sets a channel's count to zero.</summary>
    public void Release(object channel)
    {
        lock (_gate)
        {
            _held.Remove(channel);
        }
    }
}
