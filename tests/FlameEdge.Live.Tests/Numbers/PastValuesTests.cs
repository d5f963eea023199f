using FlameEdge.Live.Numbers;

namespace FlameEdge.Tests.Live.Numbers;

/// <summary>Finds what was known a while ago, and nothing where nothing was known.</summary>
public sealed class PastValuesTests
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    [Fact]
    public void The_nearest_value_counts_up_to_half_a_step_away()
    {
        var past = new PastValues(s_hour);
        for (var at = 0; at <= 60; at += 15)
        {
            past.Add(at * s_minute, [at]);
        }

        Assert.Equal(0f, past.Before(60 * s_minute, s_hour)?[0]);
        Assert.Equal(15f, past.Before(69 * s_minute, s_hour + s_minute)?[0]);
        Assert.Equal(45f, past.Before(60 * s_minute, 15 * s_minute)?[0]);
        Assert.Null(past.Before(60 * s_minute, 2 * s_hour));
    }

    [Fact]
    public void After_a_long_silence_there_is_no_value_to_compare_with()
    {
        var past = new PastValues(24 * s_hour);
        for (var minute = 0; minute < 600; minute++)
        {
            past.Add(minute * s_minute, [minute]);
        }

        past.Add(20 * s_hour, [1]);

        Assert.Null(past.Before(20 * s_hour, 5 * s_hour));
        Assert.NotNull(past.Before(20 * s_hour, 12 * s_hour));
    }

    [Fact]
    public void A_day_of_seconds_takes_no_more_than_a_thousand_moments()
    {
        var past = new PastValues(24 * s_hour);
        for (var second = 0; second < 100_000; second++)
        {
            past.Add(TimeSpan.FromSeconds(second), [second]);
        }

        // As seen from the last second a day ago; a step is 85 s long.
        Assert.InRange(past.Before(TimeSpan.FromSeconds(99_999), 24 * s_hour)![0], 99_999 - 86_400 - 85, 99_999 - 86_400 + 85);
        Assert.InRange(past.Count, 1000, 1100);
    }
}
