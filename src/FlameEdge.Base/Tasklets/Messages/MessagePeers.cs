using System.Collections.Concurrent;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets.Messages;

/// <summary>The peers of a <see cref="MessageChannel"/>. Thread-safe.</summary>
internal sealed class MessagePeers(MessageSetup setup, MessageReports reports)
{
    // A resumed job starts its finished workers again. They need this time to join, before a stored end counts.
    private static readonly TimeSpan s_returnTime = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<WorkerId, MessagePeer> _known = new();

    /// <summary>Signals an arrival, a departure, a notice or a message.</summary>
    public Signal Changed { get; } = new();

    public MessagePeer this[WorkerId id] => _known.GetOrAdd(id, static (id, time) => new(id, time), setup.Time);

    /// <summary>The peers of the current plan. On a fleet, this waits until the controller has placed one.</summary>
    /// <exception cref="Diagnostics.JobFailedException">None was placed in time.</exception>
    public async ValueTask<IReadOnlyList<MessagePeer>> PlannedAsync(CancellationToken cancellationToken)
    {
        var began = setup.Time.GetTimestamp();
        var isReported = false;
        try
        {
            while (true)
            {
                var changed = Changed.Next;
                if (setup.Peers() is { } planned)
                {
                    return [.. planned.Select(id => this[id])];
                }

                var names = $"the workers of role '{setup.Channel.Endpoint.OtherRole}'";
                isReported |= await WaitForAbsentAsync(names, setup.Time.GetElapsedTime(began), changed, cancellationToken);
            }
        }
        finally
        {
            EndWait(isReported);
        }
    }

    /// <summary>Gives up a peer that finished before this worker's restart, once it has had time to start again.</summary>
    public void ConfirmEnd(MessagePeer peer) => peer.ConfirmEnd(setup.Patience / 2 < s_returnTime ? setup.Patience / 2 : s_returnTime);

    /// <summary>Waits a while for absent workers. The caller then checks its condition again.</summary>
    /// <param name="missed">How long they have been absent.</param>
    /// <returns>True if the wait was reported. Pass this to <see cref="EndWait"/>.</returns>
    /// <exception cref="Diagnostics.JobFailedException">They have been absent for too long.</exception>
    public async Task<bool> WaitForAbsentAsync(string names, TimeSpan missed, Task changed, CancellationToken cancellationToken)
    {
        var left = setup.Patience - missed;
        if (left <= TimeSpan.Zero)
        {
            throw reports.TimedOut($"{names} to join", "Start them, or raise rounds.patience");
        }

        var isLong = missed >= MessageReports.QuietTime;
        if (isLong)
        {
            reports.WaitForAbsent(names);
        }

        await Signal.AnyAsync(left < MessageReports.QuietTime ? left : MessageReports.QuietTime, setup.Time, cancellationToken, changed);
        cancellationToken.ThrowIfCancellationRequested();
        return isLong;
    }

    /// <summary>Removes a reported wait from the job's status.</summary>
    public void EndWait(bool isReported)
    {
        if (isReported)
        {
            setup.Lacks(null);
        }
    }
}
