using System.Globalization;
using System.Text.Json;
using FlameEdge.Live.Answers;
using FlameEdge.Live.Devices;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Live.Running;

/// <summary>Rewrites answers and commands that were sent while the agent was away, so that they apply to the time that was meant.</summary>
/// <remarks>MQTT does not show when a message was sent. A late request was sent between the agent's stop and its start.</remarks>
/// <param name="stopped">When the last run last wrote its state; null if that is not known.</param>
/// <param name="started">When this run began.</param>
internal sealed class LateRequests(DateTimeOffset? stopped, DateTimeOffset started)
{
    // A monitor writes its state at least this often. So a killed agent may have run this much longer than its state shows.
    private static readonly TimeSpan s_doubt = TimeSpan.FromMinutes(10);

    /// <summary>Dates an answer to this start, so that it refers to the device's behaviour before the start.</summary>
    public string Answer(string text) =>
        AnswerText.Read(text) is { At: null } answer
            ? JsonSerializer.Serialize(
                answer with
                {
                    At = started.ToString("O", CultureInfo.InvariantCulture),
                },
                AnswerJson.Default.AnswerText
            )
            : text;

    /// <summary>
    /// Returns the command to execute, or the reason why it is refused. Both are null if no client waits for the command any more.
    /// </summary>
    public (string? Text, string? Why) Command(string text)
    {
        var away = started - (stopped ?? started);
        return CommandText.WordsOf(text) switch
        {
            ["history", ..] => (null, null),
            ["pause", var length] when away > s_doubt && Durations.TryParse(length, out var pause) => Shorten(pause, away),
            _ => (text, null),
        };
    }

    // The pause is shortened by the time away, because a pause that lasts longer than intended hides alarms.
    private static (string? Text, string? Why) Shorten(TimeSpan pause, TimeSpan away) =>
        (pause - away + s_doubt).TotalSeconds switch
        {
            >= 1 and var seconds => (string.Create(CultureInfo.InvariantCulture, $"pause {seconds:0}s"), null),
            _ => (null, $"the agent was away for {TimeWords.Of(away)}, so this pause may be over; send it again if you still need it"),
        };
}
