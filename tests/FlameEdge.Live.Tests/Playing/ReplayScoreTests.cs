using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Tests.Live.Playing;

/// <summary>Scores of ten windows, a day apart, worked out by hand.</summary>
public sealed class ReplayScoreTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private static readonly ScoreRules s_rules = new(TimeSpan.Zero, TimeSpan.Zero) { From = s_start };

    [Fact]
    public void A_post_in_a_fault_finds_it_and_one_outside_is_false()
    {
        var score = ScoreOf(s_rules, posts: [3, 8], Fault(2, 4), Fault(6, 6));

        Assert.Equal([s_start.AddDays(3), null], score.Faults.Select(static fault => fault.FoundAt));
        Assert.Equal((1, 1, TimeSpan.FromDays(1)), (score.Found, score.FalseAlarms, score.Delay));

        // Days 0, 1, 5, 7, 8 and 9 are sound, and five of them follow a window.
        Assert.Equal(7.0 / 5, score.FalseAlarmsPerWeek);
        Assert.Equal(1.0 / 6, score.SoundInAlarm);
    }

    [Fact]
    public void Chance_is_the_share_of_all_moves_of_the_posts_that_hit_the_fault()
    {
        int[] posts = [3, 4, 8];
        var hits = Enumerable.Range(0, 10).Count(move => posts.Any(post => (post + move) % 10 is >= 2 and <= 4));

        Assert.Equal(hits / 10.0, ScoreOf(s_rules, posts, Fault(2, 4)).Chance, 12);
    }

    [Fact]
    public void Windows_with_the_same_score_share_their_rank()
    {
        var score = ScoreOf(s_rules, posts: [3, 8], Fault(2, 4));

        // One of the two high scores is faulty. The other two faulty windows come with all ten.
        Assert.Equal(((1 * 0.5) + (2 * 0.3)) / 3, score.Precision.GetValueOrDefault(), 12);
        Assert.Equal(0.3, score.PrecisionByChance);
    }

    [Fact]
    public void A_fault_without_a_window_counts_as_missed()
    {
        var score = ScoreOf(s_rules with { From = s_start.AddDays(5) }, posts: [3], Fault(2, 4));

        Assert.Equal((1, 0, 0), (score.Faults.Count, score.Found, score.FalseAlarms));
    }

    [Fact]
    public void Posts_in_the_slack_or_in_an_excused_fault_are_neither_false_nor_a_find()
    {
        var score = ScoreOf(s_rules with { Slack = TimeSpan.FromDays(1), Excused = [Fault(8, 8)] }, posts: [5, 6, 8], Fault(2, 4));

        Assert.Equal((1, 0, 1), (score.Faults.Count, score.Found, score.FalseAlarms));
    }

    private static KnownFault Fault(int from, int to) => new("press", s_start.AddDays(from), s_start.AddDays(to));

    private static ReplayScore ScoreOf(ScoreRules rules, int[] posts, params KnownFault[] faults)
    {
        var device = new DeviceScore("press", s_start, [.. faults, Fault(0, 9) with { Device = "other" }], rules);
        foreach (var day in Enumerable.Range(0, 10))
        {
            var isPosted = posts.Contains(day);
            device.Add(new(0, s_start.AddDays(day), isPosted ? 2 : 0.5, isPosted, isPosted ? s_start.AddDays(day) : null));
        }

        return new([device]);
    }
}
