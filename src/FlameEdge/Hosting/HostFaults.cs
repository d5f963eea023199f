using FlameEdge.Diagnostics;

namespace FlameEdge.Hosting;

/// <summary>Collects the errors in a section of a host's configuration.</summary>
internal static class HostFaults
{
    /// <summary>Runs <paramref name="read"/> and returns the message of its exception, or nothing if it succeeds.</summary>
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
