using System.Diagnostics.CodeAnalysis;
using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Waiting;

namespace FlameEdge.Tests;

[Collection(VirtualClock.Alone)]
[SuppressMessage("ApiDesign", "RS0030", Justification = "The sleeps are what a busy machine does to a thread.")]
public class VirtualClockTests
{
    private const int PauseMilliseconds = 5;
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task No_deadline_passes_while_a_thread_outside_the_pool_computes()
    {
        var clock = new VirtualClock();
        using var gate = new ComputeGate();
        using var deadline = new CancellationTokenSource(TimeSpan.FromMilliseconds(1), clock);

        await clock.RunAsync(WorkAsync());

        Assert.Equal(TimeSpan.Zero, clock.Elapsed);

        async Task WorkAsync()
        {
            for (var step = 0; step < 200; step++)
            {
                await gate.RunAsync(1, () => Enumerable.Range(0, 100_000).Sum(static value => Math.Sqrt(value)), deadline.Token);
            }
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_time_passes_while_a_thread_sleeps_before_or_after_its_computation(bool usesPool)
    {
        var clock = new VirtualClock();
        using var gate = new ComputeGate { UsesPool = usesPool };
        using var deadline = new CancellationTokenSource(10 * s_second, clock);

        await clock.RunAsync(WorkAsync());

        Assert.Equal(3 * s_second, clock.Elapsed);

        async Task WorkAsync()
        {
            for (var round = 0; round < 3; round++)
            {
                await gate.RunAsync(1, Train, CancellationToken.None);
                Thread.Sleep(PauseMilliseconds);
            }
        }

        bool Train()
        {
            Thread.Sleep(PauseMilliseconds);
            clock.Compute(s_second, CancellationToken.None);
            Thread.Sleep(PauseMilliseconds);
            return true;
        }
    }

    [Fact]
    public async Task No_pause_is_skipped_while_a_thread_sleeps()
    {
        var clock = new TestClock();
        using var pause = new CancellationTokenSource(s_second, clock);
        var work = OwnThread.RunAsync(static () => Thread.Sleep(10 * PauseMilliseconds), CancellationToken.None);

        await clock.SkipPausesAsync(s_second, () => work.IsCompleted);

        Assert.Equal(TimeSpan.Zero, clock.Elapsed);
    }

    [Fact]
    public async Task No_time_passes_while_the_test_itself_sleeps()
    {
        var clock = new VirtualClock();
        var passing = clock.RunAsync(Task.Delay(s_second, clock));

        Thread.Sleep(10 * PauseMilliseconds);

        Assert.Equal(TimeSpan.Zero, clock.Elapsed);
        await passing;
    }

    [Fact]
    public async Task Time_passes_while_a_trainer_hangs_and_stops_when_it_is_cancelled()
    {
        var clock = new VirtualClock();
        using var deadline = new CancellationTokenSource(s_second, clock);
        using var later = new CancellationTokenSource(10 * s_second, clock);

        await clock.RunAsync(OwnThread.RunAsync(Train, CancellationToken.None));

        Assert.Equal(s_second, clock.Elapsed);

        void Train()
        {
            Assert.Throws<OperationCanceledException>(() => VirtualClock.Hang(deadline.Token));
            Thread.Sleep(PauseMilliseconds);
        }
    }

    [Fact]
    public void A_timer_that_is_set_when_another_fires_is_due_within_the_same_pass()
    {
        var clock = new VirtualClock();
        var ticks = new List<double>();
        var ticking = TickAsync();

        clock.Pass(TimeSpan.FromSeconds(10));

        Assert.True(ticking.IsCompletedSuccessfully);
        Assert.Equal([3, 6, 9], ticks);

        async Task TickAsync()
        {
            while (ticks.Count < 3)
            {
                await Task.Delay(TimeSpan.FromSeconds(3), clock);
                await Task.Yield();
                ticks.Add(clock.Elapsed.TotalSeconds);
            }
        }
    }
}
