using System.Diagnostics;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>Waits until nothing works. Only then may a test clock advance by itself.</summary>
internal static class ProcessRest
{
    // Threads are read one after the other, so one look can miss work that moves between them.
    private const int CalmLooks = 3;

    // Most work ends within microseconds. For longer work the clock sleeps, and leaves the processor to others.
    private const int YieldsBeforeSleep = 100;

    /// <summary>True if the running test has the process for itself.</summary>
    public static bool IsTestAlone => TestContext.Current.TestCollection?.TestCollectionDisplayName == VirtualClock.Alone;

    /// <summary>Waits until the thread pool has no work and <paramref name="isDone"/> holds.</summary>
    public static void Wait(TestClock clock, Func<bool> isDone)
    {
        Assert.True(
            IsTestAlone,
            "Other tests would keep this clock from advancing. Add [Collection(VirtualClock.Alone)] to the test's class."
        );
        var began = Stopwatch.GetTimestamp();
        var pause = default(SpinWait);
        for (var calm = 0; calm < CalmLooks; )
        {
            var completed = ThreadPool.CompletedWorkItemCount;
            if (ProcessThreads.IsPoolIdle() && isDone() && ProcessThreads.IsPoolIdle() && completed == ThreadPool.CompletedWorkItemCount)
            {
                calm++;
                continue;
            }

            if (Stopwatch.GetElapsedTime(began) > Eventually.Limit)
            {
                Assert.Fail($"The process does not come to rest at {clock.Elapsed} on the test's clock.");
            }

            calm = 0;
            pause.SpinOnce(YieldsBeforeSleep);
        }
    }
}
