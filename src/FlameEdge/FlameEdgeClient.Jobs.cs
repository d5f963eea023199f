using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge;

/// <content>Submits jobs as text, and reads the progress of a fleet's jobs.</content>
public sealed partial class FlameEdgeClient
{
    // A client can have only one open connection to the controller on a job's channel.
    private readonly AsyncLock _jobChannelLock = new();

    /// <summary>
    /// Submits a job to the controller as text. A job that is submitted twice runs once. The job's data must already be on the agents.
    /// </summary>
    /// <param name="text">The job file's text, YAML or JSON.</param>
    /// <param name="name">The name of the text in error messages, such as the file that it came from.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The status of the job after the controller has accepted it.</returns>
    /// <exception cref="TopologyException">The job is invalid or needs a model file, or the controller rejects it.</exception>
    /// <exception cref="JobFailedException">The controller does not answer.</exception>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public async Task<JobStatus> SubmitTextAsync(string text, string name = "job", CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        ArgumentException.ThrowIfNullOrEmpty(name);
        var parcel = await Task.Run(() => JobParcel.OfText(text, name), cancellationToken).ConfigureAwait(false);
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        return await JobSubmission.SendAsync(session, parcel, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Streams every job of all controllers, then each job again when it changes. A slow reader gets the newest state of each job and
    /// misses older states.
    /// </summary>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public IAsyncEnumerable<FleetJob> WatchJobsAsync(CancellationToken cancellationToken = default) =>
        StreamAsync(
            (session, token) => new Latest<string, FleetJob>(static job => job.Name).WatchAsync(new JobFeed(session).WatchAsync, token),
            cancellationToken
        );

    /// <summary>
    /// Streams the events of jobs: first the newest round of each job, then each new message. A reader that falls far behind misses the
    /// oldest events.
    /// </summary>
    /// <param name="job">Name of the job; null for all.</param>
    /// <param name="cancellationToken">Ends the stream.</param>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public IAsyncEnumerable<JobNews> WatchNewsAsync(string? job = null, CancellationToken cancellationToken = default)
    {
        JobId? id = job is null ? null : IdOf(job);
        return StreamAsync((session, token) => NewsReading.WatchAsync(session, id, _time, token), cancellationToken);
    }

    /// <summary>
    /// Streams every worker of a job as its agent reports it, then each worker again when it changes. A slow reader gets the newest state
    /// of each worker.
    /// </summary>
    /// <param name="job">Name of the job.</param>
    /// <param name="cancellationToken">Ends the stream.</param>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public IAsyncEnumerable<JobWorker> WatchWorkersAsync(string job, CancellationToken cancellationToken = default)
    {
        var id = IdOf(job);
        return StreamAsync(
            (session, token) =>
                new Latest<string, JobWorker>(static worker => worker.Name).WatchAsync(new WorkerFeed(session, id).WatchAsync, token),
            cancellationToken
        );
    }

    /// <summary>
    /// Fetches a job's description from the controller: its roles, its channels, and the agent of each worker. Requires an operator's
    /// rights.
    /// </summary>
    /// <param name="job">Name of the job.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="DatasetException">The controller has no description of such a job yet.</exception>
    /// <exception cref="ChannelException">The controller does not answer, or the broker cannot be reached.</exception>
    public Task<JobPlan> ReadJobAsync(string job, CancellationToken cancellationToken = default) =>
        ReadFromControllerAsync(job, JobResults.ReadPlanAsync, cancellationToken);

    /// <summary>
    /// Fetches the records of a job's rounds from its last checkpoint, oldest first. Requires an operator's rights, and also transfers the
    /// model.
    /// </summary>
    /// <param name="job">Name of the job.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <exception cref="DatasetException">There is no checkpoint yet.</exception>
    /// <exception cref="ChannelException">The controller does not answer, or the broker cannot be reached.</exception>
    public Task<IReadOnlyList<RoundResult>> ReadRoundsAsync(string job, CancellationToken cancellationToken = default) =>
        ReadFromControllerAsync(job, JobResults.ReadRoundsAsync, cancellationToken);

    /// <summary>Lists the versions of a job's results with their time and score, each result's newest first.</summary>
    /// <param name="job">Name of the job.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>The versions, whose names <see cref="FetchModelAsync"/> takes.</returns>
    /// <exception cref="TopologyException">The controller has no such job.</exception>
    /// <exception cref="ChannelException">The controller does not answer, or the broker cannot be reached.</exception>
    public async Task<IReadOnlyList<JobVersion>> ListVersionsAsync(string job, CancellationToken cancellationToken = default)
    {
        var id = IdOf(job);
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        var status = await session.StatusAsync(id, cancellationToken).ConfigureAwait(false)
            ?? throw await JobStates.UnknownAsync(session, job, cancellationToken).ConfigureAwait(false);
        return JobResults.VersionsIn(status)
            ?? await ReadFromControllerAsync(job, JobResults.ReadVersionsAsync, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Submits the job of a telemetry dataset, as <c>flame-edge learn</c> does.</summary>
    /// <exception cref="TopologyException">The fleet cannot learn the dataset, or the controller refuses the job.</exception>
    internal async Task<JobStatus> LearnAsync(string dataset, bool isShared, CancellationToken cancellationToken)
    {
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        var fleet = new LearningFleet(await FleetReading.ReadAsync(session, cancellationToken).ConfigureAwait(false), dataset);
        fleet.Require();
        var text = fleet.JobOf(isShared);
        return await SubmitTextAsync(text, $"{dataset}.yaml", cancellationToken).ConfigureAwait(false);
    }

    /// <summary>The content of a job's <c>predictor.onnx</c>.</summary>
    internal async Task<ReadOnlyMemory<byte>> FetchPredictorAsync(string job, CancellationToken cancellationToken) =>
        (await ReadModelAsync(job, JobResults.FetchPredictorAsync, cancellationToken).ConfigureAwait(false)).Content;

    private Task<T> ReadModelAsync<T>(string name, Func<StoredJobContent, string?, Task<T>> readAsync, CancellationToken cancellationToken)
    {
        var (job, version) = (string.IsNullOrEmpty(name) ? null : LearnedModelName.Read(name)) ?? new(name);
        return ReadFromControllerAsync(job, content => readAsync(content, version), cancellationToken);
    }

    private async Task<T> ReadFromControllerAsync<T>(
        string job,
        Func<StoredJobContent, Task<T>> readAsync,
        CancellationToken cancellationToken
    )
    {
        var id = IdOf(job);
        var session = await OpenAsync(cancellationToken).ConfigureAwait(false);
        using var held = await _jobChannelLock.EnterAsync(cancellationToken).ConfigureAwait(false);
        return await StoredJobContent.UseAsync(session, id, Options.Timeout, readAsync, cancellationToken).ConfigureAwait(false);
    }
}
