using FlameEdge.Models;
using FlameEdge.Testing;

namespace FlameEdge.Tests;

[Collection(VirtualClock.Alone)]
public class VirtualClockTests
{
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
