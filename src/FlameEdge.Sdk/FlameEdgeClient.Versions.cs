using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.CurrentModels;
using FlameEdge.Models;
using FlameEdge.Operating;
using FlameEdge.Topology;

namespace FlameEdge;

/// <content>Gives a model that follows its job what it needs from the fleet.</content>
public sealed partial class FlameEdgeClient
{
    /// <summary>The versions of a job, which need not exist yet.</summary>
    internal IJobVersions VersionsOf(string job) => new JobVersions(this, IdOf(job));

    private sealed class JobVersions(FlameEdgeClient client, JobId job) : IJobVersions
    {
        public bool IsConnected => client.IsConnected;

        public IReadOnlyList<IEngine> Engines => [.. client.Options.Engines];

        public IAsyncEnumerable<JobStatus?> WatchAsync(CancellationToken cancellationToken) =>
            client.StreamAsync(WatchAsync, cancellationToken);

        public Task<IReadOnlyList<ListedResult>> ListAsync(CancellationToken cancellationToken) =>
            client.ReadFromControllerAsync(job.Value, static content => content.ResultsAsync(), cancellationToken);

        public async Task<ReadOnlyMemory<byte>> FetchAsync(string name, CancellationToken cancellationToken) =>
            (await client.ReadModelAsync(name, JobResults.FetchPredictorAsync, cancellationToken).ConfigureAwait(false)).Content;

        // Of two controllers the one with the higher epoch is in charge. Some brokers send no retained message to a wildcard.
        private async IAsyncEnumerable<JobStatus?> WatchAsync(
            OperatorSession session,
            [EnumeratorCancellation] CancellationToken cancellationToken
        )
        {
            var own = BulletinTopic.OfJob(job, session.Controller, BulletinKind.State);
            BulletinTopic[] topics = client.Options.NamedController is null
                ? [own, BulletinTopic.AnyOfJob(job, BulletinKind.State)]
                : [own];
            JobStatus? last = null;
            await foreach (var notice in session.WatchAsync(topics, cancellationToken))
            {
                var isOfLast = last?.Controller == notice.Topic.Agent?.Value;
                if (notice.Json.IsEmpty && isOfLast)
                {
                    yield return last = null;
                }
                else if (StatusReading.StatusOf(notice, session.Senders) is { } status && (isOfLast || !(last?.Epoch > status.Epoch)))
                {
                    yield return last = status;
                }
            }
        }
    }
}
