using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Results;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// A Canoe site as a worker of a job. It learns its stream batch by batch, asks for help when its data change, and helps other sites.
/// Steps: <c>open &gt;&gt; (meet &gt;&gt; learn &gt;&gt; keep &gt;&gt; tell)* &gt;&gt; serve &gt;&gt; leave</c>.
/// </summary>
/// <param name="context">The worker's place, channels and data.</param>
/// <param name="rows">Opens the rows to learn from. If null, the site uses the job's dataset or stored stream.</param>
internal sealed class SiteRole(RoleContext context, Func<RoleContext, CancellationToken, Task<IBatchSource>>? rows = null) : IRole
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private readonly CanoeSpec _spec = context.Job.Canoe;
    private IBatchSource? _source;
    private ISiteModel? _model;
    private ISite? _site;
    private SiteEvents? _events;
    private SiteEnd? _end;
    private SiteMessages? _messages;
    private readonly SiteMemory _memory = new(context.State, context.Worker.Id);
    private SiteStep? _step;
    private long _kept;
    private long _started;

    private long Index => _site!.Batches; // The first step has set _site.

    private long Batch => Index - _source!.WarmUp;

    /// <summary>True in lockstep if the stream has no rows for this site. It then learns only as far as other sites need.</summary>
    private bool IsFollower => _spec.Lockstep is not null && _source is Stored.StoredBatches { HasStream: false };

    private bool IsStreamOver => _source!.Length is { } length && Index >= length;

    // Help for the last batch is tested with a further one. Only a dataset has one, because it starts again.
    private bool IsFinished => IsStreamOver && !(_source is DatasetBatches or ValueBatches && _messages!.ExpectsHelp);

    /// <summary>True if a site has stored what it learned.</summary>
    public static async Task<bool> HasProgressAsync(IStateStore state, CancellationToken cancellationToken) =>
        (await state.ListAsync(SiteMemory.Collection, cancellationToken)).Count > 0;

    public Step Compose() =>
        new Tasklet("open", OpenAsync)
        >> Loop.Until(
            () => IsFinished || _messages!.IsOver || (IsFollower && Batch >= 0),
            new Tasklet("meet", MeetAsync)
                >> new Tasklet("learn", LearnAsync)
                >> new Tasklet("keep", RememberAsync)
                >> new Tasklet("tell", ReportAsync)
        )
        >> new Tasklet("serve", ServeAsync)
        >> new Tasklet("leave", token => _messages!.LeaveAsync(token));

    public async ValueTask DisposeAsync()
    {
        if (_messages is not null)
        {
            await _messages.DisposeAsync();
        }

        _model?.Dispose();
    }

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        _source = await (rows ?? SiteFactory.OpenAsync)(context, cancellationToken);
        _model = SiteFactory.ModelOf(context, _source);
        var setup = SiteFactory.SetupOf(context, _source, _model);
        _site = SiteFactory.SiteOf(context, _source, _model);
        _end = new SiteEnd(context, _site, _source, isOfDataset: rows is null && _spec.Stream is null);
        await _end.Book.RecallAsync(cancellationToken);
        _events = new SiteEvents(context, _source.Classes) { Listener = _end.Book.Note };
        _messages = new SiteMessages(context, _site, setup, _events, SiteFactory.OffersOf(context, _source), ComeToAsync, KeepAsync)
        {
            WarmUp = _source.WarmUp,
        };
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
    private async Task MeetAsync(CancellationToken cancellationToken)
    {
        if (Batch < 0)
        {
            return;
        }

        if (_started == 0)
        {
            _started = context.Time.GetTimestamp();
            if (Batch == 0) // A restart in mid-stream does not report the end of the warm-up again.
            {
                _events!.Warm(); // The first step has set _events.
            }
        }

        var pace = _spec.BatchesPerSecond > 0 ? TimeSpan.FromSeconds(1 / _spec.BatchesPerSecond) : TimeSpan.Zero;
        await _messages!.TakeUntilAsync(() => pace - context.Time.GetElapsedTime(_started), cancellationToken);
        _started = context.Time.GetTimestamp();
        await _messages.AwaitTurnAsync(Batch, cancellationToken);
        await _messages.DeliverAsync(Batch, cancellationToken);
    }

    private async Task LearnAsync(CancellationToken cancellationToken)
    {
        var index = Index;
        _site!.IsAsking = _source!.MayAsk(index);
        var batch = _source.At(index);
        _step = await context.Compute.RunAsync(1, () => _site.Learn(batch), cancellationToken);
        if (IsStreamOver && _site is Site site)
        {
            _events!.Practised(await context.Compute.RunAsync(1, () => MakeLastSteps(site, batch.Labels.Length), cancellationToken));
        }

        await context.LearnedAsync(cancellationToken);
    }

    // Returns the steps of practice. A further batch that tests late help changes the network, so the final steps follow it again.
    private int MakeLastSteps(Site site, int batchRows)
    {
        var practised = _source is DatasetBatches && Index == _source.Length ? site.Practise(batchRows) : 0;
        site.MakeFinalSteps(batchRows);
        return practised;
    }

    // A decision is saved before it is reported, so other workers can rely on a report that a specialist is in use.
    private async Task RememberAsync(CancellationToken cancellationToken)
    {
        if (
            _step is { Verdicts.Count: > 0 } or { Recalled.Count: > 0 } or { Retired.Count: > 0 }
            || Index - _kept >= _spec.SaveEvery
            || Batch == 0
        )
        {
            CrashPoint.Reach("site-decided");
            await KeepAsync(cancellationToken);
            CrashPoint.Reach("site-kept");
        }
    }

    private async Task KeepAsync(CancellationToken cancellationToken)
    {
        await _end!.Book.KeepAsync(cancellationToken); // The first step has set _end.
        await _memory.KeepAsync(_site!, _messages!.Own, cancellationToken);
        _kept = Index;
    }

    private async Task ReportAsync(CancellationToken cancellationToken)
    {
        _messages!.Report(_step!, Batch - 1); // The learn step has set _step.
        if (_spec.ScoreEvery > 0 && Index % _spec.ScoreEvery == 0 && _source!.Test(Index - 1) is { } test)
        {
            _events!.Score(Batch - 1, _site!.Score(test));
        }

        if (Batch > 0)
        {
            await _messages.PassTurnAsync(Batch - 1, cancellationToken);
        }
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
        await _end!.FinishAsync(site, cancellationToken); // The first step has set all fields.
        if (!borrows || _messages!.IsOver)
        {
            return;
        }

        _messages.AnnounceFinal();
        if (site.Ahead.Wanted.Any())
        {
            // Other sites may learn for much longer, and the job may be stopped meanwhile.
            await _end.StoreAsync(cancellationToken);
            await new AheadBorrowing(context, site, _messages, _events!, KeepAsync).RunAsync(cancellationToken);
        }
    }

    private async Task ServeAsync(CancellationToken cancellationToken)
    {
        await KeepAsync(cancellationToken);
        await (_site is Site site && _spec.Stream is null ? FinishAsync(site, cancellationToken) : Task.CompletedTask);
        await (IsFollower ? Task.CompletedTask : _end!.ReportAsync(cancellationToken)); // A follower still learns.
        _messages!.Done(Batch);
        while (!_messages.IsOver)
        {
            await _messages.TakeAsync(s_pollInterval, cancellationToken);
        }

        await _end!.ReportAsync(cancellationToken);
    }
}
