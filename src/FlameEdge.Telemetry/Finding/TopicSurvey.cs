using FlameEdge.Channels;
using FlameEdge.Telemetry.Finding.Describing;
using FlameEdge.Telemetry.Media;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Telemetry.Payloads.Sparkplug;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Keeps the latest messages of each topic of a broker, in bounded memory. Thread-safe.</summary>
/// <param name="prefix">The first level of FlameEdge's own topics.</param>
internal sealed class TopicSurvey(string prefix)
{
    /// <summary>The maximum number of topics whose messages are kept.</summary>
    public const int MaxTopics = 2000;

    /// <summary>The maximum number of messages kept for each topic.</summary>
    public const int MaxMessages = 50;

    /// <summary>The maximum size of all kept messages together.</summary>
    public const int MaxBytes = 64 << 20;

    // A few topics with large messages must not use up the memory of all others. Three messages are enough to measure a rate.
    private const int TopicBytes = 128 << 10;
    private const int MinMessages = 3;
    private const double BurstSeconds = 2;
    private const string UsualPrefix = "flameedge";

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Kept> _topics = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _skipped = new(StringComparer.Ordinal);

    // Thousands of descriptions must not hide the other skipped topics.
    private readonly HashSet<string> _described = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _limits = new(StringComparer.Ordinal);
    private readonly HashSet<MediaTopic> _media = [];
    private readonly DescriptionStore _descriptions = new();
    private long _bytes;
    private long _count;
    private int _senders;

    /// <summary>Grows whenever a new sender may have appeared, or a description has changed.</summary>
    public int Senders => _senders + _descriptions.Changes + _media.Count;

    /// <summary>What the senders have declared so far.</summary>
    public Descriptions Descriptions
    {
        get
        {
            lock (_gate)
            {
                return _descriptions.All;
            }
        }
    }

    /// <summary>The topics with pictures or clips, sorted by name.</summary>
    public List<MediaTopic> Media
    {
        get
        {
            lock (_gate)
            {
                return [.. _media.OrderBy(static one => one.Topic, StringComparer.Ordinal)];
            }
        }
    }

    /// <summary>Adds a message. Its bytes must not change afterwards.</summary>
    /// <param name="seconds">The arrival time, in seconds since the survey's start.</param>
    public void Add(TopicMessage message, double seconds)
    {
        var first = message.Topic.Split('/', 2)[0];
        lock (_gate)
        {
            if (message.LostBefore > 0)
            {
                _limits.Add("Messages came faster than they could be read, so a sensor may be missing. Name fewer topics with a filter.");
            }

            if (first == prefix || first == UsualPrefix)
            {
                return;
            }

            if (_descriptions.TryAdd(message))
            {
                NoteDescription(message);
                return;
            }

            // An empty message only clears a retained one.
            if (message.Payload.IsEmpty)
            {
                return;
            }

            var media = MediaSigns.FormatOf(message.Payload.Span) is { } format ? new MediaTopic(message.Topic, format) : null;
            if (media is not null && IsNameable(message.Topic) && _media.Count < MaxTopics)
            {
                _media.Add(media);
            }

            if (WhySkipped(message, media) is { } why)
            {
                Skip(message.Topic, why);
            }
            else if (PlaceOf(message.Topic, seconds) is { } kept && !(message.IsRetained && kept.Messages.Count > 0))
            {
                Keep(kept, new(message.Payload, _count++, seconds, message.IsRetained));
            }
        }
    }

    /// <summary>
    /// Returns the topics received so far, sorted by name, the skipped topics, and a sentence for each reason why more was not read.
    /// </summary>
    public (List<SurveyedTopic> Topics, List<LeftOut> Skipped, List<string> Limits) Read()
    {
        lock (_gate)
        {
            var topics = _topics
                .Where(static topic => topic.Value.Messages.Count > 0)
                .Select(static topic => new SurveyedTopic(topic.Key, topic.Value.FirstSeconds, [.. topic.Value.Messages])
                {
                    MeanPause = topic.Value.MeanPause,
                })
                .OrderBy(static topic => topic.Name, StringComparer.Ordinal);
            var skipped = _skipped
                .Concat(_described.Select(static topic => KeyValuePair.Create(topic, "descriptions")))
                .Where(topic => !_topics.ContainsKey(topic.Key))
                .Select(static topic => new LeftOut(topic.Key, topic.Value))
                .OrderBy(static topic => topic.What, StringComparer.Ordinal);
            return ([.. topics], [.. skipped], [.. _limits, .. _descriptions.Notes]);
        }
    }

