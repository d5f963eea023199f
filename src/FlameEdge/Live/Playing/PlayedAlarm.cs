namespace FlameEdge.Live.Playing;

/// <summary>An alarm in a recording, from its post to its end or to the next post.</summary>
/// <param name="Device">The device's name.</param>
/// <param name="Alarm">What an agent would have posted.</param>
/// <param name="To">Its end.</param>
/// <param name="IsOpen">True if it lasted until the device's last row.</param>
internal sealed record PlayedAlarm(string Device, LiveAlarm Alarm, DateTimeOffset To, bool IsOpen = false)
{
    /// <summary>The kind of the alarms that are scored.</summary>
    public const string Unusual = "unusual";

    /// <summary>When it was posted.</summary>
    public DateTimeOffset From => Alarm.Renewed ?? Alarm.Time;

    /// <summary>Its reason in words: the text without the device and, for unusual behaviour, without how long that had lasted.</summary>
    public string Why
    {
        get
        {
            var text = Alarm.Text.StartsWith($"{Device}: ", StringComparison.Ordinal) ? Alarm.Text[$"{Device}: ".Length..] : Alarm.Text;
            return text.StartsWith(Unusual, StringComparison.Ordinal) && text.Split(": ", 2) is [_, var reason] ? reason : text;
        }
    }

    /// <summary>False for missing values.</summary>
    public bool IsUnusual => Alarm.Kind == Unusual;
}
