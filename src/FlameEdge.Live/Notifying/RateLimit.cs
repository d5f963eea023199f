namespace FlameEdge.Live.Notifying;

/// <summary>Allows some messages at once, and then one in each interval. Its state is the time at which all are allowed again.</summary>
/// <param name="Name">The key of its stored state.</param>
internal sealed record RateLimit(string Name, int AtOnce, TimeSpan Interval)
{
    // A program wants each alarm by itself. At one a second, these arrive within a minute.
    private static readonly RateLimit s_program = new("program", 50, TimeSpan.FromSeconds(1));

    // At most 90 in an hour. Connectors of Teams allow 100; ntfy allows 60 at once, and then one in 5 s.
    private static readonly RateLimit s_people = new("people", 10, TimeSpan.FromSeconds(45));

    // At most 234 in a day. ntfy.sh allows 250, and the controller may need some.
    private static readonly RateLimit s_daily = new("daily", 90, TimeSpan.FromMinutes(10));

    /// <summary>The limits of a receiver.</summary>
    /// <param name="address">Null while it cannot be read.</param>
    public static RateLimit[] For(WebhookSettings settings, Uri? address) =>
        address?.Host == "ntfy.sh" ? [s_people, s_daily]
        : address is null || settings.FormatAt(address) == WebhookBody.Json ? [s_program]
        : [s_people];

    /// <summary>The number of messages that are allowed now.</summary>
    public int Left(DateTimeOffset fullAt, DateTimeOffset now) => AtOnce - (int)Math.Ceiling(Used(fullAt, now) / Interval);

    /// <summary>The time until so many messages are allowed; zero or less if they are.</summary>
    public TimeSpan Until(int count, DateTimeOffset fullAt, DateTimeOffset now) => Used(fullAt, now) - (Interval * (AtOnce - count));

    /// <summary>The state after one more message.</summary>
    public DateTimeOffset After(DateTimeOffset fullAt, DateTimeOffset now) => now + Used(fullAt, now) + Interval;

    // A time further ahead than the limit allows means that the clock was set back.
    private TimeSpan Used(DateTimeOffset fullAt, DateTimeOffset now) =>
        fullAt > now && fullAt - now <= Interval * (AtOnce + 1) ? fullAt - now : TimeSpan.Zero;
}
