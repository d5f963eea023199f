namespace FlameEdge.Models.Description;

/// <summary>The features that the key <c>calendar</c> makes from the time of a row.</summary>
internal static class CalendarFeatures
{
    /// <summary>Their <see cref="DescribedFeature.Kind"/>.</summary>
    public const string Kind = "calendar";

    /// <summary>The input with the hours since midnight: 13.5 at 13:30.</summary>
    public const string Hour = "calendar hour";

    /// <summary>The input with the day of the week, from 0 for Monday to 6 for Sunday.</summary>
    public const string Weekday = "calendar weekday";

    /// <summary>The advice of a program that cannot supply them.</summary>
    public const string WayWithout = "Learn it with --set datasets.files.calendar=none, or remove 'calendar' and 'history' from the job";

    /// <summary>The feature for a word under <c>calendar</c>.</summary>
    public static DescribedFeature Of(string part) => new() { Column = $"{Kind} {part}", Kind = Kind };

    /// <summary>The words under <c>calendar</c> with which a model has learned.</summary>
    public static string[] PartsOf(DataDescription description) =>
        [.. description.Features.Where(static one => one.IsCalendar).Select(static one => one.Column[(Kind.Length + 1)..])];

    /// <summary>Names a model's parts for a message, such as "hour and weekday"; null if it has none.</summary>
    public static string? TextOf(DataDescription description) =>
        PartsOf(description) is { Length: > 0 } parts ? string.Join(" and ", parts) : null;

    /// <summary>The value of <see cref="Hour"/> or <see cref="Weekday"/>.</summary>
    /// <param name="seconds">Seconds since 1970 on the row's own clock. NaN gives NaN.</param>
    public static double ValueOf(string input, double seconds)
    {
        var days = Math.Floor(seconds / TimeSpan.SecondsPerDay);

        // 1 January 1970 was a Thursday.
        return input == Hour ? (seconds - (days * TimeSpan.SecondsPerDay)) / TimeSpan.SecondsPerHour : (((days + 3) % 7) + 7) % 7;
    }
}
