using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Follows the state of a job, also after another controller has taken over.</summary>
internal static class JobNoticeFeed
{
    /// <summary>Streams the job's state messages and the messages of the other topics, until cancelled.</summary>
    public static async IAsyncEnumerable<Bulletin> WatchJobAsync(
        this OperatorSession session,
        JobId job,
        BulletinTopic[] others,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var controller = session.Controller;
        JobStatus? last = null;

        // Some brokers send no retained message to a wildcard.
        BulletinTopic[] topics =
        [
            BulletinTopic.OfJob(job, controller, BulletinKind.State),
            BulletinTopic.AnyOfJob(job, BulletinKind.State),
        ];
        await foreach (var notice in session.WatchAsync([.. others, .. topics], cancellationToken).ConfigureAwait(false))
        {
            if (notice.Topic is { Job: not null, Kind: BulletinKind.State, Agent: { } sender })
            {
                var status = StatusReading.StatusOf(notice, session.Senders);
                if (sender != controller && !HasTakenOver(status, last))
                {
                    continue;
                }

                controller = sender;
                last = status ?? last;
            }

            yield return notice;
        }
    }

    private static bool HasTakenOver(JobStatus? status, JobStatus? last) =>
        status is { State: not JobPhase.Unknown } && status.Epoch > last?.Epoch && status.Generation == last.Generation;
}
