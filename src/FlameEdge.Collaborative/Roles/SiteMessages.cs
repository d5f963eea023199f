using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Receives a site's messages in order and dispatches them. An unreadable message is reported in one line and dropped.</summary>
internal sealed class SiteMessages : IAsyncDisposable
{
    private const int MaxTaken = 64;
    private static readonly TimeSpan s_longestLastSend = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_longestLeave = TimeSpan.FromSeconds(10);
    private readonly RoleContext _context;
    private readonly ISite _site;
    private readonly SiteEvents _events;
    private readonly Func<long, CancellationToken, Task> _comeTo;
    private readonly IChannel _metadata;
    private readonly IChannel? _requests;
    private readonly IChannel _packets;
    private readonly SiteSender _outbox;
    private readonly Inbox _inbox;
    private readonly ExpectedWorkers _expectedWorkers;
    private readonly Announcements _announcements;
    private readonly KnowledgeRequester _target;
    private readonly HeldRequests? _held;
    private readonly HelpWait _wait;
    private readonly KnowledgeResponder _helper;
    private readonly Revocations _revocations;
    private readonly LockstepOrder? _turns;
    private readonly LendingDuty? _lending;
    private readonly ClassNews? _classNews;
    private readonly HashSet<WorkerId> _met = [];
    private bool _isEnded;

    public SiteMessages(
        RoleContext context,
        ISite site,
        SiteSetup setup,
        SiteEvents events,
        StoredOffers? offers,
        Func<long, CancellationToken, Task> comeTo,
        Func<CancellationToken, Task> keep
    )
    {
        _context = context;
        _site = site;
        _events = events;
        _comeTo = comeTo;
        _metadata = context.ChannelOf(FunctionTags.Announce);
        _packets = context.ChannelOf(FunctionTags.Exchange);
        _requests = _metadata.Endpoint.OtherRole == context.Worker.Role ? null : context.ChannelOf(FunctionTags.Ask);
        _outbox = new SiteSender(context);
        _inbox = new Inbox(Channels, context.Time);
        _expectedWorkers = new ExpectedWorkers(
            () => context.CohortOf(_metadata).Select(worker => worker.Id).Where(worker => worker != context.Worker.Id),
            context.Time,
            context.Job.Rounds.Patience
        );
        Own = _requests is null
            ? new HelperDirectory(site.Name, CanoeTerms.DirectoryOf(context.Job.Canoe), context.Time, peer =>
                _expectedWorkers.IsHere(new WorkerId(peer))
            )
            : null;
        _announcements = new(_metadata, site, _outbox, Announcements.PublisherOf(context));
        _held = Own is null ? null : new HeldRequests(context.Job, Own, _expectedWorkers, context.Time);
        _target = new KnowledgeRequester(context, site, setup.LabelIds, events, _outbox, _requests, _packets, Own, _held);
        _wait = new HelpWait(context, _target.Pending, () =>
            _requests is null ? [] : context.CohortOf(_requests).Select(static one => one.Id)
        );
        _helper = new KnowledgeResponder(context, site, events, _outbox, _packets, comeTo, offers);
        _revocations = new Revocations(site, events, _outbox, _packets, keep);
        _turns = LockstepOrder.Of(context, _packets, _outbox);
        _lending = site is SharedSite live ? new LendingDuty(context, live, setup, events, _outbox, _packets) : null;
        _classNews = site is SharedSite { Classes: var classes } ? new(classes, events, _outbox, _packets) : null;
    }

    /// <summary>The site's own ranking; null if a directory ranks.</summary>
    public HelperDirectory? Own { get; }

    /// <summary>The number of warm-up batches. Batch numbers start after them.</summary>
    public required int WarmUp { get; init; }

    /// <summary>Applies a neighbour's corrections; null for a site that is not live.</summary>
    public Func<WorkerId, LabelCorrections, CancellationToken, Task>? CorrectAsync { get; init; }

    /// <summary>True if the job is over: the directory has ended it or is gone for good, or all sites are done.</summary>
    public bool IsOver => _isEnded || (_announcements.IsDone && _expectedWorkers.IsOver);

    /// <summary>True if the directory has ended the job, or has been away for longer than the patience.</summary>
    public bool IsDirectoryGone => Own is null && (_isEnded || _expectedWorkers.IsOver);

    /// <summary>Sends the site's requests, and holds their answers.</summary>
    public KnowledgeRequester Requester => _target;

    /// <summary>The number of batches since the warm-up.</summary>
    public long Batch => _site.Batches - WarmUp;

    private IEnumerable<IChannel> Channels => new[] { _metadata, _requests, _packets }.OfType<IChannel>();

    /// <summary>Joins the channels and announces the site's number of batches.</summary>
    public async Task JoinAsync(long? samples, CancellationToken cancellationToken)
    {
        foreach (var channel in Channels.Reverse())
        {
            await channel.JoinAsync(new PeerCard(samples ?? 0), cancellationToken);
        }
    }

