using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>The controller's large files: it fetches job files and checkpoints, makes models, and deletes what no job uses.</summary>
internal sealed class ControllerContent : IAsyncDisposable
{
    // Each fetch holds a model in memory.
    private const int MaxFetchesOfJob = 4;

    // Building a smaller model leaves too little garbage to pause the process for.
    private const long LargeModelBytes = 4_000_000;
    private readonly ControllerParts _parts;
    private readonly ControllerWork _work;
    private readonly IBlobStore _blobs;
    private readonly JobContentChannels _channels;
    private readonly ModelMaker? _maker;
    private readonly Dictionary<(string Job, string? Group), string> _arriving = [];

    // While a model is made nothing is deleted, because its file belongs to no job yet.
    private readonly HashSet<ModelOrder> _making = [];
    private bool _hasWaste;

    public ControllerContent(ControllerParts parts, ControllerWork work, IChannelBackend backend)
    {
        _parts = parts;
        _work = work;
        _blobs = parts.State.BlobsOf(ContentEndpoint.Controller);
        _maker = parts.MakeModel is { } make ? new(_blobs, make) : null;
        parts.Core.Models.CanMake = _maker is not null;

        // A channel's receive loop must not wait. If this note is dropped, the next checkpoint replaces it.
        _channels = new(backend, _blobs, parts.Memory, parts.Options, parts.Time, (job, agent, note) =>
            parts.Inbox.PostOrDrop(_ => Offer(job, agent, note))
        );
    }

    /// <summary>Stores the content that a review has made.</summary>
    public async Task StoreAsync(Effects effects, CancellationToken cancellationToken)
    {
        foreach (var (job, slices) in effects.Slices)
        {
            _channels.Serve(job, slices);
        }

        foreach (var (_, content) in effects.Content)
        {
            await _blobs.PutAsync(new(content), cancellationToken);
        }
    }

    /// <summary>Opens and closes the jobs' <c>spec</c> channels.</summary>
    public async Task OpenChannelsAsync(Effects effects, CancellationToken cancellationToken)
    {
        var members = _parts.Core.ChannelMembers;
        var wanted = members.Wanted(_parts.Inbox.Now, effects);
        foreach (var (job, refusal) in await _channels.OpenAsync(wanted, _parts.Core.Epoch, cancellationToken))
        {
            members.Opened(job, refusal, _parts.Inbox.Now, effects);
        }
    }

