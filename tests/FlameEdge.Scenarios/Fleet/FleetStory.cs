using System.Globalization;
using System.Text;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>What a plain client heard of a fleet, as people read it: without the channels models travel on.</summary>
internal sealed class FleetStory(IReadOnlyList<HeardMessage> messages)
{
    private const int LongestPayload = 160;

    // Heartbeats and presence repeat: so many lines of a topic say enough.
    private const int MostOfATopic = 6;

    public static FleetStory Of(IEnumerable<HeardMessage> heard) =>
        new([
            .. heard.Where(message =>
                !message.Topic.StartsWith("flameedge/data/", StringComparison.Ordinal)
                && message.Text.StartsWith('{')
                && !message.Topic.Contains("/theirs/", StringComparison.Ordinal)
            ),
        ]);

    /// <summary>Demands that these were heard, each after the one before it.</summary>
    public void RequireOrder(params (string What, string Topic, string Text)[] parts)
    {
        var at = 0;
        foreach (var (what, topic, text) in parts)
        {
            while (
                at < messages.Count
                && !(
                    messages[at].Topic.EndsWith(topic, StringComparison.Ordinal)
                    && messages[at].Text.Contains(text, StringComparison.Ordinal)
                )
            )
            {
                at++;
            }

            Assert.True(at++ < messages.Count, $"the story does not tell, in its place, that {what}: {topic} with {text}\n{this}");
        }
    }

    /// <summary>The story as people read it: seconds, topic and payload of each message.</summary>
    public override string ToString()
    {
        var story = new StringBuilder();
        foreach (var message in Shown())
        {
            var text = message.Text.Length > LongestPayload ? message.Text[..LongestPayload] + "…" : message.Text;
            story.AppendLine(
                CultureInfo.InvariantCulture,
                $"{message.At.TotalSeconds, 6:0.00}  {message.Topic["flameedge/".Length..]}  {text}"
            );
        }

        return story.ToString();
    }

    private IEnumerable<HeardMessage> Shown()
    {
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var message in messages)
        {
            var count = counts[message.Topic] = counts.GetValueOrDefault(message.Topic) + 1;
            if (
                count <= MostOfATopic
                || message.Topic.Split('/')[^1] is "birth" or "task" or "desired"
                || message.Topic.StartsWith("flameedge/job/", StringComparison.Ordinal)
            )
            {
                yield return message;
            }
        }
    }
}
