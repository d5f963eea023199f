namespace FlameEdge.Models.Description;

/// <summary>Compares the UTC offset of a time with those from which a forecast has learned the hour and the weekday.</summary>
internal static class ClockOffsets
{
    /// <summary>No clock is further from UTC, in minutes.</summary>
    public const int MaxMinutes = 24 * 60;

    // Training may have seen only summer time, or only winter time.
    private const int SummerMinutes = 60;

    /// <summary>The learned offsets in minutes; empty if the times had none.</summary>
    /// <remarks>Models of releases up to 0.6.0 record only whether their times were in UTC.</remarks>
    public static int[] Of(DataDescription description) =>
        description.UtcOffsets is { } offsets ? [.. offsets]
        : description.Features.Any(static feature => feature.IsUtc) ? [0]
        : [];

    /// <summary>The distinct offsets in ascending order; null for none.</summary>
    public static IReadOnlyList<int>? Merge(IEnumerable<int> offsets) =>
        offsets.Distinct().Order().ToArray() is [_, ..] merged ? merged : null;

    /// <summary>True if a time with this offset may be on the learned clock.</summary>
    /// <param name="isOfZone">True if the user has named the zone. Otherwise an offset of 0 is more likely UTC than a winter time.</param>
    public static bool Fits(ReadOnlySpan<int> learned, int minutes, bool isOfZone = false) =>
        learned.IsEmpty
        || learned.Contains(minutes)
        || (
            minutes == 0 && !isOfZone
                ? !learned.ContainsAnyExceptInRange(-SummerMinutes, SummerMinutes)
                : learned.ContainsAnyInRange(minutes - SummerMinutes, minutes + SummerMinutes)
        );

    /// <summary>Names offsets for a message, such as <c>UTC+01:00 and UTC+02:00</c>.</summary>
    public static string Text(params IEnumerable<int> offsets) =>
        string.Join(
            " and ",
            offsets.Select(static minutes =>
                minutes == 0
                    ? "UTC"
                    : FormattableString.Invariant($"UTC{(minutes < 0 ? '-' : '+')}{Math.Abs(minutes) / 60:00}:{Math.Abs(minutes) % 60:00}")
            )
        );
}
