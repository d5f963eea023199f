using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Results;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>What a <see cref="SiteRole"/> has opened, and its steps.</summary>
internal sealed class OpenSite : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private readonly RoleContext _context;
    private readonly CanoeSpec _spec;
    private readonly IBatchSource _source;
    private readonly ISiteModel _model;
    private readonly ISite _site;
    private readonly SiteEnd _end;
    private readonly SiteMemory _memory;
    private readonly SiteEvents _events;
    private readonly SiteMessages _messages;
    private long _kept;
    private long _started;

    private OpenSite(RoleContext context, IBatchSource source, ISiteModel model, SiteSetup setup, ISite site, SiteEnd end)
    {
        _context = context;
        _spec = context.Job.Canoe;
        _source = source;
        _model = model;
        _site = site;
        _end = end;
        _memory = new SiteMemory(context.State, context.Worker.Id);
        _events = new SiteEvents(context, source.Classes) { Listener = end.Book.Note };
        _messages = new SiteMessages(context, site, setup, _events, SiteFactory.OffersOf(context, source), ComeToAsync, KeepAsync)
        {
            WarmUp = source.WarmUp,
        };
    }

    /// <summary>True if the site has finished, the job has ended, or the site is a follower that has begun its batches.</summary>
    public bool HasLearned => IsFinished || _messages.IsOver || (IsFollower && Batch >= 0);

    private long Index => _site.Batches;

    private long Batch => Index - _source.WarmUp;

    /// <summary>True in lockstep if the stream has no rows for this site. It then learns only as far as other sites need.</summary>
    private bool IsFollower => _spec.Lockstep is not null && _source is Stored.StoredBatches { HasStream: false };

    private bool IsStreamOver => _source.Length is { } length && Index >= length;

    // Help for the last batch is tested with a further one. Only a dataset has one, because it starts again.
    private bool IsFinished => IsStreamOver && !(_source is DatasetBatches or ValueBatches && _messages.ExpectsHelp);

    /// <summary>Opens the site's model for these rows. If a later part fails, it disposes the model.</summary>
    /// <param name="isOfDataset">True if the rows are those of the job's dataset.</param>
    public static async Task<OpenSite> OpenAsync(
        RoleContext context,
        IBatchSource source,
        bool isOfDataset,
        CancellationToken cancellationToken
    )
    {
        var model = SiteFactory.ModelOf(context, source);
        try
        {
            var setup = SiteFactory.SetupOf(context, source, model);
            var site = SiteFactory.SiteOf(context, source, model);
            var end = new SiteEnd(context, site, source, isOfDataset);
            await end.Book.RecallAsync(cancellationToken);
            return new(context, source, model, setup, site, end);
        }
        catch
        {
            model.Dispose();
            throw;
        }
    }

    /// <summary>Restores what the site has stored, and joins the other workers.</summary>
    public async Task JoinAsync(CancellationToken cancellationToken)
    {
        if (await _memory.RecallAsync(_site, _messages.Own, cancellationToken))
        {
            _events.Restored(Batch, _site.Specialists.Select(held => SiteSetup.LabelId(_source.Classes[held.Label])));
        }

        foreach (var hash in _spec.Revoked)
        {
            await _messages.RevokeAsync(hash, "the job", cancellationToken);
        }

        await _messages.JoinAsync(_source.Length, cancellationToken);
        if (_spec.Lockstep is not null)
        {
            await _messages.MeetAllAsync(cancellationToken);
        }
    }

    // Receives messages until the next batch is due.
    public async Task MeetAsync(CancellationToken cancellationToken)
    {
        if (Batch < 0)
        {
            return;
        }

        if (_started == 0)
        {
            _started = _context.Time.GetTimestamp();
            if (Batch == 0) // A restart in mid-stream does not report the end of the warm-up again.
            {
                _events.Warm();
            }
        }

        var pace = _spec.BatchesPerSecond > 0 ? TimeSpan.FromSeconds(1 / _spec.BatchesPerSecond) : TimeSpan.Zero;
        await _messages.TakeUntilAsync(() => pace - _context.Time.GetElapsedTime(_started), cancellationToken);
        _started = _context.Time.GetTimestamp();
        await _messages.AwaitTurnAsync(Batch, cancellationToken);
        await _messages.DeliverAsync(Batch, cancellationToken);
    }

    public async Task<SiteStep> LearnAsync(CancellationToken cancellationToken)
    {
        var index = Index;
        _site.IsAsking = _source.MayAsk(index);
        var batch = _source.At(index);
        var step = await _context.Compute.RunAsync(1, () => _site.Learn(batch), cancellationToken);
        if (IsStreamOver && _site is Site site)
        {
            _events.Practised(await _context.Compute.RunAsync(1, () => MakeLastSteps(site, batch.Labels.Length), cancellationToken));
        }

        await _context.LearnedAsync(cancellationToken);
        return step;
    }

    // A decision is saved before it is reported, so other workers can rely on a report that a specialist is in use.
    public async Task RememberAsync(SiteStep step, CancellationToken cancellationToken)
    {
        if (
            step is { Verdicts.Count: > 0 } or { Recalled.Count: > 0 } or { Retired.Count: > 0 }
            || Index - _kept >= _spec.SaveEvery
            || Batch == 0
        )
        {
            CrashPoint.Reach("site-decided");
            await KeepAsync(cancellationToken);
            CrashPoint.Reach("site-kept");
        }
    }

    public async Task ReportAsync(SiteStep step, CancellationToken cancellationToken)
    {
        _messages.Report(step, Batch - 1);
        if (_spec.ScoreEvery > 0 && Index % _spec.ScoreEvery == 0 && _source.Test(Index - 1) is { } test)
        {
            _events.Score(Batch - 1, _site.Score(test));
        }

        if (Batch > 0)
        {
            await _messages.PassTurnAsync(Batch - 1, cancellationToken);
        }
    }

    public async Task ServeAsync(CancellationToken cancellationToken)
    {
        await KeepAsync(cancellationToken);
        await (_site is Site site && _spec.Stream is null ? FinishAsync(site, cancellationToken) : Task.CompletedTask);
        await (IsFollower ? Task.CompletedTask : _end.ReportAsync(cancellationToken)); // A follower still learns.
        _messages.Done(Batch);
        while (!_messages.IsOver)
        {
            await _messages.TakeAsync(s_pollInterval, cancellationToken);
        }

        await _end.ReportAsync(cancellationToken);
    }

    public Task LeaveAsync(CancellationToken cancellationToken) => _messages.LeaveAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _messages.DisposeAsync();
        _model.Dispose();
    }

    // Returns the steps of practice. A further batch that tests late help changes the network, so the final steps follow it again.
    private int MakeLastSteps(Site site, int batchRows)
    {
        var practised = _source is DatasetBatches && Index == _source.Length ? site.Practise(batchRows) : 0;
        site.MakeFinalSteps(batchRows);
        return practised;
    }

    private async Task KeepAsync(CancellationToken cancellationToken)
    {
        await _end.Book.KeepAsync(cancellationToken);
        await _memory.KeepAsync(_site, _messages.Own, cancellationToken);
        _kept = Index;
    }

    // A follower advances to the target's batch. Other sites do not.
    private async Task ComeToAsync(long batch, CancellationToken cancellationToken)
    {
        while (IsFollower && Batch < batch && !IsStreamOver)
        {
            await LearnAsync(cancellationToken);
        }
    }

    private async Task FinishAsync(Site site, CancellationToken cancellationToken)
    {
        var borrows = CanoeTerms.BorrowsAhead(_spec);
        site.RemoveRevoked();
        site.Ahead.Remove(origin => !borrows || _spec.Denied.Contains(origin.Helper));
        await _end.FinishAsync(site, cancellationToken);
        if (!borrows || _messages.IsOver)
        {
            return;
        }

        _messages.AnnounceFinal();
        if (site.Ahead.Wanted.Any())
        {
            // Other sites may learn for much longer, and the job may be stopped meanwhile.
            await _end.StoreAsync(cancellationToken);
            await new AheadBorrowing(_context, site, _messages, _events, KeepAsync).RunAsync(cancellationToken);
        }
    }
}
