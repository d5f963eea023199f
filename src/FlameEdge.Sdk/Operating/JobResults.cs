using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Federated.Exchange;
using FlameEdge.Models.Loops;
using FlameEdge.Mqtt;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Operating;

/// <summary>Fetches a job's description and its last checkpoint from the controller.</summary>
internal static class JobResults
{
    /// <summary>Writes the job's model files. Returns one line for each file that was written or could not be made.</summary>
    /// <exception cref="DatasetException">The controller has no checkpoint of the job.</exception>
    public static Task<IReadOnlyList<string>> FetchAsync(
        OperatorSession session,
        JobId job,
        string folder,
        TimeSpan timeout,
        CancellationToken cancellationToken
    ) =>
        UseAsync(
            session,
            job,
            timeout,
            async (summary, fetch) =>
            {
                var model = await WithModelAsync(summary, fetch);
                var lines = await WriteAsync(folder, await DocumentAsync(model, fetch), await SnapshotAsync(session, model, fetch), fetch);
                return summary.Earlier is null
                    ? lines
                    : [.. lines, "this is the model of an earlier run, because the present one has none"];
            },
            cancellationToken
        );

    /// <summary>Fetches the content of the job's <c>predictor.onnx</c>.</summary>
    /// <exception cref="DatasetException">The controller has no checkpoint of the job.</exception>
    /// <exception cref="ModelMismatchException">No such file can be made. The message gives the reason.</exception>
    public static Task<ReadOnlyMemory<byte>> FetchPredictorAsync(
        OperatorSession session,
        JobId job,
        TimeSpan timeout,
        CancellationToken cancellationToken
    ) => BuildAsync(session, job, timeout, LearnedModel.PredictorAsync, cancellationToken);

    /// <summary>Fetches the content of the job's <c>model.safetensors</c>.</summary>
    /// <inheritdoc cref="FetchPredictorAsync"/>
    public static async Task<byte[]> FetchWeightsAsync(
        OperatorSession session,
        JobId job,
        TimeSpan timeout,
        CancellationToken cancellationToken
    ) =>
        (await BuildAsync(session, job, timeout, LearnedModel.OfAsync, cancellationToken)).Weights
        ?? throw new ModelMismatchException($"the model of '{job}' is not of kind: own, so it has no {OwnModel.ResultFile}");

    /// <summary>Fetches the records of the job's rounds.</summary>
    /// <exception cref="DatasetException">The controller has no checkpoint of the job.</exception>
    public static Task<IReadOnlyList<RoundResult>> ReadRoundsAsync(
        OperatorSession session,
        JobId job,
        TimeSpan timeout,
        CancellationToken cancellationToken
    ) =>
        UseAsync(
            session,
            job,
            timeout,
            async (summary, fetch) => RunSnapshot.RoundsOf(await SnapshotAsync(session, summary, fetch)),
            cancellationToken
        );

    /// <summary>Fetches the job with the placement of its workers. This needs no checkpoint.</summary>
    /// <exception cref="DatasetException">The controller has not stored the description yet.</exception>
    public static Task<JobPlan> ReadPlanAsync(OperatorSession session, JobId job, TimeSpan timeout, CancellationToken cancellationToken) =>
        UseAsync(
            session,
            job,
            timeout,
            async (summary, fetch) =>
                await DocumentAsync(summary, fetch) is { } document && PatternFilling.Example(document.Text) is { } spec
                    ? new JobPlan(spec, [.. document.Workers.Select(static worker => worker.ToPlan())])
                    : throw new DatasetException(
                        $"controller '{session.Controller}' has no description of '{job}' yet: it writes one when agents get their work"
                    ),
            cancellationToken
        );

    private static Task<T> BuildAsync<T>(
        OperatorSession session,
        JobId job,
        TimeSpan timeout,
        Func<JobDocument?, ReadOnlyMemory<byte>, Func<string, Task<ReadOnlyMemory<byte>>>, Task<T>> build,
        CancellationToken cancellationToken
    ) =>
        UseAsync(
            session,
            job,
            timeout,
            async (summary, fetch) =>
            {
                var model = await WithModelAsync(summary, fetch);
                return await build(await DocumentAsync(model, fetch), await SnapshotAsync(session, model, fetch), fetch);
            },
            cancellationToken
        );

