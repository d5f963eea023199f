namespace FlameEdge.Channels.Transfer;

/// <summary>The number of dropped packets, by reason.</summary>
/// <param name="Malformed">Truncated, damaged or inconsistent.</param>
/// <param name="Strangers">From a worker that the plan does not put on this channel, or from the wrong agent.</param>
/// <param name="Stale">From an older run, or meant for one.</param>
/// <param name="Early">From a worker that has left, or whose arrival has not been seen yet. The sender will repeat the packet.</param>
internal readonly record struct ChannelDrops(long Malformed, long Strangers, long Stale, long Early);

/// <summary>A channel that reports its dropped packets and its peak buffer use.</summary>
internal interface IChannelDiagnostics
{
    /// <summary>The number of dropped packets, by reason.</summary>
    ChannelDrops Drops { get; }

    /// <summary>The peak number of bytes that were being assembled or waiting for the role.</summary>
    long PeakAssemblyBytes { get; }
}
