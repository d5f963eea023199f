namespace FlameEdge.Mqtt.Connecting;

/// <summary>
/// The topics on which the broker has permanently refused messages. They are not tried for a while, because some brokers disconnect after
/// each refusal.
/// </summary>
internal sealed class RefusedTopics(TimeProvider time)
{
    // Refusals expire, because the rights may change.
    private static readonly TimeSpan s_remembered = TimeSpan.FromMinutes(5);

    // Even an agent without any rights publishes on only a few topics.
    private const int MaxTopics = 1000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (long Since, string Refusal)> _topics = [];

    /// <summary>The broker's recent refusal for a topic; null if a message may be tried.</summary>
    public string? Find(string topic)
    {
        lock (_gate)
        {
            return _topics.TryGetValue(topic, out var known) && time.GetElapsedTime(known.Since) < s_remembered ? known.Refusal : null;
        }
    }

    /// <summary>Records that the broker has refused a message on this topic.</summary>
    public void Add(string topic, string refusal)
    {
        lock (_gate)
        {
            if (_topics.Count >= MaxTopics)
            {
                _topics.Clear();
            }

            _topics[topic] = (time.GetTimestamp(), refusal);
        }
    }

    /// <summary>Clears all refusals after a lost connection, because brokers end connections when rights change.</summary>
    public void Forget()
    {
        lock (_gate)
        {
            _topics.Clear();
        }
    }
}
