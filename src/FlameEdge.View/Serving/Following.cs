using FlameEdge.Diagnostics;

namespace FlameEdge.View.Serving;

/// <summary>Reads from the broker for as long as the program runs.</summary>
internal static class Following
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(2);

    /// <summary>Starts the work again whenever it ends: a broker may come later, and rights can be given.</summary>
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
                // The board of the devices reports it.
            }

            await Task.Delay(s_pause, time, cancellationToken);
        }
    }
}
