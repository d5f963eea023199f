using System.Globalization;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live.Answers;
using FlameEdge.Live.Devices;
using FlameEdge.Topology;

namespace FlameEdge.Live.Running;

/// <summary>Rewrites answers and commands that have waited for the agent, so that they apply to the time that was meant.</summary>
/// <remarks>
/// MQTT does not show when a message was sent. A late request was sent between the agent's stop and its start, or during a cut of its line.
/// </remarks>
/// <param name="stopped">When the last run last wrote its state; null if that is not known.</param>
/// <param name="started">When this run began.</param>
internal sealed class LateRequests(DateTimeOffset? stopped, DateTimeOffset started)
{
    // A monitor writes its state at least this often. So a killed agent may have run this much longer than its state shows.
    private static readonly TimeSpan s_doubt = TimeSpan.FromMinutes(10);

    /// <summary>True if a request may be too old for what it names.</summary>
    public static bool MayBeOld(LiveMessage request) => request.IsLate || request.LongestWait > s_doubt;

    /// <summary>The earliest time at which an old request may have been sent; null if it is fresh, or if that is not known.</summary>
    public DateTimeOffset? EarliestOf(LiveMessage request, DateTimeOffset now) =>
        CutOf(request, now) is var cut && request.IsLate && (cut is null || stopped < cut) ? stopped : cut;

    /// <summary>Dates an answer, so that it refers to the device's behaviour before the start or the cut.</summary>
    /// <remarks>After a cut, a fresh answer may be among the old ones. So one that names its alarm or its time stays as it is.</remarks>
    public string Answer(LiveMessage request, string text, DateTimeOffset now) =>
        (MayBeOld(request) ? AnswerText.Read(text) : null) switch
        {
            { At: null, Id: null, HasPeriod: false } answer when CutOf(request, now) is { } cut => Dated(answer, cut),
            { At: null } answer when request.IsLate => Dated(answer, started),
            _ => text,
        };

    /// <summary>
    /// Returns the command to execute, or the reason why it is refused. Both are null if no client waits for the command any more.
    /// </summary>
    public (string? Text, string? Why) Command(LiveMessage request, string text)
    {
        var stop = request.IsLate ? started - (stopped ?? started) : TimeSpan.Zero;
        var away = stop > request.LongestWait ? stop : request.LongestWait;
        return CommandText.WordsOf(text) switch
        {
            ["history", ..] when request.IsLate => (null, null),
            ["pause", var length, .. var rest] when away > s_doubt && Durations.TryParse(length, out var pause) => Shorten(
                pause,
                rest,
                away
            ),
            _ => (text, null),
        };
    }

    // When the long cut began during which a request may have waited; null without one.
    private static DateTimeOffset? CutOf(LiveMessage request, DateTimeOffset now) =>
        request.LongestWait > s_doubt ? now - request.LongestWait : null;

    private static string Dated(AnswerText answer, DateTimeOffset time) =>
        JsonSerializer.Serialize(answer with { At = time.ToString("O", CultureInfo.InvariantCulture) }, AnswerJson.Default.AnswerText);

    // The pause is shortened by the time away, because a pause that lasts longer than intended hides alarms.
    private static (string? Text, string? Why) Shorten(TimeSpan pause, string[] rest, TimeSpan away) =>
        (pause - away + s_doubt).TotalSeconds switch
        {
            >= 1 and var seconds => (string.Join(' ', [string.Create(CultureInfo.InvariantCulture, $"pause {seconds:0}s"), .. rest]), null),
            _ => (
                null,
                $"the agent was away for {TimeWords.Of(away)}, so this pause may be over; if you need it, send it again in a minute"
            ),
        };
}
