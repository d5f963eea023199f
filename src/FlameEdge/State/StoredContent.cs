using FlameEdge.Diagnostics;

namespace FlameEdge.State;

/// <summary>
/// Reports failures while restoring state with a valid checksum. Readers trust such content, so foreign content can fail anywhere in them.
/// </summary>
internal static class StoredContent
{
    /// <summary>Runs a reader that works in memory only. <paramref name="owner"/> is for the message.</summary>
    /// <exception cref="StateException">The reader has failed.</exception>
    public static T Read<T>(string owner, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is PayloadException or not (FlameEdgeException or OutOfMemoryException))
        {
            throw new StateException(
                $"the stored state of {owner} is damaged ({error.Message.TrimEnd('.')}). Restore a backup, or start in another folder",
                error
            );
        }
    }

    /// <inheritdoc cref="Read{T}"/>
    public static void Read(string owner, Action read) => Read(owner, () =>
        {
            read();
            return true;
        });
}
