using FlameEdge.Diagnostics;

namespace FlameEdge.State;

/// <summary>
/// Reports failures while reading stored state whose checksum is valid. Readers trust such content, so unexpected content can cause any
/// exception.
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
