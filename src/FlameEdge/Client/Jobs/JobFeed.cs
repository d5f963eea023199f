using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Follows all jobs of a fleet.</summary>
internal sealed class JobFeed(OperatorSession session)
{
    private readonly Dictionary<JobId, (JobStatus Status, Bulletin Notice)> _jobs = [];
    private readonly Dictionary<string, SenderState> _controllers = new(StringComparer.Ordinal);

    /// <summary>Streams the existing jobs, then each change, until cancelled. Call it only once.</summary>
    public async IAsyncEnumerable<IReadOnlyCollection<FleetJob>> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var notice in session.WatchAsync(JobList.Topics, cancellationToken).ConfigureAwait(false))
        {
            if ((notice.Topic.Job is { } job ? Take(job, notice) : TakeSign(notice)) is { Count: > 0 } changed)
            {
                yield return changed;
            }
        }
    }

    private IReadOnlyCollection<FleetJob> Take(JobId job, Bulletin notice)
    {
        var known = _jobs.GetValueOrDefault(job).Status;
        if (notice.Json.IsEmpty)
        {
            return known is not null && known.Controller == notice.Topic.Agent?.Value && _jobs.Remove(job)
                ? [new FleetJob(known) { IsGone = true }]
                : [];
        }

        // Of two controllers the one with the higher epoch is in charge.
        if (
            StatusReading.StatusOf(notice, session.Senders) is not { } status
            || status.Job != job.Value
            || (known is not null && known.Controller != status.Controller && known.Epoch > status.Epoch)
        )
        {
            return [];
        }

        _jobs[job] = (status, notice);
        return [Of(status, notice)];
    }

    private IReadOnlyCollection<FleetJob> TakeSign(Bulletin notice) =>
        _controllers.Take(notice)
            ? [.. _jobs.Values.Where(job => job.Status.Controller == notice.Topic.Agent?.Value).Select(job => Of(job.Status, job.Notice))]
            : [];

    private FleetJob Of(JobStatus status, Bulletin notice) =>
        JobList.Of(
            status,
            notice,
            _controllers.GetValueOrDefault(status.Controller) switch
            {
                SenderState.Lost => JobList.IsLost,
                SenderState.Unknown => SenderStates.IsUnknown,
                _ => null,
            }
        );
}
