using System.Diagnostics;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>Waits until nothing works. Only then may a test clock advance by itself.</summary>
internal static class ProcessRest
{
    // Most work ends within microseconds. For longer work the clock sleeps, and leaves the processor to others.
    private const int YieldsBeforeSleep = 100;

    /// <summary>True if the running test has the process for itself.</summary>
    public static bool IsTestAlone => TestContext.Current.TestCollection?.TestCollectionDisplayName == VirtualClock.Alone;

    /// <summary>Waits until all counted work is done, and no packet is on its way.</summary>
    public static void Wait(TestClock clock)
    {
        Assert.True(
            IsTestAlone,
            "Other tests would keep this clock from advancing. Add [Collection(VirtualClock.Alone)] to the test's class."
        );
        var began = Stopwatch.GetTimestamp();
        var pause = default(SpinWait);
        while (!CountedWork.IsDone(SocketThreads.AreAsleep))
        {
            if (Stopwatch.GetElapsedTime(began) > Eventually.Limit)
            {
                Assert.Fail($"A thread still works at {clock.Elapsed} on the test's clock. Block a trainer only with Compute or Hang.");
            }

            pause.SpinOnce(YieldsBeforeSleep);
        }
    }
}
