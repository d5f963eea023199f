using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <summary>Restores the dots of a topic, which RabbitMQ delivers as slashes.</summary>
internal static class DottedTopics
{
    /// <summary>The first level of Sparkplug B.</summary>
    public const string Sparkplug = "spBv1.0";

    /// <summary>Restores the first level of Sparkplug B, even for a filter that does not name it. Other topics stay.</summary>
    public static string OfSparkplug(string topic) =>
        topic.StartsWith("spBv1/0/", StringComparison.Ordinal) ? $"{Sparkplug}{topic[Sparkplug.Length..]}" : topic;

    /// <summary>The topic with the dots of a filter; null if the filter has no dots, or has not brought this topic.</summary>
    public static string? Restore(string filter, string topic)
    {
        if (!filter.Contains('.', StringComparison.Ordinal) || !TopicFilter.Matches(filter.Replace('.', '/'), topic.Replace('.', '/')))
        {
            return null;
        }

        var separators = new Queue<char>(filter.Where(IsSeparator));
        return string.Concat(topic.Select(letter => IsSeparator(letter) && separators.TryDequeue(out var written) ? written : letter));
    }

    private static bool IsSeparator(char letter) => letter is '.' or '/';
}
