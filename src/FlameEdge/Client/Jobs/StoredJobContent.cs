using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>The content that a controller has stored for a job, while a tool is on the job's channel.</summary>
/// <param name="fetch">Fetches content by its hash, within a timeout that begins again while many bytes arrive.</param>
internal sealed class StoredJobContent(AgentId controller, JobSummary summary, Func<string, Task<ReadOnlyMemory<byte>>> fetch)
{
    public JobSummary Summary => summary;

    /// <summary>Joins the job's channel for the time of <paramref name="use"/>.</summary>
    /// <exception cref="DatasetException">The controller has stored nothing of the job.</exception>
    public static async Task<T> UseAsync<T>(
        OperatorSession session,
        JobId job,
        TimeSpan timeout,
        Func<StoredJobContent, Task<T>> use,
        CancellationToken cancellationToken
    )
    {
        session.RequireProtocol();
        var notices = await session.ReadAsync([BulletinTopic.OfJob(job, session.Controller, BulletinKind.Spec)], cancellationToken);
        var summary = notices.Values.Select(notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.JobSummary)).FirstOrDefault();
        if (summary is null or { Checkpoint: null, Document: null, Earlier: null, Versions: null })
        {
            throw NoCheckpoint(session.Controller, job.Value);
        }

        // The controller only serves clients on a job's channel that have announced themselves.
        await session.Bulletin.PostAsync(
            BulletinTopic.OfJob(job, session.Self, BulletinKind.Desired),
            FleetJson.Write(new DesiredJob { State = "read" }, FleetJson.Default.DesiredJob),
            cancellationToken
        );
        await using var backend = new MqttChannelBackend(session.Session);
        var channel = await backend.OpenAsync(ContentEndpoint.OfAgent(job, session.Self, session.Controller, 1), cancellationToken);
        await using var exchange = new ContentExchange(channel, TimeProvider.System, static (_, _) => new((ReadOnlyMemory<byte>?)null));
        await exchange.JoinAsync(cancellationToken);
        return await use(
            new(session.Controller, summary, async hash =>
                await exchange.FetchAsync(ContentEndpoint.Controller, hash, timeout, cancellationToken)
            )
        );
    }

    public Task<ReadOnlyMemory<byte>> FetchAsync(string hash) => fetch(hash);

    public async Task<JobDocument?> DocumentAsync(string? hash) =>
        hash is null ? null : FleetJson.Read((await FetchAsync(hash)).Span, FleetJson.Default.JobDocument);

    /// <exception cref="DatasetException">The hash is null.</exception>
    public Task<ReadOnlyMemory<byte>> SnapshotAsync(string? hash) => FetchAsync(hash ?? throw NoCheckpoint(controller, summary.Job));

    /// <summary>The job's results. A summary without a list describes one result without versions.</summary>
    public async Task<IReadOnlyList<ListedResult>> ResultsAsync()
    {
        if (summary.Versions is not { } hash)
        {
            var earlier = summary.Earlier;
            return
            [
                new("model", [])
                {
                    Document = earlier?.Document ?? summary.Document,
                    Checkpoint = earlier?.Checkpoint ?? summary.Checkpoint,
                },
            ];
        }

        // The name of a result becomes that of a folder.
        return
            FleetJson.Read((await FetchAsync(hash)).Span, VersionJson.Default.JobVersionList) is { } list && list.Results.All(HasPlainName)
            ? list.Results
            : throw new PayloadException(
                $"controller '{controller}' has sent an unreadable list of versions of '{summary.Job}'; upgrade this program"
            );
    }

    /// <summary>The model of each result, or else the one version whose hash begins with <paramref name="version"/>.</summary>
    /// <exception cref="DatasetException">There is none.</exception>
    public async Task<IReadOnlyList<ListedResult>> ModelsAsync(string? version)
    {
        var results = await ResultsAsync();
        if (version is not null)
        {
            var found =
                from result in results
                from one in result.Versions
                where new[] { one.Predictor, one.Checkpoint }.Any(hash => hash?.StartsWith(version, StringComparison.Ordinal) == true)
                select result.With(one);
            return [found.FirstOrDefault() ?? throw NoVersion(version)];
        }

        return results.Where(static result => result.HasModel).ToList() is { Count: > 0 } models ? models
            : results.SelectMany(static result => result.Versions).FirstOrDefault() is { State: VersionState.Withdrawn } last
                ? throw new DatasetException(
                    $"all versions of '{summary.Job}' are withdrawn: run it again, or name one, such as {last.Name}"
                )
            : throw await NoModelAsync();
    }

    private static bool HasPlainName(ListedResult result) =>
        result.Name.Length > 0 && result.Name.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');

    private static DatasetException NoCheckpoint(AgentId controller, string job) =>
        new($"controller '{controller}' keeps no checkpoint of '{job}' yet: it gets one after the first round");

    private DatasetException NoVersion(string version) =>
        new(
            $"controller '{controller}' has no version '{summary.Job}@{version}': "
                + (summary.Versions is null ? "no run has completed" : $"`flame-edge job show {summary.Job}` lists those it keeps")
        );

    private async Task<DatasetException> NoModelAsync()
    {
        if (
            await DocumentAsync(summary.Document) is not { } document
            || PatternFilling.Example(document.Text) is not { } job
            || !FleetRounds.HasSites(job)
        )
        {
            return NoCheckpoint(controller, summary.Job);
        }

        return new(
            job.Canoe.IsLive
                ? $"'{summary.Job}' is a live Canoe job, which writes no model file. A monitor with the model '{summary.Job}' uses its site"
                : $"'{summary.Job}' is a Canoe job, so each site's model stays on its gateway. "
                    + $"When the site is done, copy results/{summary.Job}/SITE/predictor.onnx from the agent's state folder"
        );
    }
}
