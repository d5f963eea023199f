using FlameEdge.Diagnostics;

namespace FlameEdge.View.Serving;

/// <summary>Reads from the broker for as long as the program runs.</summary>
internal static class Following
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(2);

    /// <summary>Restarts the work whenever it ends, because the broker may become reachable or grant access later.</summary>
    public static async Task RunAsync(Func<CancellationToken, Task> followAsync, TimeProvider time, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                await followAsync(cancellationToken);
            }
            catch (ChannelException)
            {
                // DeviceBoard reports the error.
            }

            await Task.Delay(s_pause, time, cancellationToken);
        }
    }
}
