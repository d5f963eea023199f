using FlameEdge.Channels;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Keeps the latest description from each topic, in bounded memory. Not thread-safe.</summary>
internal sealed class DescriptionStore
{
    /// <summary>The maximum number of described values.</summary>
    public const int MaxCount = 50_000;

    // Further topics with a problem are not counted.
    private const int MaxProblems = 10_000;

    private readonly Dictionary<string, string> _problems = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<FieldDescription>> _byTopic = new(StringComparer.Ordinal);
    private Descriptions? _all;
    private int _count;

    /// <summary>Grows whenever a description is new or has changed.</summary>
    public int Changes { get; private set; }

    /// <summary>A sentence for each reason why descriptions are not read.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            var unread = new UnusedReports();
            foreach (var (topic, why) in _problems)
            {
                unread.Add("description", topic, why);
            }

            return unread.Notes;
        }
    }

    /// <summary>All descriptions at present.</summary>
    public Descriptions All =>
        _all ??= new(_byTopic.OrderBy(static one => one.Key, StringComparer.Ordinal).SelectMany(static one => one.Value));

    /// <summary>Takes a description, which replaces the earlier one of its topic. Returns false for any other message.</summary>
    public bool TryAdd(TopicMessage message)
    {
        if (DescriptionReader.Read(message.Topic, message.Payload.Span, MaxCount + 1, out var problem) is not { } found)
        {
            return false;
        }

        // The writers of OPC UA may share one topic for their metadata.
        var key = found is [{ Subject: ['#', ..] } first, ..] ? first.Subject : ReceivedText.Key(message.Topic);
        var known = _byTopic.GetValueOrDefault(key) ?? [];
        var count = _count - known.Count + found.Count;
        Note(message.Topic, count > MaxCount ? $"senders describe more than {MaxCount} values; name fewer topics with a filter" : problem);
        if (count <= MaxCount && known.Count + found.Count > 0 && !known.SequenceEqual(found))
        {
            (_count, _all) = (count, null);
            _byTopic[key] = found;
            Changes += known.Count == found.Count && known.Zip(found).All(IsSame) ? 0 : 1;
        }

        if (found.Count == 0)
        {
            _byTopic.Remove(key);
        }

        return true;
    }

    // Some senders repeat their descriptions with each reading, which must not start a new search each time.
    private static bool IsSame((FieldDescription One, FieldDescription Other) pair) =>
        pair.One with { Offline = null } == pair.Other with { Offline = null };

    private void Note(string topic, string? problem)
    {
        var key = ReceivedText.Key(topic);
        _problems.Remove(key);
        if (problem is not null && _problems.Count < MaxProblems)
        {
            _problems[key] = problem;
        }
    }
}
