using FlameEdge.Channels;
using FlameEdge.Federated;
using FlameEdge.Files;
using FlameEdge.Hosting;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>
/// Detects that a run has ended although its workers received no end message. They may have been offline, or their aggregator died before
/// passing it on.
/// </summary>
internal static class EndedRunCheck
{
    /// <summary>
    /// Waits for a final job state of a run that these workers took part in, and returns it. Otherwise waits until cancelled.
    /// </summary>
    public static async Task<StateNotice> WaitAsync(
        IBulletin bulletin,
        JobPlan plan,
        IStateStore state,
        CancellationToken cancellationToken
    )
    {
        var tops = plan.Workers.Where(plan.IsTop).Select(worker => worker.RunsOn).ToHashSet();
        await foreach (var notice in bulletin.WatchAsync(BulletinTopic.AnyOfJob(plan.Job.Name, BulletinKind.State), cancellationToken))
        {
            if (notice.Topic.Agent is not { } sender || !tops.Contains(sender))
            {
                continue; // Only the top aggregator can report that a run is over.
            }

            // Reads the history for each message, because new workers may have joined a run since the last one.
            if (Read(notice.Json.Span) is { Run: { } run } reported && (await RunHistory.RunsAsync(state, cancellationToken)).Contains(run))
            {
                return reported;
            }
        }

        cancellationToken.ThrowIfCancellationRequested();
        throw new Diagnostics.ChannelException("the watch on the job's state ended with the connection");
    }

    private static StateNotice? Read(ReadOnlySpan<byte> json) => NoticeJson.Default.StateNotice.TryRead(json);
}
