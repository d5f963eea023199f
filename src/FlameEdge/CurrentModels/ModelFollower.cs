using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.CurrentModels;

/// <summary>Keeps a <see cref="CurrentModel"/> and its stored copy at the current version of its job.</summary>
internal sealed partial class ModelFollower : IDisposable
{
    private static readonly TimeSpan s_shortestPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(1);

    private readonly string? _group;
    private readonly IJobVersions _fleet;
    private readonly StoredModel _stored;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Signal _changed = new();
    private volatile JobStatus? _status;
    private volatile string? _whyNone;
    private (string? Version, ReadOnlyMemory<byte> Predictor)? _unstored;
    private string? _unusable;

    /// <summary>Creates the follower, and puts the stored copy in use.</summary>
    public ModelFollower(string job, string? group, IJobVersions fleet, StoredModel stored, TimeProvider time, ILogger logger)
    {
        _group = group;
        _fleet = fleet;
        _stored = stored;
        _time = time;
        _logger = logger;
        Model = new(job, () => WhyNone);
        UseStored();
    }

    public CurrentModel Model { get; }

    /// <summary>Why there is no version in use.</summary>
    public string WhyNone =>
        !_fleet.IsConnected ? "waiting for the broker"
        : _status is null ? "the controller has no such job yet, or this client may not read its state"
        : _whyNone ?? "fetching its current version";

    /// <summary>Follows the job until cancelled, or until the client is disposed.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => TaskGroup.RunAsync(cancellationToken, WatchAsync, FollowAsync);

    /// <inheritdoc/>
    public void Dispose() => Model.Close();

    private FlameEdgeModel Open(string version, byte[] predictor)
    {
        var model = FlameEdgeModel.Of(predictor, version, version, _fleet.Engines);
        if (!model.IsStandardizedLocally)
        {
            return model;
        }

        model.Dispose();
        throw new ModelMismatchException(
            "it was learned with 'standardize: local', and cannot predict single rows; write 'pooled' in the job"
        );
    }

    private void UseStored()
    {
        try
        {
            if (_stored.Read() is var (version, predictor))
            {
                Model.Use(Open(version, predictor), LogHandlerFailed);
                LogStored(version, _stored.Path);
                return;
            }
        }
        catch (FlameEdgeException error)
        {
            LogStoredUnusable(Model.Job, error.Message.TrimEnd('.'));
        }

        LogWaiting(Model.Job);
    }

