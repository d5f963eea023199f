using FlameEdge.Testing;
using FlameEdge.Waiting;

namespace FlameEdge.Tests.Waiting;

public class TransferDeadlineTests
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(10);

    [Theory]
    [InlineData(0, 1)]
    [InlineData(TransferDeadline.LeastProgress - 1, 1)]
    [InlineData(TransferDeadline.LeastProgress, 11)]
    [InlineData(1L << 30, 4)]
    public void It_ends_with_the_first_period_without_progress_or_after_more_bytes_than_any_message_has(long perPeriod, int periods)
    {
        var clock = new TestClock();
        var moved = 0L;
        using var deadline = new TransferDeadline(s_limit, clock, () => moved, TestContext.Current.CancellationToken);

        for (var period = 0; period < 100 && !deadline.IsOver; period++)
        {
            moved += period < 10 ? perPeriod : 0;
            clock.Advance(s_limit);
        }

        Assert.Equal(periods * s_limit, clock.Elapsed);
        Assert.True(deadline.Token.IsCancellationRequested);
    }

    [Fact]
    public void It_lasts_while_a_transfer_runs_and_for_a_whole_period_after_it()
    {
        var clock = new TestClock();
        using var deadline = new TransferDeadline(s_limit, clock, static () => 0, TestContext.Current.CancellationToken)
        {
            IsBusy = () => clock.Elapsed < 3.5 * s_limit,
        };

        for (var period = 0; period < 100 && !deadline.IsOver; period++)
        {
            clock.Advance(s_limit);
        }

        Assert.Equal(5 * s_limit, clock.Elapsed);
    }
}
