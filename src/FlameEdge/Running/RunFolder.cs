using System.Text;
using System.Text.Json;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Federated.Agreement;
using FlameEdge.Files;
using FlameEdge.Hosting;
using FlameEdge.LiteDb;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Running;

/// <summary>The output folder of a run. It holds <c>state/</c> during the run, and the results afterwards.</summary>
internal sealed class RunFolder : IAsyncDisposable
{
    private const string Collection = "run";
    private const string Key = "run";
    private const string JobKey = "job";

    private RunFolder(string path, IStateStore state)
    {
        Path = path;
        State = state;
    }

    public string Path { get; }

    public IStateStore State { get; }

    /// <summary>Opens the folder to start or resume a run. Never discards unfinished work.</summary>
    /// <exception cref="StateException">The folder cannot be written, or another process uses it.</exception>
    /// <exception cref="TopologyException">The state belongs to another job, or to an unfinished run that is not being resumed.</exception>
    public static async Task<RunFolder> OpenAsync(RunRequest request, JobPlan plan, ILogger logger, CancellationToken cancellationToken)
    {
        var path = System.IO.Path.GetFullPath(request.Out);
        var statePath = System.IO.Path.Combine(path, "state");
        var state = LiteDbStateStore.Open(statePath, logger);
        try
        {
            var fingerprint = JobFingerprint.Of(plan);
            var former = await state.ReadAsync(Collection, Key, cancellationToken) is { } json
                ? JsonDocument.Parse(json).RootElement
                : (JsonElement?)null;
            var isDone = former?.GetProperty("state").GetString() == "completed";
            if (request.IsResume)
            {
                RequireSameJob(path, former, fingerprint, request.Remedies);
            }
            else if (former is not null)
            {
                if (
                    !isDone
                    && (
                        await RunHistory.HasProgressAsync(state, cancellationToken)
                        || await SiteRole.HasProgressAsync(state, cancellationToken)
                    )
                )
                {
                    throw new TopologyException(
                        $"{path} contains an unfinished run: {request.Remedies.Resume}, or {request.Remedies.Another}"
                    );
                }

                await state.DisposeAsync();
                BusyFile.DeleteFolder(statePath);
                state = LiteDbStateStore.Open(statePath, logger);
            }

            if (!request.IsResume)
            {
                BusyFile.Delete(System.IO.Path.Combine(path, RunResults.EventsFile));
            }

            await state.CommitAsync([RunOf("running", fingerprint), .. JobOf(request.Job)], cancellationToken);
            return new(path, state);
        }
        catch
        {
            await state.DisposeAsync();
            throw;
        }
    }

    /// <summary>Reads the run that a folder holds; null if it holds none.</summary>
    /// <param name="plan">The job whose description is wanted; null for none.</param>
    /// <exception cref="StateException">The folder cannot be written, or another process uses it.</exception>
    public static async Task<StoredRun?> ReadAsync(string path, JobPlan? plan, ILogger logger, CancellationToken cancellationToken)
    {
        var statePath = System.IO.Path.Combine(System.IO.Path.GetFullPath(path), "state");
        if (!Directory.Exists(statePath))
        {
            return null;
        }

        await using var state = LiteDbStateStore.Open(statePath, logger);
        if (await state.ReadAsync(Collection, Key, cancellationToken) is not { } json)
        {
            return null;
        }

        return new(
            JsonElement.Parse(json).GetProperty("fingerprint").GetString(),
            plan is null ? null : await new DescriptionStore(state, (plan.Top ?? plan.Workers[0]).Id.Value).ReadAsync(cancellationToken),
            await state.ReadAsync(Collection, JobKey, cancellationToken) is { } job
                ? JsonSerializer.Deserialize(job, StoredJobJson.Default.StoredJob)
                : null
        );
    }

    /// <summary>Marks the run as completed, so that nothing is left to resume.</summary>
    public async Task CompleteAsync(JobPlan plan, CancellationToken cancellationToken) =>
        await State.CommitAsync([RunOf("completed", JobFingerprint.Of(plan))], cancellationToken);

    /// <summary>The full path of a file in this folder.</summary>
    public string File(string name) => System.IO.Path.Combine(Path, name);

    public ValueTask DisposeAsync() => State.DisposeAsync();

    private static void RequireSameJob(string path, JsonElement? former, string fingerprint, FolderRemedies remedies)
    {
        if (former?.GetProperty("fingerprint").GetString() is { } known && known != fingerprint)
        {
            throw remedies.OtherJob(path);
        }
    }

    private static StateChange RunOf(string state, string fingerprint) =>
        new(Collection, Key, Encoding.UTF8.GetBytes($$"""{"state":"{{state}}","fingerprint":"{{fingerprint}}"}"""), IsManifest: true);

    private static StateChange[] JobOf(StoredJob? job) =>
        job is null
            ? []
            : [new(Collection, JobKey, JsonSerializer.SerializeToUtf8Bytes(job, StoredJobJson.Default.StoredJob), IsManifest: true)];
}