    /// <summary>The last two messages of each topic, in the order of their arrival.</summary>
    public List<TopicMessage> Latest() =>
        [
            .. from topic in Read().Topics
            from message in topic.Messages.TakeLast(2)
            orderby message.Number
            select new TopicMessage(topic.Name, message.Payload) { IsRetained = message.IsRetained },
        ];

    private static bool IsNameable(string topic) =>
        topic.Length <= TopicFilter.MaxLength && TopicFilter.IsTopic(topic) && !topic.Any(char.IsControl);

    private string? WhySkipped(TopicMessage message, MediaTopic? media)
    {
        if (!IsNameable(message.Topic))
        {
            return "no filter can name this topic";
        }

        var largest = SparkplugTopic.Of(message.Topic) is null ? PayloadReader.LargestBytes : SparkplugMessage.LargestBytes;

        // A small JSON message may have measurements beside its file.
        if (media is not null && (message.Payload.Length > largest || message.Payload.Span.TrimStart(" \t\r\n"u8)[0] != (byte)'{'))
        {
            return media.Content;
        }

        var why = _topics.ContainsKey(message.Topic) ? null : TopicWords.WhyNoSensor(message.Topic);
        return why ?? (message.Payload.Length > largest ? $"larger than {largest >> 10} KiB" : null);
    }

    private void NoteDescription(TopicMessage message)
    {
        if (!message.Payload.IsEmpty && _described.Count < MaxTopics)
        {
            _described.Add(ReceivedText.Key(message.Topic));
        }
    }

    private void Skip(string topic, string why)
    {
        if (_skipped.Count < MaxTopics)
        {
            _skipped[ReceivedText.Key(topic)] = why;
        }
    }

    private Kept? PlaceOf(string topic, double seconds)
    {
        if (!_topics.TryGetValue(topic, out var kept) && _topics.Count == MaxTopics)
        {
            _limits.Add($"The broker has more than {MaxTopics} topics, and the others were not read. Name fewer topics with a filter.");
            return null;
        }

        return kept ?? (_topics[topic] = new(seconds));
    }

    private void Keep(Kept kept, SurveyedMessage message)
    {
        // The first message of a topic, and the first one after its retained message, may show a new sender.
        if (kept.Messages.Count == 0 || (kept.Messages.Count == 1 && kept.Messages.Peek().IsRetained))
        {
            _senders++;
        }

        kept.Messages.Enqueue(message);
        kept.Count++;
        kept.Bytes += message.Payload.Length;
        _bytes += message.Payload.Length;
        while (kept.Messages.Count > MaxMessages || (kept.Bytes > TopicBytes && kept.Messages.Count > MinMessages))
        {
            DropOldest(kept);
        }

        while (_bytes > MaxBytes)
        {
            _limits.Add($"The messages have more than {MaxBytes >> 20} MB, and some were not read. Name fewer topics with a filter.");
            DropOldest(kept);
        }
    }

    private void DropOldest(Kept kept)
    {
        var bytes = kept.Messages.Dequeue().Payload.Length;
        kept.Bytes -= bytes;
        _bytes -= bytes;
    }

    private sealed record Kept(double FirstSeconds)
    {
        public Queue<SurveyedMessage> Messages { get; } = new();

        public long Bytes { get; set; }

        public long Count { get; set; }

        public double? MeanPause => Messages.Last().Seconds - FirstSeconds is >= BurstSeconds and var span ? span / (Count - 1) : null;
    }
}