    /// <summary>Waits until all planned workers are present, for at most the lockstep timeout.</summary>
    public Task MeetAllAsync(CancellationToken cancellationToken) =>
        AwaitAsync(
            () =>
                _expectedWorkers.IsComplete
                && _context
                    .CohortOf(_packets)
                    .All(worker => worker.Id == _context.Worker.Id || _packets.Peers.Any(peer => peer.Worker == worker.Id)),
            Batch,
            "some sites have not joined yet",
            cancellationToken
        );

    /// <summary>Handles the waiting events, and new ones while time is left.</summary>
    public async Task TakeUntilAsync(Func<TimeSpan> left, CancellationToken cancellationToken)
    {
        for (var taken = 0; taken < MaxTaken || left() > TimeSpan.Zero; taken++)
        {
            var wait = left();
            if (
                !await TakeAsync(wait < TimeSpan.FromSeconds(1) ? wait : TimeSpan.FromSeconds(1), cancellationToken)
                && wait <= TimeSpan.Zero
            )
            {
                return;
            }
        }
    }

    /// <summary>Handles one event. Returns false if none arrived in time.</summary>
    public async Task<bool> TakeAsync(TimeSpan wait, CancellationToken cancellationToken)
    {
        _announcements.CatchUp();
        if (await _inbox.NextAsync(wait, cancellationToken) is not var (from, item))
        {
            RankReady();
            return false;
        }

        if (from == _metadata)
        {
            _expectedWorkers.Note(item);
        }
        else
        {
            _wait.Note(item);
        }

        if (item is MessageArrived arrived)
        {
            using (arrived)
            {
                await TakeAsync(from, arrived, cancellationToken);
            }
        }
        else
        {
            Meet(from, item);
        }

        RankReady();
        return true;
    }

    /// <summary>If several targets run in lockstep, waits for this site's turn to learn a batch.</summary>
    public Task AwaitTurnAsync(long batch, CancellationToken cancellationToken) =>
        _turns is null ? Task.CompletedTask : AwaitAsync(() => _turns.IsDue(batch), batch, "another site is first", cancellationToken);

    /// <summary>Lets the next target learn once everything asked for here has been answered.</summary>
    public async Task PassTurnAsync(long batch, CancellationToken cancellationToken)
    {
        if (_turns is not null)
        {
            await AwaitAsync(() => !_target.Pending.IsWaiting(batch), batch, "an answer is missing", cancellationToken);
            _turns.Pass(batch);
        }
    }

    /// <summary>Delivers the received answers to the site before a batch. In lockstep, it delivers exactly those that are due.</summary>
    /// <remarks>A site without a pace first waits for its answers.</remarks>
    public async Task DeliverAsync(long batch, CancellationToken cancellationToken)
    {
        var due = batch - 1;
        if (_context.Job.Canoe.Lockstep is { } lockstep)
        {
            due = batch - lockstep.Delay;
            await AwaitAsync(() => !_target.Pending.IsWaiting(due), batch, "an answer is overdue", cancellationToken);
        }
        else if (_wait.IsWaiting)
        {
            await _wait.WaitAsync(left => TakeUntilAsync(left, cancellationToken));
        }

        _target.Deliver(due, batch);
    }

    /// <summary>Reports the result of a batch, and sends its requests.</summary>
    public void Report(SiteStep step, long batch)
    {
        _target.Report(step, batch);
        if (batch >= -1)
        {
            _announcements.Announce();
        }
    }

    /// <summary>Sends the record of the last batch, for the sites that borrow ahead.</summary>
    public void AnnounceFinal()
    {
        Own?.Close(_site.Name);
        _announcements.AnnounceFinal();
    }

    /// <summary>Announces that the site needs no more help. It continues to help until all sites are done.</summary>
    public void Done(long batch)
    {
        _events.Done(batch);
        Own?.Close(_site.Name);
        _announcements.Done();
    }

    /// <summary>True if the site waits for help, or has received some that only a further batch can test.</summary>
    public bool ExpectsHelp => HelpWait.IsUsedBy(_context.Job) && (_wait.IsWaiting || HasAnswers);

    /// <summary>True if a helper's answer has come that the site has not taken.</summary>
    public bool HasAnswers => _target.Pending.HasAnswers;

    /// <summary>Sends requests for relative specialists, and gives up those whose helper does not answer.</summary>
    public void Ask(IReadOnlyList<KnowledgeRequest> relative)
    {
        _target.Pending.GiveUpAfter(_context.Job.Rounds.Patience);
        _target.Report(new(Alarm: false, relative, []), Batch - 1);
    }

    /// <summary>Bytes of models that neighbours have sent today.</summary>
    public long BytesToday => _lending?.BytesToday ?? 0;

    /// <summary>Asks a neighbour for a model if a live site needs one.</summary>
    public void AskForModel() => _lending?.Ask(Batch);

    /// <summary>Sends the other live sites the classes that people have added.</summary>
    public void SpreadClasses() => _classNews?.Spread();

    /// <summary>Revokes a model, and notifies the sites that may have received its knowledge.</summary>
    public Task RevokeAsync(ulong source, string by, CancellationToken cancellationToken) =>
        _revocations.RevokeAsync(source, by, Batch, cancellationToken);

