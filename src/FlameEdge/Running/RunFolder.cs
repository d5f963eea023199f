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

            var folder = new RunFolder(path, state);
            await folder.NoteAsync("running", fingerprint, cancellationToken);
            return folder;
        }
        catch
        {
            await state.DisposeAsync();
            throw;
        }
    }

    /// <summary>Reads the run that a folder holds; null if it holds none.</summary>
    /// <exception cref="StateException">The folder cannot be written, or another process uses it.</exception>
    public static async Task<StoredRun?> ReadAsync(string path, JobPlan plan, ILogger logger, CancellationToken cancellationToken)
    {
        await using var state = LiteDbStateStore.Open(System.IO.Path.Combine(path, "state"), logger);
        var description = await new DescriptionStore(state, (plan.Top ?? plan.Workers[0]).Id.Value).ReadAsync(cancellationToken);
        return await state.ReadAsync(Collection, Key, cancellationToken) is { } json
            ? new(JsonDocument.Parse(json).RootElement.GetProperty("fingerprint").GetString(), description)
            : null;
    }

    /// <summary>Marks the run as completed, so that nothing is left to resume.</summary>
    public Task CompleteAsync(JobPlan plan, CancellationToken cancellationToken) =>
        NoteAsync("completed", JobFingerprint.Of(plan), cancellationToken);

    /// <summary>The full path of a file in this folder.</summary>
    public string File(string name) => System.IO.Path.Combine(Path, name);

    public ValueTask DisposeAsync() => State.DisposeAsync();

    private static void RequireSameJob(string path, JsonElement? former, string fingerprint, FolderRemedies remedies)
    {
        if (former?.GetProperty("fingerprint").GetString() is { } known && known != fingerprint)
        {
            throw new TopologyException(
                $"the state in {path} belongs to another job or topology: resume with the job it was started with, or {remedies.Another}"
            );
        }
    }

    private async Task NoteAsync(string state, string fingerprint, CancellationToken cancellationToken) =>
        await State.CommitAsync(
            [
                new StateChange(
                    Collection,
                    Key,
                    Encoding.UTF8.GetBytes($$"""{"state":"{{state}}","fingerprint":"{{fingerprint}}"}"""),
                    IsManifest: true
                ),
            ],
            cancellationToken
        );
}