    private static async Task<T> UseAsync<T>(
        OperatorSession session,
        JobId job,
        TimeSpan timeout,
        Func<JobSummary, Func<string, Task<ReadOnlyMemory<byte>>>, Task<T>> use,
        CancellationToken cancellationToken
    )
    {
        var notices = await session.ReadAsync([BulletinTopic.OfJob(job, session.Controller, BulletinKind.Spec)], cancellationToken);
        var summary = notices.Values.Select(notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.JobSummary)).FirstOrDefault();
        if (summary is not ({ Checkpoint: not null } or { Document: not null } or { Earlier: not null }))
        {
            throw NoCheckpoint(session, job.Value);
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
        return await use(summary, async content =>
            await exchange.FetchAsync(ContentEndpoint.Controller, content, timeout, cancellationToken)
        );
    }

    private static async Task<JobSummary> WithModelAsync(JobSummary summary, Func<string, Task<ReadOnlyMemory<byte>>> fetch)
    {
        if (summary.Earlier is { } earlier)
        {
            return summary with { Document = earlier.Document, Checkpoint = earlier.Checkpoint };
        }

        var document = summary.Checkpoint is null ? await DocumentAsync(summary, fetch) : null;
        if (document is null || PatternFilling.Example(document.Text) is not { } job || !FleetRounds.HasSites(job))
        {
            return summary;
        }

        throw new DatasetException(
            job.Canoe.IsLive
                ? $"'{summary.Job}' is a live Canoe job, which writes no model file. A monitor with the model '{summary.Job}' uses its site"
                : $"'{summary.Job}' is a Canoe job, so each site's model stays on its gateway. "
                    + $"When the site is done, copy results/{summary.Job}/SITE/predictor.onnx from the agent's state folder"
        );
    }

    private static async Task<JobDocument?> DocumentAsync(JobSummary summary, Func<string, Task<ReadOnlyMemory<byte>>> fetch) =>
        summary.Document is { } name ? FleetJson.Read((await fetch(name)).Span, FleetJson.Default.JobDocument) : null;

    private static Task<ReadOnlyMemory<byte>> SnapshotAsync(
        OperatorSession session,
        JobSummary summary,
        Func<string, Task<ReadOnlyMemory<byte>>> fetch
    ) => fetch(summary.Checkpoint ?? throw NoCheckpoint(session, summary.Job));

    private static DatasetException NoCheckpoint(OperatorSession session, string job) =>
        new($"controller '{session.Controller}' keeps no checkpoint of '{job}' yet: it gets one after the first round");

    private static async Task<IReadOnlyList<string>> WriteAsync(
        string folder,
        JobDocument? document,
        ReadOnlyMemory<byte> snapshot,
        Func<string, Task<ReadOnlyMemory<byte>>> fetch
    )
    {
        try
        {
            var learned = await LearnedModel.OfAsync(document, snapshot, fetch);
            return
            [
                Write("model.parameters", learned.Parameters),
                .. new[]
                {
                    ("model.onnx", learned.Files.Network),
                    ("predictor.onnx", learned.Files.Predictor),
                    (OwnModel.ResultFile, learned.Weights),
                }
                    .Where(file => file.Item2 is not null)
                    .Select(file => Write(file.Item1, file.Item2)),
                .. learned.Files.Notes,
            ];
        }
        catch (Exception error) when (error is TopologyException or ModelMismatchException or PayloadException)
        {
            return [Write("model.parameters", RunSnapshot.ModelOf(snapshot)), $"no model.onnx: {error.Message}"];
        }

        string Write(string file, ReadOnlyMemory<byte> content)
        {
            Directory.CreateDirectory(folder);
            var path = Path.GetFullPath(Path.Combine(folder, file));
            DurableFile.Write(path, new ReadOnlySequence<byte>(content));
            return path;
        }
    }
}
