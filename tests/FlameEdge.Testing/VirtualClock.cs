using System.Diagnostics;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>A clock that advances only while no thread of the process works, so a slow machine misses no deadline.</summary>
/// <remarks>
/// It counts that work, so a thread that sleeps or waits for a lock holds it too. In the group "broker" it also waits for packets on
/// loopback and for the servers that the test has started. It cannot see other processes.
/// It needs the process for itself: its tests are in the collection <see cref="Alone"/>.
/// The option <c>-longRunning</c> of xunit keeps the process busy, so this clock does not advance with it.
/// </remarks>
/// <param name="start">What it shows first.</param>
public sealed class VirtualClock(DateTimeOffset? start = null) : TestClock(start)
{
    /// <summary>The name of the collection whose tests run one at a time, after all others.</summary>
    public const string Alone = "alone";

    // No longer than the longest pause of Eventually.
    private static readonly TimeSpan s_slowStep = TimeSpan.FromMilliseconds(50);

    /// <summary>Lets time pass, timer by timer. Afterwards all work that was due is done.</summary>
    public void Pass(TimeSpan time)
    {
        var end = Elapsed + time;
        Settle();
        while (Elapsed < end)
        {
            var left = end - Elapsed;
            Advance(UntilNextTimer is { } next && next < left ? next : left);
            Settle();
        }
    }

    /// <summary>Lets time pass, timer by timer, until a condition holds.</summary>
    /// <param name="condition">What must come.</param>
    /// <param name="log">What a failure shows.</param>
    public async Task PassUntilAsync(Func<bool> condition, Func<string>? log = null)
    {
        // The caller may be running inside a callback of the code that it waits for.
        await Task.Yield();
        var began = Stopwatch.GetTimestamp();
        for (Settle(); !condition(); Settle())
        {
            if (Stopwatch.GetElapsedTime(began) > Eventually.Limit)
            {
                Assert.Fail($"The test still waits after {Elapsed} on its clock. {log?.Invoke()}");
            }

            Advance(UntilNextTimer ?? TimeSpan.Zero);
        }
    }

    /// <summary>Lets time pass until a task has ended.</summary>
    public async Task RunAsync(Task work)
    {
        await PassUntilAsync(() => work.IsCompleted);
        await work;
    }

    /// <inheritdoc cref="RunAsync(Task)"/>
    public async Task<T> RunAsync<T>(Task<T> work)
    {
        await PassUntilAsync(() => work.IsCompleted);
        return await work;
    }

    /// <summary>
    /// Lets time pass in small steps until a task has ended that also waits on the real clock, as <see cref="Eventually"/> does.
    /// The clock then runs about as fast as the real one at most, and stands still while a thread or a broker works.
    /// </summary>
    public async Task RunSlowlyAsync(Task work)
    {
        await Task.Yield();
        await Eventually.WaitAsync(
            HasEnded,
            () => $"The clock has advanced by {Elapsed}.",
            "the end of a task",
            2 * Eventually.Limit,
            () => work
        );
        await work;

        Task<bool> HasEnded()
        {
            Pass(work.IsCompleted ? TimeSpan.Zero : s_slowStep);
            return Task.FromResult(work.IsCompleted);
        }
    }

    /// <summary>Blocks a trainer's thread as a computation of this length would. Cancellation ends it early.</summary>
    public void Compute(TimeSpan time, CancellationToken cancellationToken)
    {
        using var over = new CancellationTokenSource(time, this);
        CountedWork.Park(over.Token, cancellationToken);
    }

    /// <summary>Blocks a trainer's thread until its training is cancelled, and then throws. Time passes meanwhile.</summary>
    public static void Hang(CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(Eventually.Limit);
        CountedWork.Park(limit.Token, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        Assert.Fail("The training was never cancelled.");
    }

    /// <summary>Waits until no thread works.</summary>
    public void Settle() => ProcessRest.Wait(this);
}