    /// <summary>Sends the queued messages and leaves the channels. Returns within ten seconds, even if the broker is unreachable.</summary>
    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(s_longestLeave, _context.Time, cancellationToken);
        try
        {
            await _outbox.FinishAsync(s_longestLastSend);
            foreach (var channel in Channels)
            {
                await channel.LeaveAsync(deadline.Token);
            }
        }
        catch (Exception error) when (error is ChannelException or OperationCanceledException)
        {
            // Without a broker no worker can be informed.
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _outbox.DisposeAsync();
        await _inbox.DisposeAsync();
    }

    // Handles events until the condition holds, for at most the lockstep timeout.
    private async Task AwaitAsync(Func<bool> isSo, long batch, string complaint, CancellationToken cancellationToken)
    {
        var start = _context.Time.GetTimestamp();
        var wait = _context.Job.Canoe.Lockstep!.Wait; // This method is called only in lockstep.
        await TakeUntilAsync(() => isSo() ? TimeSpan.Zero : wait - _context.Time.GetElapsedTime(start), cancellationToken);
        if (!isSo())
        {
            _events.OutOfStep(batch, complaint);
        }
    }

    private void RankReady()
    {
        _target.RankReady();
        _announcements.AnnounceWait(_held?.Earliest);
    }

    // Handles an arrival or a departure. A worker that returns has lost its pending requests.
    private void Meet(IChannel from, ChannelEvent item)
    {
        if (item is PeerLeft && from == _metadata)
        {
            _announcements.Forget(item.Worker);
            _held?.NoteWaiting(item.Worker, null);
        }
        else if (item is PeerLeft && from == _packets && HelpWait.IsUsedBy(_context.Job))
        {
            _target.Replace(item.Worker);
        }
        else if (item is PeerJoined { Peer: var peer } && from == _metadata && Batch >= 0)
        {
            _announcements.Greet(peer);
        }
        else if (item is PeerJoined && from == _packets)
        {
            _revocations.Greet(item.Worker);
            _classNews?.Greet(item.Worker);

            // A helper that is watched on demand first appears because of a request. That request is still in transit, so it is not
            // repeated.
            if (_packets.Endpoint.Wanted is not { AreAll: false } || !_met.Add(item.Worker))
            {
                _outbox.Repeat(_packets, item.Worker, MessageKind.Pull, _target.Pending.Owed(item.Worker.Value));
            }
        }
        else if (item is PeerJoined && from == _requests)
        {
            _outbox.Repeat(_requests, item.Worker, MessageKind.Request, _target.Pending.Unanswered);
        }
    }

    private async Task TakeAsync(IChannel from, MessageArrived arrived, CancellationToken cancellationToken)
    {
        var sender = arrived.Worker;
        var message = arrived.Message;
        try
        {
            switch (message.Kind)
            {
                case MessageKind.Look when from == _metadata && Own is null:
                    await _comeTo(message.Round - 1, cancellationToken);
                    _announcements.SendRecord(sender, message.Round - 1);
                    break;
                case MessageKind.Record when Own is not null:
                    _target.Publish(RecordMessage.Read(message.Head.Span, sender.Value, arrived.Incarnation), Batch);
                    break;
                case MessageKind.Request when from == _metadata:
                    _held?.NoteWaiting(sender, message.Round > 0 ? message.Round - 1 : null);
                    break;
                case MessageKind.Ranking when from == _requests:
                    var (number, helpers) = RankingMessage.Read(message.Head.Span);
                    _target.Pull(number, helpers, Batch - 1);
                    break;
                case MessageKind.Pull when from == _packets:
                    await _helper.HelpAsync(
                        sender,
                        RequestMessage.Read(message.Head.Span, sender.Value),
                        message.Round - 1,
                        () => Batch,
                        cancellationToken
                    );
                    break;
                case MessageKind.Packet when from == _packets:
                    _target.Receive(sender, message, Batch);
                    break;
                case MessageKind.Wish when from == _packets && _lending is not null:
                    _lending.Answer(sender, message, Batch);
                    break;
                case MessageKind.Loan when from == _packets && _lending is not null:
                    _lending.Receive(sender, message, Batch);
                    break;
                case MessageKind.Classes when from == _packets && !_context.Job.Canoe.Denied.Contains(sender.Value):
                    _classNews?.Receive(sender, message.Head.Span, Batch);
                    break;
                case MessageKind.Corrections
                    when from == _packets && CorrectAsync is { } correct && !_context.Job.Canoe.Denied.Contains(sender.Value):
                    await correct(sender, CorrectionsMessage.Read(message.Body), cancellationToken);
                    break;
                case MessageKind.Turn when from == _packets:
                    _turns?.Take(message);
                    break;
                case MessageKind.Revoke when from == _packets:
                    await _revocations.ReceiveAsync(sender, message.Head, Batch, cancellationToken);
                    break;
                case MessageKind.Done when Own is not null:
                    _expectedWorkers.Done(sender);
                    Own.Close(sender.Value);
                    break;
                case MessageKind.End when from == _metadata && Own is null:
                    _isEnded = true;
                    break;
            }
        }
        catch (PayloadException error)
        {
            _events.Refused(Batch, sender.Value, error.Message);
        }
    }
}
