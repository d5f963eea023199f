using FlameEdge.Channels;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Hands the last messages of a search to a new dataset. The search has heard every birth, so their gaps raise no doubt.</summary>
internal static class FoundMessages
{
    /// <summary>The messages without data that a later birth replaces. Read each before you take the next.</summary>
    public static IEnumerable<TopicMessage> For(SparkplugSenders senders, IEnumerable<TopicMessage> found)
    {
        var messages = found.Select(static (message, at) => (Message: message, Topic: SparkplugTopic.Of(message.Topic), At: at)).ToList();
        var births = messages
            .Where(static one => one.Topic is { IsBirth: true })
            .ToLookup(static one => one.Topic?.Name, StringComparer.Ordinal);
        foreach (var (message, topic, at) in messages)
        {
            if (topic is not { IsData: true } || births[topic.Name].All(birth => birth.At < at))
            {
                yield return message;
            }

            if (topic is not null)
            {
                senders.SessionOf(topic).Skip();
            }
        }
    }
}
