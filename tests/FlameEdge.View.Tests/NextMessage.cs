using System.Text;
using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.View.Tests;

/// <summary>What people send to an agent: its next message of a kind.</summary>
internal static class NextMessage
{
    /// <summary>Whoever gets the task listens already: answers and commands are not retained.</summary>
    /// <param name="without">Commands with these first words are skipped.</param>
    public static async Task<Task<string>> ListenAsync(MqttSession agent, string device, LiveKind kind, params string[] without)
    {
        var listening = new TaskCompletionSource();
        var next = NextAsync();
        var topic = new LiveTopic(agent.Agent, "presses", device, kind);
        await Eventually.RepeatAsync(
            () => agent.Live.PostAsync(topic, "listening"u8.ToArray(), TestContext.Current.CancellationToken),
            until: listening.Task
        );
        return next;

        async Task<string> NextAsync()
        {
            using var bound = new CancellationTokenSource(Eventually.Limit);
            await foreach (var message in agent.Live.WatchAsync(agent.Agent, [kind], bound.Token))
            {
                if (
                    Encoding.UTF8.GetString(message.Payload.Span) is var text
                    && text != "listening"
                    && !without.Contains(text.Split(' ')[0])
                )
                {
                    return text;
                }

                listening.TrySetResult();
            }

            return string.Empty;
        }
    }
}
