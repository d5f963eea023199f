using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>What a <see cref="DirectoryRole"/> has opened, and its steps.</summary>
internal sealed class OpenDirectory : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_endTimeout = TimeSpan.FromSeconds(10);
    private readonly Dictionary<WorkerId, int> _recordRounds = [];
    private readonly Queue<MessageArrived> _duringGather = new();
    private readonly RoleContext _context;
    private readonly IChannel _metadata;
    private readonly IChannel _requests;
    private readonly SiteEvents _events;
    private readonly TrustStore _trust;
    private readonly TravellingClass? _travel;
    private readonly ExpectedWorkers _expectedWorkers;
    private readonly HelperDirectory _directory;
    private readonly HeldRequests _held;
    private readonly RetryingSender _sender;
    private readonly Inbox _inbox;

    public OpenDirectory(RoleContext context)
    {
        _context = context;
        _metadata = context.ChannelOf(FunctionTags.Collect);
        _requests = context.ChannelOf(FunctionTags.Rank);
        _events = new SiteEvents(context, context.Job.Canoe.Classes);
        _trust = new TrustStore(context.State, context.Worker.Id);
        _travel = context.Job.Canoe is { Lockstep: not null, Stream: { } stream } canoe ? TravellingClass.Of(canoe.Folder, stream) : null;

        // Before sites join the directory they agree on their data, and may wait for an absent site for the whole patience.
        _expectedWorkers = new ExpectedWorkers(() => context.CohortOf(_metadata).Select(worker => worker.Id), context.Time, Patience)
        {
            TimeToStart = Patience,
        };
        _directory = new HelperDirectory(context.Worker.Role.Value, CanoeTerms.DirectoryOf(context.Job.Canoe), context.Time, site =>
            _expectedWorkers.IsHere(new WorkerId(site))
        );
        _held = new HeldRequests(context.Job, _directory, _expectedWorkers, context.Time);

        // These two work in the background, so they come after all that can fail.
        _sender = new RetryingSender(context.Time, context.Logger);
        _inbox = new Inbox([_metadata, _requests], context.Time);
    }

    /// <summary>True if all streams are over. A live job runs until it is stopped.</summary>
    public bool IsOver => !_context.Job.Canoe.IsLive && _expectedWorkers.IsOver;

    private TimeSpan Patience => _context.Job.Rounds.Patience;

    /// <summary>Restores the trust in each helper, and joins the sites.</summary>
    public async Task JoinAsync(CancellationToken cancellationToken)
    {
        await _trust.LoadAsync(_directory, cancellationToken);
        await _requests.JoinAsync(new PeerCard(0), cancellationToken);
        await _metadata.JoinAsync(new PeerCard(0), cancellationToken);
    }

    public async Task ServeAsync(CancellationToken cancellationToken)
    {
        if (_duringGather.TryDequeue(out var waiting))
        {
            await TakeAsync(waiting, cancellationToken);
        }
        else if (await _inbox.NextAsync(s_pollInterval, cancellationToken) is { } next)
        {
            await TakeAsync(next, cancellationToken);
        }

        foreach (var (request, batch) in _held.TakeReady())
        {
            var helpers = _directory.Ask(request);
            CrashPoint.Reach("helpers-ranked");
            Answer(request, request.IsAhead ? 0 : (int)batch + 1, helpers);
        }
    }

    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        foreach (var absent in _expectedWorkers.Unfinished)
        {
            _context.Observer.Say(
                _context.Worker.Id,
                $"ends without {absent}, which was away for longer than rounds.patience ({Durations.Text(Patience)})"
            );
        }

        foreach (var site in _metadata.Peers)
        {
            _sender.Post(_metadata, site.Worker, new Message { Kind = MessageKind.End }, s_endTimeout);
        }

        await _sender.FinishAsync(s_endTimeout);
        await _metadata.LeaveAsync(cancellationToken);
        await _requests.LeaveAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _sender.DisposeAsync();
        await _inbox.DisposeAsync();
    }

    private async Task TakeAsync((IChannel From, ChannelEvent Event) next, CancellationToken cancellationToken)
    {
        if (next.From == _metadata)
        {
            _expectedWorkers.Note(next.Event);
        }

        if (next.Event is MessageArrived arrived)
        {
            await TakeAsync(arrived, cancellationToken);
        }
    }

    private async Task TakeAsync(MessageArrived arrived, CancellationToken cancellationToken)
    {
        using (arrived)
        {
            var site = arrived.Worker.Value;
            try
            {
                switch (arrived.Message.Kind)
                {
                    case MessageKind.Record:
                        Publish(arrived, RecordMessage.Read(arrived.Message.Head.Span, site, arrived.Incarnation));
                        break;
                    case MessageKind.Request:
                        await RankAsync(RequestMessage.Read(arrived.Message.Head.Span, site), arrived.Message.Round, cancellationToken);
                        break;
                    case MessageKind.Judgement:
                        _directory.Take(JudgementMessage.Read(arrived.Message.Head.Span, site));
                        await _trust.SaveAsync(_directory, cancellationToken);
                        CrashPoint.Reach("trust-kept");
                        break;
                    case MessageKind.Done:
                        _expectedWorkers.Done(arrived.Worker);
                        _directory.Close(site);
                        break;
                }
            }
            catch (PayloadException error)
            {
                _events.Refused(0, site, error.Message);
            }
        }
    }

    private void Publish(MessageArrived arrived, SiteRecord record)
    {
        _recordRounds[arrived.Worker] = arrived.Message.Round;
        if (_travel is not null && arrived.Message.Round == 0)
        {
            return; // If a class moves from site to site, only requested records count.
        }

        foreach (var (request, helper) in _directory.Publish(record))
        {
            if (_context.Job.Canoe.Lockstep is null)
            {
                Answer(request, 0, [helper]);
            }
        }
    }

    private async Task RankAsync(KnowledgeRequest request, int round, CancellationToken cancellationToken)
    {
        if (_context.Job.Canoe.Offers is not null && !request.WantsModel)
        {
            Answer(request, round, Offering(request));
            return;
        }

        if (_context.Job.Canoe.Lockstep is { } lockstep)
        {
            await GatherAsync(new WorkerId(request.Target), round, lockstep.Wait, cancellationToken);
        }

        _held.Add(request, round - 1);
    }

    // In a stream with bad packets, the same helper is always chosen, however low the trust in it.
    private RankedHelper[] Offering(KnowledgeRequest request) =>
        [
            .. _context
                .CohortOf(_metadata)
                .Where(worker => StoredSites.NumberOf(worker.Id) == StoredOffers.Helper)
                .Select(worker => new RankedHelper(worker.Id.Value, [.. request.Classes.Select(demand => demand.LabelId)], 1)),
        ];

    private void Answer(KnowledgeRequest request, int round, IReadOnlyList<RankedHelper> helpers)
    {
        _sender.Post(
            _requests,
            new WorkerId(request.Target),
            new Message
            {
                Kind = MessageKind.Ranking,
                Round = round,
                Head = RankingMessage.Write(request.Number, helpers),
            },
            Patience
        );
        _events.Ranking(round - 1, request, helpers);
    }

    // In lockstep, every other site advances to the target's batch and sends its record. If a site is too slow, its last record is used.
    private async Task GatherAsync(WorkerId target, int round, TimeSpan wait, CancellationToken cancellationToken)
    {
        var start = _context.Time.GetTimestamp();
        WorkerId[] others =
        [
            .. _context
                .CohortOf(_metadata)
                .Select(worker => worker.Id)
                .Where(worker => _travel is null ? worker != target : StoredSites.NumberOf(worker) == _travel.Candidate(round - 1)),
        ];
        foreach (var other in others)
        {
            _sender.Post(_metadata, other, new Message { Kind = MessageKind.Look, Round = round }, wait);
        }

        while (!others.All(other => _recordRounds.GetValueOrDefault(other) == round))
        {
            var left = wait - _context.Time.GetElapsedTime(start);
            if (left <= TimeSpan.Zero)
            {
                _events.OutOfStep(
                    round - 1,
                    $"no record of {string.Join(", ", others.Where(other => _recordRounds.GetValueOrDefault(other) != round))} came in time"
                );
                return;
            }

            if (await _inbox.NextAsync(left, cancellationToken) is not { } next)
            {
                continue;
            }

            if (next.Event is MessageArrived { Message.Kind: MessageKind.Request } another)
            {
                _duringGather.Enqueue(another);
            }
            else
            {
                await TakeAsync(next, cancellationToken);
            }
        }
    }
}
