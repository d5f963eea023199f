using FlameEdge.Waiting;

namespace FlameEdge.Channels;

/// <summary>Extension methods for every <c>IBulletin</c>.</summary>
internal static class BulletinReading
{
    /// <summary>Returns the first notice that is not empty, or null if none arrives within <paramref name="bound"/>.</summary>
    public static async Task<Bulletin?> FirstAsync(
        this IBulletin bulletin,
        BulletinTopic topic,
        TimeSpan bound,
        TimeProvider timeProvider,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new Deadline(bound, timeProvider, cancellationToken);
        try
        {
            await foreach (var notice in bulletin.WatchAsync(topic, deadline.Token))
            {
                if (!notice.Json.IsEmpty)
                {
                    return notice;
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // No notice came in time.
        }

        return null;
    }
}
