using System.Globalization;

namespace FlameEdge.Client.Devices;

/// <summary>The texts shown while an agent is still learning a device's usual values.</summary>
internal static class LearningWords
{
    /// <summary>Shown in place of <c>ok</c>. In JSON the condition stays <c>ok</c>.</summary>
    public const string Word = "learning";

    /// <summary>The longer form of the word.</summary>
    public const string Activity = "learns what is usual";

    private const int MaxHours = 48;

    /// <summary>
    /// Returns a text such as <c>learns what is usual, 23 h left</c>. Omits the remaining time if it is less than a minute.
    /// </summary>
    public static string Text(DateTimeOffset until, DateTimeOffset now) =>
        (until - now) switch
        {
            { TotalHours: >= MaxHours } left => Left(left.TotalDays, "d"),
            { TotalHours: >= 1 } left => Left(left.TotalHours, "h"),
            { TotalMinutes: >= 1 } left => Left(left.TotalMinutes, "min"),
            _ => Activity,
        };

    private static string Left(double count, string unit) =>
        string.Create(CultureInfo.InvariantCulture, $"{Activity}, {(long)count} {unit} left");
}
