using System.Globalization;
using System.Text.Json;
using FlameEdge.Live.Answers;
using FlameEdge.Live.Devices;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Live.Running;

/// <summary>Rewrites answers and commands that were sent while the agent was away, so that they apply to the time that was meant.</summary>
/// <remarks>MQTT does not show when a message was sent. It was after the agent stopped, and before it started.</remarks>
/// <param name="stopped">When the last run last wrote its state; null if that is not known.</param>
/// <param name="started">When this run began.</param>
internal sealed class LateRequests(DateTimeOffset? stopped, DateTimeOffset started)
{
    // A monitor writes its state at least so often, so a killed agent may have run for so much longer.
    private static readonly TimeSpan s_doubt = TimeSpan.FromMinutes(10);

    /// <summary>An answer about what the device showed before this start.</summary>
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

    /// <summary>A command as it is to be done, or why it is refused. Both are null for one that no program waits for any more.</summary>
    public (string? Text, string? Why) Command(string text)
    {
        var away = started - (stopped ?? started);
        return text.Trim().Trim('"').Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) switch
        {
            ["history", ..] => (null, null),
            ["pause", var length] when away > s_doubt && Durations.TryParse(length, out var pause) => Shorten(pause, away),
            _ => (text, null),
        };
    }

    // A pause that lasts longer than it was meant to hides alarms.
    private static (string? Text, string? Why) Shorten(TimeSpan pause, TimeSpan away) =>
        (pause - away + s_doubt).TotalSeconds switch
        {
            >= 1 and var seconds => (string.Create(CultureInfo.InvariantCulture, $"pause {seconds:0}s"), null),
            _ => (null, $"the agent was away for {TimeWords.Of(away)}, so this pause may be over; send it again if you still need it"),
        };
}
