using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>Fetches from the controller the models that the agent uses on live data, including those of jobs with no worker here.</summary>
internal sealed partial class ModelFetch(AgentCore core, TaskReconciler tasks, JobModels models)
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_retry = TimeSpan.FromSeconds(30);
    private readonly ILogger _logger = core.Setup.Loggers.CreateLogger<ModelFetch>();

    /// <summary>Fetches until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var missing = await MissingAsync(cancellationToken);
            var areAllHere = missing is not null;
            foreach (var (model, hash) in missing ?? [])
            {
                // The task's model names were checked, so the result is not null.
                areAllHere &= await TryFetchAsync(new(LearnedModelName.Read(model)!.Job), hash, cancellationToken);
            }

            await Task.Delay(areAllHere ? s_checkInterval : s_retry, core.Setup.Time, cancellationToken);
        }
    }

    // Null while the disk cannot be read.
    private async Task<IReadOnlyList<(string Model, string Hash)>?> MissingAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await models.MissingAsync(cancellationToken);
        }
        catch (StateException exception)
        {
            LogWaits(exception.Message);
            return null;
        }
    }

    // A model that cannot be fetched does not delay the others.
    private async Task<bool> TryFetchAsync(JobId job, string hash, CancellationToken cancellationToken)
    {
        try
        {
            await models.KeepAsync(await FetchAsync(job, hash, cancellationToken), cancellationToken);
            return true;
        }
        catch (Exception exception) when (exception is ChannelException or StateException)
        {
            LogWaits(exception.Message);
            return false;
        }
    }

    // An agent can join a job's channel only once, so a running job's connection is used.
    private async Task<byte[]> FetchAsync(JobId job, string hash, CancellationToken cancellationToken)
    {
        // Taken first, so that a run which begins now replaces this end, and not the other way round.
        var incarnation = core.NextContentIncarnation();
        if (tasks.Jobs.FirstOrDefault(work => work.Key.Job == job) is { } work)
        {
            return await work.FetchAsync(hash, cancellationToken);
        }

        var controller = tasks.Controller ?? throw new ChannelException($"no controller has sent the address of the model of '{job}'");
        await using var content = await JobContent.OpenAsync(
            core,
            job,
            controller,
            incarnation,
            static _ => null,
            static (_, _) => null,
            static () => { },
            cancellationToken
        );
        return await content.FetchAsync(hash, cancellationToken);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A model for live data cannot be fetched yet: {Cause}")]
    private partial void LogWaits(string cause);
}
