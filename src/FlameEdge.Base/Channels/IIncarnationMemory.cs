namespace FlameEdge.Channels;

/// <summary>A backend that can look up the last run of a worker, in case the worker's own disk has lost that number.</summary>
internal interface IIncarnationMemory
{
    /// <summary>
    /// Returns the newest incarnation of a worker that is still published on any of its <paramref name="ends"/>. Returns 0 if there is
    /// none, or after the backend's timeout.
    /// </summary>
    /// <param name="ends">One or more endpoints of the same worker, all on this backend.</param>
    ValueTask<long> SeenIncarnationAsync(IReadOnlyList<ChannelEndpoint> ends, CancellationToken cancellationToken);
}
