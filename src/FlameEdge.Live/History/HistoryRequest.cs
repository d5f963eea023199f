using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Live.History;

/// <summary>A client's request for a device's rows.</summary>
/// <param name="Level">The device as a topic level.</param>
/// <param name="Length">The length of the requested period.</param>
/// <param name="Mark">The id by which the client recognises the reply.</param>
internal sealed record HistoryRequest(string Level, TimeSpan Length, string Mark)
{
    /// <summary>The number of rows in a brief reply. They are enough for a small curve.</summary>
    public const int BriefRows = 60;

    private const int LongestMark = 36;

    /// <summary>The end of the requested period; null for the present.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>True for few rows, without states, labels and classes.</summary>
    public bool IsBrief { get; init; }

    /// <summary>True for hourly figures in place of windows.</summary>
    public bool IsHourly { get; init; }

    /// <summary>True for the spectrum of the last burst in place of rows.</summary>
    public bool IsSpectrum { get; init; }

    /// <summary>Reads the words after <c>spectrum</c>; null unless they are one id.</summary>
    public static HistoryRequest? OfSpectrum(string level, ReadOnlySpan<string> words) =>
        words is [{ Length: <= LongestMark } mark] ? new(level, TimeSpan.Zero, mark) { IsSpectrum = true } : null;

    /// <summary>Reads the words after <c>history</c>: <c>8h brief a1</c>, or <c>8h [hourly] [until TIME] a1</c>.</summary>
    /// <returns>Null if the words have another form.</returns>
    public static HistoryRequest? Read(string level, ReadOnlySpan<string> words)
    {
        if (
            words is not [var length, .. var options, { Length: <= LongestMark } mark]
            || !Durations.TryParse(length, HourHistory.Remembered, out var time)
        )
        {
            return null;
        }

        return options switch
        {
            [] => new(level, time, mark),
            ["brief"] => new(level, time, mark) { IsBrief = true },
            ["until", var text] when TimeOf(text) is { } until => new(level, time, mark) { Until = until },
            ["hourly"] => new(level, time, mark) { IsHourly = true },
            ["hourly", "until", var text] when TimeOf(text) is { } until => new(level, time, mark) { IsHourly = true, Until = until },
            _ => null,
        };
    }

    private static DateTimeOffset? TimeOf(string text) =>
        DateTimeOffset.TryParseExact(text, UtcSeconds.Form, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
        && time > DateTimeOffset.UnixEpoch
            ? time
            : null;
}
