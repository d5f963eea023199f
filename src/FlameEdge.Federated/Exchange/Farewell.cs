using System.Buffers;
using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Exchange;

/// <summary>Sends a worker's last messages within a time limit, so that a stopped broker cannot keep the worker running.</summary>
internal static class Farewell
{
    /// <summary>The limit for an aggregator in the middle, a group's leader and a coordinator.</summary>
    public static readonly TimeSpan Short = TimeSpan.FromSeconds(5);

    /// <summary>The limit for the top aggregator, a trainer and a member of a ring.</summary>
    public static readonly TimeSpan Long = TimeSpan.FromSeconds(10);

    /// <summary>The limit for an end that may carry the job's result, which needs as long as a round's model.</summary>
    public static TimeSpan LimitOf(TimeSpan usual, ReadOnlySequence<byte> result, RoundSpec rounds) =>
        result.IsEmpty ? usual : (usual + rounds.Deadline).Bounded();

    /// <summary>Runs <paramref name="leave"/> until it ends, a channel fails or the time is over.</summary>
    /// <param name="leave">Sends the last messages and leaves the channels.</param>
    /// <param name="onFailure">Receives the cause if a channel fails or the time is over.</param>
    /// <param name="cancellationToken">Cancels the sending. Unlike a timeout, this throws.</param>
    public static async Task SendAsync(
        TimeSpan limit,
        TimeProvider time,
        Func<CancellationToken, Task> leave,
        Action<string> onFailure,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new Deadline(limit, time, cancellationToken);
        try
        {
            await leave(deadline.Token);
        }
        catch (ChannelException error)
        {
            onFailure(error.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            onFailure(string.Create(CultureInfo.InvariantCulture, $"no confirmation came within {limit.TotalSeconds:0} s"));
        }
    }
}