    private async Task WatchAsync(CancellationToken cancellationToken)
    {
        string? known = null;
        await foreach (var status in _fleet.WatchAsync(cancellationToken))
        {
            _status = status;
            var key = status is null ? null : VersionChoice.KeyOf(status);
            if (status is null && Model.Version is { } kept)
            {
                LogDeleted(Model.Job, kept);
            }

            if (key != known)
            {
                known = key;
                _changed.Send();
            }
        }
    }

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        var pause = s_shortestPause;
        string? lastFault = null;
        while (true)
        {
            var changed = _changed.Next;
            try
            {
                await AlignAsync(changed, cancellationToken);
                Store();
                (pause, lastFault) = (s_shortestPause, null);
                await changed.WaitAsync(cancellationToken);
            }
            catch (Exception error) when (!cancellationToken.IsCancellationRequested)
            {
                if (error.Message != lastFault)
                {
                    _whyNone = lastFault = error.Message;
                    LogRetrying(
                        Model.Job,
                        error.Message.TrimEnd('.'),
                        Model.Version ?? "no version",
                        error is FlameEdgeException ? null : error
                    );
                }

                await Signal.AnyAsync(pause, _time, cancellationToken, changed);
                cancellationToken.ThrowIfCancellationRequested();
                pause = 2 * pause < s_longestPause ? 2 * pause : s_longestPause;
            }
        }
    }

    // A version that has changed during its transfer may have been withdrawn, and is not used.
    private async Task AlignAsync(Task changed, CancellationToken cancellationToken)
    {
        if (_status is not { } status)
        {
            return;
        }

        var choice = await VersionChoice.OfAsync(status, _group, _fleet, cancellationToken);
        if (choice.Name is not { } name)
        {
            KeepOrDrop(choice);
            return;
        }

        if (name == Model.Version || name == _unusable)
        {
            return;
        }

        try
        {
            var predictor = await _fleet.FetchAsync(name, cancellationToken);
            if (!changed.IsCompleted)
            {
                Use(Open(name, predictor.ToArray()), predictor);
            }
        }
        catch (Exception error) when (error is ModelMismatchException or TopologyException or UserCodeException)
        {
            _unusable = name;
            _whyNone = $"{name} cannot be used: {error.Message}";
            LogUnusable(name, error.Message.TrimEnd('.'), Model.Version ?? "no version");
        }
    }

    private void KeepOrDrop(VersionChoice choice)
    {
        var isNews = _whyNone != choice.WhyNone;
        _whyNone = choice.WhyNone;
        if (Model.Version is { } version && choice.TakenBack.Contains(version, StringComparer.Ordinal))
        {
            LogTakenBack(version, choice.WhyNone);
            Use(null, default);
        }
        else if (isNews)
        {
            LogNoVersion(Model.Job, choice.WhyNone, Model.Version ?? "no version");
        }
    }

    private void Use(FlameEdgeModel? model, ReadOnlyMemory<byte> predictor)
    {
        var added = Model.Version is null ? [] : model?.Features.Except(Model.Features, StringComparer.OrdinalIgnoreCase).ToList() ?? [];
        _unstored = (model?.Version, predictor);
        try
        {
            // A program that has seen a version must find it again after a restart.
            Store();
        }
        catch (StateException)
        {
            // The version is still used. The caller tries to store it again, and reports the failure.
        }

        if (model?.Version is { } version)
        {
            _whyNone = null;
            LogChanged(version);
            if (added.Count > 0)
            {
                LogNewColumns(version, string.Join(", ", added));
            }
        }

        Model.Use(model, LogHandlerFailed);
    }

    private void Store()
    {
        if (_unstored is var (version, predictor))
        {
            _stored.Write(version, predictor);
            _unstored = null;
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The model {Version} is in use, from its stored copy {File}.")]
    private partial void LogStored(string version, string file);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The stored model of '{Job}' is not used: {Why}. It will be fetched again.")]
    private partial void LogStoredUnusable(string job, string why);

    [LoggerMessage(Level = LogLevel.Information, Message = "There is no model of '{Job}' yet. Waiting for the job's current version.")]
    private partial void LogWaiting(string job);

    [LoggerMessage(Level = LogLevel.Information, Message = "The model {Version} is in use.")]
    private partial void LogChanged(string version);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The model {Version} needs columns that the one before it did not: {Columns}.")]
    private partial void LogNewColumns(string version, string columns);

    [LoggerMessage(Level = LogLevel.Error, Message = "The model {Version} cannot be used: {Why}. In use: {InUse}.")]
    private partial void LogUnusable(string version, string why, string inUse);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The model of '{Job}' is not up to date: {Why}. Trying again. In use: {InUse}.")]
    private partial void LogRetrying(string job, string why, string inUse, Exception? error);

    [LoggerMessage(Level = LogLevel.Information, Message = "There is no version of '{Job}' to take: {Why}. In use: {InUse}.")]
    private partial void LogNoVersion(string job, string why, string inUse);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The model {Version} was withdrawn, and {Why}. No version is in use.")]
    private partial void LogTakenBack(string version, string why);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The job '{Job}' was deleted. Its model {Version} stays in use.")]
    private partial void LogDeleted(string job, string version);

    [LoggerMessage(Level = LogLevel.Error, Message = "A handler of CurrentModel.Changed has failed.")]
    private partial void LogHandlerFailed(Exception error);
}
