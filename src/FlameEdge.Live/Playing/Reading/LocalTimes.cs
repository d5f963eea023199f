using System.Text.RegularExpressions;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Turns the times of a wall clock into UTC. Give it one device's times in the order of their file.</summary>
/// <param name="zone">The clock's zone.</param>
internal sealed partial class LocalTimes(TimeZoneInfo zone)
{
    private DateTimeOffset? _last;

    /// <summary>True for the text of a time that ends with an offset or the name of a zone.</summary>
    public static bool HasZone(string text) => Zone().IsMatch(text);

    /// <summary>Converts a local time to UTC.</summary>
    public DateTimeOffset ToUtc(DateTimeOffset shown)
    {
        var wall = shown.DateTime;
        var time = shown - zone.GetUtcOffset(wall);
        if (zone.IsAmbiguousTime(wall))
        {
            // When summer time ends, one hour occurs twice. A time belongs to the first occurrence until the times step back.
            var first = shown - zone.GetAmbiguousTimeOffsets(wall).Max();
            if (!(first <= _last))
            {
                time = first;
            }
        }

        _last = time;
        return time;
    }

    [GeneratedRegex(
        @":[0-9]{2}([.,][0-9]+)?\s*([AP]M\s*)?([+-][0-9]{2}(:?[0-9]{2})?$|[(\[]?(?![AP]M$)[A-Z])|T[0-9]{4,6}(Z|[+-][0-9]{2,4})$",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Zone();
}
