using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>Makes notifications of the questions among a monitor's messages.</summary>
internal static class PostedQuestions
{
    public static IEnumerable<Notification> In(IReadOnlyList<LivePost> posts, string agent, string dataset, DateTimeOffset now)
    {
        foreach (var post in posts)
        {
            if (
                post is not { Kind: LiveKind.Question, Payload: { } json }
                || JsonSerializer.Deserialize(json, LiveJson.Default.LiveQuestion) is not { } question
            )
            {
                continue;
            }

            var source = new AlarmSource(agent, dataset, post.Level) { Device = NameOf(post.Level, posts) };
            var words = question.Text is { } change ? $"{change}. What was it?" : $"is this {question.Guess}?";
            var asked = new LiveAlarm($"{source.Name}: {words}", AlarmWords.Warning, question.Time, Notification.Question, question.Because)
            {
                Id = question.Id,
                Classes = question.Classes,
            };
            yield return Notification.Of(source, Notification.Question, asked, now);
        }
    }

    // A new question changes the device's state, so the same turn publishes both.
    private static string NameOf(string level, IReadOnlyList<LivePost> posts) =>
        posts.LastOrDefault(post => post.Kind == LiveKind.State && post.Level == level) is { Payload: { } json }
            ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveState)?.Device ?? level
            : level;
}
