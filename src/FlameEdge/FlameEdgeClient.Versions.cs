using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.CurrentModels;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge;

/// <content>Decides on versions, and gives a model that follows its job what it needs from the fleet.</content>
public sealed partial class FlameEdgeClient
{
    /// <summary>Withdraws one version of a job, also its only one. Monitors leave it at once, unless their settings name it.</summary>
    /// <param name="version">The version's name, such as <c>machines@3fa1c0de</c>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The job's status afterwards.</returns>
    /// <exception cref="ArgumentException">The text names no version.</exception>
    /// <exception cref="TopologyException">The controller refuses, for example because it has no such version.</exception>
    /// <exception cref="JobFailedException">The controller does not answer.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public Task<JobStatus> WithdrawVersionAsync(string version, CancellationToken cancellationToken = default) =>
        DecideAsync(version, VersionDecision.Withdrawn, cancellationToken);

    /// <summary>Accepts a version that is on trial, whose trial has ended without a vote, or that has not learned a class.</summary>
    /// <inheritdoc cref="WithdrawVersionAsync" path="/*[not(self::summary)]"/>
    public Task<JobStatus> AcceptVersionAsync(string version, CancellationToken cancellationToken = default) =>
        DecideAsync(version, VersionDecision.Accepted, cancellationToken);

    /// <summary>The versions of a job, which need not exist yet.</summary>
    internal IJobVersions VersionsOf(string job) => new JobVersions(this, IdOf(job));

    private async Task<JobStatus> DecideAsync(string version, string state, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(version);
        var name = LearnedModelName.Read(version) is { Version: not null } read
            ? read
            : throw new ArgumentException(
                $"'{version}' is no version: write it as ListVersionsAsync does, such as machines@3fa1c0de",
                nameof(version)
            );
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        return await VersionDecision.AskAsync(session, name, state, cancellationToken).ConfigureAwait(false);
    }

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
