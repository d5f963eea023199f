using FlameEdge.Channels;

namespace FlameEdge.Agent.Sites;

/// <summary>The monitors' messages that wait for a broker. A retained topic keeps only its newest one. Thread-safe.</summary>
internal sealed class WaitingPosts
{
    /// <summary>The limit of messages that are not retained: replies, and the classes of pictures.</summary>
    public const int MaxPassing = 4096;

    // Replies with history are large.
    private const int MaxPassingBytes = 16 << 20;

    /// <summary>The limit of retained messages: 65 536 devices with four each.</summary>
    public const int MaxRetained = 262_144;

    // One at a time, the states of a large site would take longer than their interval of a minute.
    private const int AtOnce = 32;

    private readonly Lock _gate = new();
    private readonly Queue<WaitingPost> _order = new();
    private readonly Dictionary<LiveTopic, byte[]?> _retained = [];
    private int _passingBytes;

    /// <summary>Adds a message, or a deletion for null. Returns false if there is no room.</summary>
    /// <param name="connection">See <see cref="WaitingPost.Connection"/>.</param>
    public bool TryAdd(LiveTopic topic, byte[]? payload, int? connection = null)
    {
        lock (_gate)
        {
            return topic.IsRetained ? TryRetain(topic, payload) : TryPass(new(topic, payload, connection));
        }
    }

    /// <summary>Removes the oldest messages that can be sent side by side. The parts of a reply come one by one.</summary>
    public IReadOnlyList<WaitingPost> Take()
    {
        List<WaitingPost> taken = [];
        lock (_gate)
        {
            while (taken.Count < AtOnce && _order.TryDequeue(out var next))
            {
                _passingBytes -= next.Payload?.Length ?? 0;
                taken.Add(_retained.Remove(next.Topic, out var newest) ? next with { Payload = newest } : next);
                if (next.Topic is { IsRetained: false, Kind: not LiveKind.Class })
                {
                    break;
                }
            }
        }

        return taken;
    }

    // A topic keeps its place, so that on a slow line each device has its turn.
    private bool TryRetain(LiveTopic topic, byte[]? payload)
    {
        if (!_retained.ContainsKey(topic))
        {
            if (_retained.Count == MaxRetained)
            {
                return false;
            }

            _order.Enqueue(new(topic, null, null));
        }

        _retained[topic] = payload;
        return true;
    }

    private bool TryPass(WaitingPost post)
    {
        if (_order.Count - _retained.Count == MaxPassing || _passingBytes >= MaxPassingBytes)
        {
            return false;
        }

        _passingBytes += post.Payload?.Length ?? 0;
        _order.Enqueue(post);
        return true;
    }
}
