using FlameEdge.Diagnostics;
using FlameEdge.Waiting;
using Polly;

namespace FlameEdge.Federated.Exchange;

/// <summary>Repeats a send while its receiver or the broker is offline.</summary>
internal static class ChannelRetry
{
    /// <summary>The time between two attempts.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>A pipeline that repeats work after a <see cref="ChannelException"/> until it is cancelled or refused for good.</summary>
    public static ResiliencePipeline On(TimeProvider time) => Retry.While<ChannelException>(static error => !error.IsLasting, Pause, time);
}
