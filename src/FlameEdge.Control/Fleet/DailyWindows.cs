using System.Globalization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Fleet;

/// <summary>
/// Times of day such as <c>22:00-06:00</c>. A window includes its start and excludes its end, and crosses midnight if the end is earlier. A
/// window that ends at its start never opens.
/// </summary>
internal sealed class DailyWindows
{
    private const int DayMinutes = 24 * 60;
    private const string Never = "00:00-00:00";
    private readonly bool[] _isOpen = new bool[DayMinutes];

    /// <summary>Creates the union of <paramref name="windows"/>. Null or an empty list means always.</summary>
    /// <exception cref="TopologyException">A window is invalid.</exception>
    public DailyWindows(IReadOnlyList<string>? windows)
    {
        if (windows is null or { Count: 0 })
        {
            Array.Fill(_isOpen, true);
            return;
        }

        foreach (var window in windows)
        {
            var (from, to) = Parse(window)
                ?? throw new TopologyException($"'{window}' is not a training window; write times of day such as 22:00-06:00");
            for (var minute = from; minute != to; minute = (minute + 1) % DayMinutes)
            {
                _isOpen[minute] = true;
                if (to == DayMinutes && minute == DayMinutes - 1)
                {
                    break;
                }
            }
        }
    }

    /// <summary>True if a text is a valid window: <c>HH:MM-HH:MM</c>, ending at 24:00 at the latest.</summary>
    public static bool IsOne(string text) => Parse(text) is not null;

    /// <summary>Returns the times that both lists allow, or null if neither has a restriction.</summary>
    public static IReadOnlyList<string>? Common(IReadOnlyList<string>? one, IReadOnlyList<string>? other)
    {
        if (one is null or { Count: 0 } || other is null or { Count: 0 })
        {
            return one is { Count: > 0 } ? one
                : other is { Count: > 0 } ? other
                : null;
        }

        var first = new DailyWindows(one);
        var second = new DailyWindows(other);
        for (var minute = 0; minute < DayMinutes; minute++)
        {
            first._isOpen[minute] &= second._isOpen[minute];
        }

        return first.ToTexts();
    }

    /// <summary>Whether the window is open at a time of day.</summary>
    public bool Holds(TimeOnly time) => _isOpen[(time.Hour * 60) + time.Minute];

    /// <summary>Returns the next opening after a time at which the window is closed, or null if it never opens.</summary>
    public TimeOnly? NextOpening(TimeOnly from)
    {
        var start = (from.Hour * 60) + from.Minute;
        for (var ahead = 1; ahead <= DayMinutes; ahead++)
        {
            var minute = (start + ahead) % DayMinutes;
            if (_isOpen[minute])
            {
                return new TimeOnly(minute / 60, minute % 60);
            }
        }

        return null;
    }

    private List<string> ToTexts()
    {
        var texts = new List<string>();
        for (var minute = 0; minute < DayMinutes; minute++)
        {
            if (!_isOpen[minute] || (minute > 0 && _isOpen[minute - 1]))
            {
                continue;
            }

            var end = Array.IndexOf(_isOpen, false, minute);
            texts.Add($"{Text(minute)}-{Text(end < 0 ? DayMinutes : end)}");
        }

        if (texts.Count == 0)
        {
            // An empty list would mean that the window is always open.
            texts.Add(Never);
        }

        return texts;
    }

    private static string Text(int minute) => string.Create(CultureInfo.InvariantCulture, $"{minute / 60:00}:{minute % 60:00}");

    private static (int From, int To)? Parse(string text) =>
        text.Length == 11
        && text[5] == '-'
        && Minute(text.AsSpan(0, 5)) is { } from
        && from < DayMinutes
        && Minute(text.AsSpan(6)) is { } to
            ? (from, to)
            : null;

    private static int? Minute(ReadOnlySpan<char> text)
    {
        if (
            text[2] != ':'
            || !int.TryParse(text[..2], NumberStyles.None, CultureInfo.InvariantCulture, out var hour)
            || !int.TryParse(text[3..], NumberStyles.None, CultureInfo.InvariantCulture, out var minute)
        )
        {
            return null;
        }

        return minute < 60 && ((hour * 60) + minute) <= DayMinutes ? (hour * 60) + minute : null;
    }
}
