using FlameEdge.Agent.Serving;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Agent.Tests;

/// <summary>The log lines in an agent's birth are few, short and seldom sent.</summary>
public sealed class RecentLogTests
{
    [Fact]
    public void It_keeps_the_last_ten_different_lines_and_shortens_them()
    {
        var log = new RecentLog(new FakeTimeProvider());

        foreach (var line in "a b c d e f g h i j k e e".Split(' ').Append(new string('x', 999)))
        {
            log.Add(line);
        }

        Assert.True(log.TryRenew());
        Assert.Equal([.. "c d f g h i j k e".Split(' '), new string('x', 199) + "…"], log.Lines!.Select(static line => line.Text));
    }

    [Fact]
    public void New_lines_cause_a_birth_at_most_twice_a_minute()
    {
        var time = new FakeTimeProvider();
        var log = new RecentLog(time);
        Assert.False(log.TryRenew());

        var renewals = Enumerable
            .Range(0, 60)
            .Count(_ =>
            {
                log.Add("late");
                time.Advance(TimeSpan.FromSeconds(1));
                return log.TryRenew();
            });

        Assert.Equal(2, renewals);
        time.Advance(TimeSpan.FromHours(1));
        Assert.True(log.TryRenew());
        time.Advance(TimeSpan.FromHours(1));
        Assert.False(log.TryRenew());
    }
}