    /// <summary>Starts the fetches and models that a review asks for, and deletes unused content.</summary>
    /// <param name="kept">Content that a standby may still fetch.</param>
    public async Task FollowAsync(Effects effects, IEnumerable<string> kept, CancellationToken cancellationToken)
    {
        foreach (var submission in effects.Fetches)
        {
            _work.Start($"files of {submission.Job}", token => FetchFilesAsync(submission, token));
        }

        effects.Checkpoints.ForEach(wanted => Offer(wanted.Job, wanted.Agent, wanted.Note));
        foreach (var order in effects.Models)
        {
            if (_maker is { } maker && _making.Add(order))
            {
                _work.Start($"model of {order.Job}", token => MakeModelAsync(maker, order, token));
            }
        }

        _hasWaste |= effects.HasWaste;
        if (_hasWaste && _making.Count == 0)
        {
            await SweepAsync(kept, cancellationToken);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _channels.DisposeAsync();

    // A result has one fetch at a time. Other offers are skipped, because a later round's checkpoint is more useful once the fetch ends.
    private void Offer(string job, string agent, CheckpointNote note)
    {
        if (_parts.Core.Lives.GetValueOrDefault(job) is not { } life || !life.Wants(note, agent) || FetchesOf(job) >= MaxFetchesOfJob)
        {
            return;
        }

        var group = life.Results.Of(note.Worker)?.Group;
        if (_arriving.TryAdd((job, group), note.Hash))
        {
            life.IsCheckpointArriving = true;

            // The job may be replaced during the fetch.
            var offer = note with { Generation = life.Record.Generation };
            _work.Start($"checkpoint of {job}", token => FetchCheckpointAsync(job, group, agent, offer, token));
        }
    }

    private int FetchesOf(string job) => _arriving.Keys.Count(fetch => fetch.Job == job);

    private async Task FetchCheckpointAsync(
        string job,
        string? group,
        string agent,
        CheckpointNote note,
        CancellationToken cancellationToken
    )
    {
        var isStored = false;
        string? refusal = null;
        try
        {
            var fault = await FetchAsync(job, agent, [note.Hash], cancellationToken);
            isStored = fault is null;
            refusal = fault is ChannelException { IsLasting: true } ? fault.Message : null;
            if (fault is not null)
            {
                _parts.Log.LogNotFetched(job, fault.Message);
            }
        }
        finally
        {
            await _parts.Inbox.PostAsync(Keep, cancellationToken);
        }

        void Keep(Moment now)
        {
            _arriving.Remove((job, group));
            _hasWaste = true;
            var life = _parts.Core.Lives.GetValueOrDefault(job);
            life?.IsCheckpointArriving = FetchesOf(job) > 0;
            if (isStored && life?.Wants(note, agent) == true)
            {
                life.Keep(note with { Generation = null });
            }
            else if (refusal is not null && life?.Wants(note, agent) == true)
            {
                life.Ending.End(JobPhase.Failed, $"its checkpoint does not reach the controller: {refusal}; make the model smaller", now);
            }
        }
    }

    private async Task FetchFilesAsync(Submission submission, CancellationToken cancellationToken)
    {
        var hashes = submission.Wish.Files?.Values.Distinct(StringComparer.Ordinal) ?? [];
        var fault = await FetchAsync(submission.Job, submission.Operator, hashes, cancellationToken);
        var examined = fault is null ? await ExamineAsync(submission, cancellationToken) : submission;
        await _parts.Inbox.PostAsync(now => _parts.Core.Requests.Fetched(examined, fault?.Message, now), cancellationToken);
    }

    private async Task<Submission> ExamineAsync(Submission submission, CancellationToken cancellationToken)
    {
        try
        {
            return submission.ModelFile is { } hash && await _parts.Memory.ReadAsync(hash, cancellationToken) is { } file
                ? submission with
                {
                    ModelFileBytes = file.Length,
                }
                : submission;
        }
        catch (Exception error) when (error is StateException or IOException)
        {
            // The agents report the file when they cannot fetch it.
            return submission;
        }
    }

    // Returns the failure, or null. A full disk counts as a failure, so that the operator or the job does not wait forever.
    private async Task<Exception?> FetchAsync(string job, string agent, IEnumerable<string> hashes, CancellationToken cancellationToken)
    {
        try
        {
            foreach (var hash in hashes)
            {
                await _channels.FetchAsync(job, agent, hash, cancellationToken);
            }

            return null;
        }
        catch (Exception error) when (error is FlameEdgeException or IOException)
        {
            return error;
        }
    }

    private async Task MakeModelAsync(ModelMaker maker, ModelOrder order, CancellationToken cancellationToken)
    {
        var made = await maker.MakeAsync(order, cancellationToken);
        await _parts.Inbox.PostAsync(Keep, cancellationToken);
        if (made.Bytes > LargeModelBytes && _parts.GiveBackMemoryAsync is { } giveBack)
        {
            await giveBack();
        }

        void Keep(Moment now)
        {
            _making.Remove(order);
            _hasWaste = true;
            _parts.Core.Models.Made(order, made);
            if (made.Fault is { } fault && order.IsForMonitor)
            {
                _parts.Log.LogNoModel(order.Job, fault);
            }
        }
    }

    private async Task SweepAsync(IEnumerable<string> kept, CancellationToken cancellationToken)
    {
        var used = _parts.Core.Used().Concat(kept).Concat(_arriving.Values).ToHashSet(StringComparer.Ordinal);
        foreach (var hash in (await _blobs.ListAsync(cancellationToken)).Where(hash => !used.Contains(hash)))
        {
            await _blobs.DeleteAsync(hash, cancellationToken);
        }

        _hasWaste = false;
    }
}
