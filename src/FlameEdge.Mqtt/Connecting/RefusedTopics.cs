namespace FlameEdge.Mqtt.Connecting;

/// <summary>Topics on which the broker has refused our messages for good. Some brokers end the connection after each refusal, so nothing more is sent there for a while.</summary>
internal sealed class RefusedTopics(TimeProvider time)
{
    // Rights may be changed meanwhile.
    private static readonly TimeSpan s_remembered = TimeSpan.FromMinutes(5);

    // An agent without any rights still posts on few topics.
    private const int Most = 1000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (long Since, string Refusal)> _topics = [];

    /// <summary>What the broker said of a topic; null where a message may be tried.</summary>
    public string? Find(string topic)
    {
        lock (_gate)
        {
            return _topics.TryGetValue(topic, out var known) && time.GetElapsedTime(known.Since) < s_remembered ? known.Refusal : null;
        }
    }

    /// <summary>The broker has refused a message.</summary>
    public void Add(string topic, string refusal)
    {
        lock (_gate)
        {
            if (_topics.Count >= Most)
            {
                _topics.Clear();
            }

            _topics[topic] = (time.GetTimestamp(), refusal);
        }
    }

    /// <summary>The rights may be others: brokers end connections when they change them.</summary>
    public void Forget()
    {
        lock (_gate)
        {
            _topics.Clear();
        }
    }
}
