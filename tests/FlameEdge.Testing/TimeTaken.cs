using Xunit;

namespace FlameEdge.Testing;

/// <summary>Limits on the real clock. Only <c>./test long reaction-times</c> checks them, because they need a quiet machine.</summary>
public static class TimeTaken
{
    /// <summary>Checks the time since a timestamp of the system's clock. The test needs the trait <c>long=reaction-times</c>.</summary>
    public static void AtMost(TimeSpan limit, long since)
    {
        if (Environment.GetEnvironmentVariable("FLAMEEDGE_TIMED") == "1")
        {
            Assert.InRange(TimeProvider.System.GetElapsedTime(since), TimeSpan.Zero, limit);
        }
    }
}
