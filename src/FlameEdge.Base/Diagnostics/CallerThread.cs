using System.Runtime.CompilerServices;

namespace FlameEdge.Diagnostics;

/// <summary>Keeps library code off the thread that called it.</summary>
internal static class CallerThread
{
    /// <summary>
    /// Continues on the thread pool if the caller has a thread of its own. A program with a user interface may block its only thread while
    /// it waits for the library, and the code that follows would otherwise wait for that thread.
    /// </summary>
    public static ConfiguredTaskAwaitable LeaveAsync() =>
        Task.CompletedTask.ConfigureAwait(
            SynchronizationContext.Current is null ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.ForceYielding
        );
}
