using FlameEdge.Diagnostics;

namespace FlameEdge.Hosting;

/// <summary>What is wrong with a section of a host's configuration.</summary>
internal static class HostFaults
{
    /// <summary>The message of what a reading throws; nothing where it succeeds.</summary>
    public static IEnumerable<string> Of(Action read)
    {
        try
        {
            read();
            return [];
        }
        catch (Exception exception) when (exception is InvalidOperationException or FlameEdgeException)
        {
            // The binder keeps the reason in the inner exception.
            return
            [
                exception.InnerException is { } inner && exception is not FlameEdgeException
                    ? $"{exception.Message} {inner.Message}"
                    : exception.Message,
            ];
        }
    }
}
