using FlameEdge.Testing;
using FlameEdge.Waiting;

namespace FlameEdge.Tests.Waiting;

[Collection(VirtualClock.Alone)]
public sealed class WaitingTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly VirtualClock _time = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_deadline_tells_done_from_late_and_from_cancelled()
    {
        using var caller = new CancellationTokenSource();
        var late = Deadline.TryAsync(s_minute, _time, ForeverAsync, Token);
        var cancelled = Deadline.TryAsync(2 * s_minute, _time, ForeverAsync, caller.Token);

        _time.Advance(s_minute);
        await caller.CancelAsync();

        Assert.True(await Deadline.TryAsync(s_minute, _time, static _ => Task.CompletedTask, Token));
        Assert.False(await late);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
    }

    [Fact]
    public async Task The_first_loop_that_fails_ends_the_others()
    {
        Task? other = null;

        var run = TaskGroup.RunAsync(Token, token => other = ForeverAsync(token), static _ => throw new IOException("first"));

        Assert.Equal("first", (await Assert.ThrowsAsync<IOException>(() => run)).Message);
        Assert.True(other?.IsCanceled);
    }

    [Fact]
    public async Task Work_that_fails_is_reported_and_starts_again()
    {
        var failures = 0;
        var group = new TaskGroup(_ => Interlocked.Increment(ref failures));
        group.StartAndRestart(s_minute, _time, token => failures < 3 ? throw new IOException() : ForeverAsync(token));

        await _time.PassUntilAsync(() => Volatile.Read(ref failures) == 3);
        await group.DisposeAsync();
        await group.DisposeAsync();

        Assert.Equal(3, failures);
    }

    [Fact]
    public async Task A_lock_lets_the_next_one_in_when_it_is_released()
    {
        var gate = new AsyncLock();
        var first = await gate.EnterAsync(Token);
        var second = gate.EnterAsync(Token).AsTask();
        Assert.False(second.IsCompleted);

        first.Dispose();

        (await second).Dispose();
    }

    [Fact]
    public void A_full_queue_hands_over_what_it_drops()
    {
        List<int> dropped = [];
        var queue = Queues.DropOldest<int>(2, dropped.Add);

        Assert.All([1, 2, 3, 4], item => Assert.True(queue.Writer.TryWrite(item)));

        Assert.Equal([1, 2], dropped);
    }

    [Fact]
    public void A_full_queue_counts_what_it_drops_under_its_name()
    {
        var queue = Queues.DropNewest<int>(1, "tested");

        Assert.All([1, 2, 3], item => Assert.True(queue.Writer.TryWrite(item)));

        Assert.True(queue.Reader.TryRead(out var kept));
        Assert.Equal(1, kept);
        Assert.Equal(2, Queues.Dropped["tested"]);
    }

    [Fact]
    public async Task Calls_before_a_wait_end_that_wait_and_no_other()
    {
        var wakeup = new Wakeup();
        wakeup.Send();
        wakeup.Send();

        Assert.True(await wakeup.WaitAsync(s_minute, _time, Token));
        var second = wakeup.WaitAsync(s_minute, _time, Token);
        _time.Advance(s_minute);

        Assert.False(await second);
    }

    [Fact]
    public async Task A_group_reports_a_failure_at_once_and_stops_with_its_parent()
    {
        using var parent = new CancellationTokenSource();
        List<Exception> failures = [];
        await using var group = new TaskGroup(failures.Add, parent.Token);
        var waiting = group.Start(ForeverAsync);

        await group.Start(static _ => throw new IOException("broken"));
        Assert.False(waiting.IsCompleted);
        await parent.CancelAsync();
        await group.WaitAsync();

        Assert.Equal("broken", Assert.Single(failures).Message);
    }

    [Fact]
    public async Task A_retry_repeats_passing_failures_and_throws_others()
    {
        var failures = new Queue<string>(["passing", "passing", "lasting"]);
        var retry = Retry.While<IOException>(error => error.Message == "passing", TimeSpan.Zero, _time);

        var run = retry.ExecuteAsync(_ => ValueTask.FromException(new IOException(failures.Dequeue())), Token).AsTask();

        Assert.Equal("lasting", (await Assert.ThrowsAsync<IOException>(() => run)).Message);
    }

    [Theory]
    [InlineData("passing", typeof(OperationCanceledException))]
    [InlineData("lasting", typeof(IOException))]
    public async Task A_retry_that_is_cancelled_during_a_passing_failure_ends_as_cancelled(string failure, Type expected)
    {
        using var stop = new CancellationTokenSource();
        var retry = Retry.While<IOException>(error => error.Message == "passing", TimeSpan.Zero, _time);

        var thrown = await Record.ExceptionAsync(() => retry.ExecuteAsync(FailAsync, stop.Token).AsTask());

        Assert.IsAssignableFrom(expected, thrown);

        async ValueTask FailAsync(CancellationToken token)
        {
            await stop.CancelAsync();
            throw new IOException(failure);
        }
    }

    private Task ForeverAsync(CancellationToken cancellationToken) => Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);
}
