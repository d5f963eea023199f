using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Methods;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// The base class of aggregators between two tiers. It forwards the model to its group and sends the group's result to the tier above.
/// Derived classes define how updates are collected. It needs no model library. Steps: <c>initialize &gt;&gt; gather &gt;&gt; (fetch
/// &gt;&gt; aggregate &gt;&gt; upload)* &gt;&gt; finish</c>.
/// </summary>
internal abstract class TierAggregator : IRole
{
    // The group gets this share of the time for the last model's score. The rest is for the upload.
    private const double ShareOfLastScore = 0.8;
    private readonly RoleContext _context;
    private LowerTier? _lower;
    private UpperTier? _upper;
    private TierRound? _round;

    private protected TierAggregator(RoleContext context)
    {
        _context = context;
        Outbox = new LastUpdateStore(context.State, context.Worker.Id);
    }

    private protected RoleContext Context => _context;

    private protected LastUpdateStore Outbox { get; }

    private protected IChannel Lower => Below.Inbox.Source;

    private protected IChannel Upper => Above.Channel;

    private protected ChannelInbox Inbox => Below.Inbox;

    private protected ModelFeed Feed => Above.Feed;

    private protected ModelReader Reader => Above.Reader;

    private protected UpdateWriter Writer => Above.Writer;

    private protected UpdateSender Sender => Above.Sender;

    private protected RoundSpec Rounds => _context.Job.Rounds;

    private LowerTier Below => StepOrder.After("initialize", _lower);

    private UpperTier Above => StepOrder.After("initialize", _upper);

    private TierRound Round => StepOrder.After("fetch", _round);

    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> new Tasklet("gather", GatherAsync)
        >> Loop.Until(
            () => _upper?.Feed.End is not null,
            new Tasklet("fetch", FetchAsync) >> new Tasklet("aggregate", AggregateAsync) >> new Tasklet("upload", UploadAsync)
        )
        >> new Tasklet("finish", FinishAsync);

    public async ValueTask DisposeAsync()
    {
        if (_upper is not null)
        {
            await _upper.Feed.DisposeAsync();
        }

        await CloseAsync();
        if (_lower is not null)
        {
            await _lower.Inbox.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>Opens the collector. Only <see cref="Lower"/> and <see cref="Inbox"/> are open before it.</summary>
    private protected abstract void Open(CancellationToken cancellationToken);

    /// <summary>Closes the collector, which may never have been opened.</summary>
    private protected abstract ValueTask CloseAsync();

    /// <summary>
    /// Joins the group and waits for the workers that it needs to start. Returns the sample count to announce to the tier above.
    /// </summary>
    private protected abstract Task<long> GatherGroupAsync(CancellationToken cancellationToken);

    /// <summary>Admits workers, just before the aggregator joins the tier above.</summary>
    private protected abstract Task OpenGroupAsync(CancellationToken cancellationToken);

    /// <summary>Handles the verdict on an update that this aggregator sent.</summary>
    private protected virtual void OnVerdict(int round, VerdictHead verdict)
    {
        // Most aggregators continue with the next model, whatever the verdict is.
    }

    /// <summary>Collects and stores the group's result for a model; null if the model is declined.</summary>
    private protected abstract Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)?> CollectAsync(
        ModelRequest request,
        CancellationToken cancellationToken
    );

    /// <summary>The number of workers below that must receive the end of the job before this aggregator leaves.</summary>
    private protected abstract int EndReceiverCount { get; }

    private Task InitializeAsync(CancellationToken cancellationToken)
    {
        var lower = _context.ChannelOf(FunctionTags.Distribute);
        var upper = _context.ChannelOf(FunctionTags.Fetch);
        var scores = HeldScores.For(_context, lower);
        var traffic = TrafficLedger.Above(_context, lower);
        _lower = new(new ChannelInbox(lower, _context.Time, scores, traffic), scores);
        Open(cancellationToken);

        // The feed starts a task that passes verdicts to the collector. It comes last, so that no failure leaves it without an owner.
        _upper = new(
            upper,
            new ModelReader(_context.DownCodecOf(upper)),
            new UpdateWriter(_context.UpCodecOf(upper), _context.State, _context.Worker.Id),
            new UpdateSender(_context, upper, traffic),
            new ModelFeed(upper, _context.Time, (_, round, verdict) => OnVerdict(round, verdict))
        );
        return Task.CompletedTask;
    }

    // Joins the tier above only after its group has gathered, so the top aggregator knows the sample weights before the first round.
    // Workers that choose among replicas see this aggregator before the top does.
    private async Task GatherAsync(CancellationToken cancellationToken)
    {
        var samples = await GatherGroupAsync(cancellationToken);
        await OpenGroupAsync(cancellationToken);
        await Upper.JoinAsync(new PeerCard(samples), cancellationToken);
    }

    private async Task<Flow> FetchAsync(CancellationToken cancellationToken)
    {
        var request = await Feed.NextAsync(Rounds.Patience, _context.LongestSilence, cancellationToken);
        _round = request is null ? null : new(request);
        return request is null ? Flow.Leave : Flow.Next;
    }

    private async Task<Flow> AggregateAsync(CancellationToken cancellationToken)
    {
        var asked = Round.Request;

        // An abstention is not repeated: the replica may have trainers by now.
        if (await Outbox.FindAsync(asked.Head, asked.Round, cancellationToken) is { Entry.IsAbstention: false } known)
        {
            _round = new(asked, new(known.Entry, known.Body));
            return Flow.Next;
        }

        using var isOver = new CancellationTokenSource();
        var scoring = Task.CompletedTask;
        try
        {
            if (asked.Head.ScoreOnly)
            {
                await ScoreOnlyAsync(asked, cancellationToken);
                return Flow.Again;
            }

            scoring = ScoreAsync(asked, isOver.Token, cancellationToken);
            if (await CollectAsync(asked, cancellationToken) is not { } kept)
            {
                return Flow.Again;
            }

            _round = new(asked, new(kept.Entry, kept.Body));
            return Flow.Next;
        }
        catch (Exception error) when (error is PayloadException or ModelMismatchException)
        {
            return Flow.Again;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Flow.Again;
        }
        finally
        {
            await isOver.CancelAsync();
            await scoring;
        }
    }

    private async Task ScoreAsync(ModelRequest asked, CancellationToken isOver, CancellationToken cancellationToken)
    {
        if (Below.Scores is not { } scores)
        {
            return;
        }

        if (await scores.GatherAsync(asked.Head.Run, asked.Round, isOver) is ({ Rows: > 0 } or { WithoutRows: > 0 }) and var score)
        {
            await Sender.SendAsync(asked.From, score.ToMessage(asked.Round), cancellationToken);
        }
    }

    private async Task ScoreOnlyAsync(ModelRequest asked, CancellationToken cancellationToken)
    {
        // The aggregator above may ask all workers, and then waits for each answer.
        if (Below.Scores is not { } scores)
        {
            await Sender.SendAsync(asked.From, HeldScore.None(asked.Head.Run).ToMessage(asked.Round), cancellationToken);
        }
        else if (
            Reader.LayoutOf(asked.Head, asked.Arrived.Message.Body) is { } layout
            && Reader.TryRead(asked.Head, asked.Arrived.Message.Body, layout) is { } model
        )
        {
            var outgoing = new ModelWriter(_context.DownCodecOf(Lower)).Next(model.Clone(), asked.Head.Base);
            var left = TimeSpan.FromSeconds(Math.Clamp(asked.Head.RemainingSeconds, 0, Rounds.Deadline.TotalSeconds)) * ShareOfLastScore;
            var head = asked.Head with { Base = outgoing.Base, RemainingSeconds = left.TotalSeconds };
            var score =
                asked.Round == 0
                    ? (await scores.AskAllAsync(head, 0, outgoing.Whole.Value, left, cancellationToken)).Sum
                    : await scores.AskLastAsync(head, asked.Round, outgoing.Whole.Value, left, cancellationToken);
            await Sender.SendAsync(asked.From, score.ToMessage(asked.Round), cancellationToken);
        }
    }

    private async Task UploadAsync(CancellationToken cancellationToken)
    {
        var asked = Round.Request;
        var (entry, body) = StepOrder.After("aggregate", Round.Update);
        if (
            !await Sender.SendAsync(
                asked.From,
                asked.Round,
                entry.Head,
                body,
                entry.Report,
                Task.CompletedTask,
                Feed.Superseded,
                cancellationToken
            )
        )
        {
            Writer.Abandon();
        }

        CrashPoint.Reach("middle-sent");
    }

    private Task FinishAsync(CancellationToken cancellationToken)
    {
        CrashPoint.Reach("middle-ended");
        var head = FederatedJson.Write(Feed.End!, FederatedJson.Default.EndHead); // The loop has ended, so End is not null.

        // A copy, because the channel may still read it when the feed is disposed.
        var result = new ReadOnlySequence<byte>(Feed.Result.ToArray());
        var receivers = result.IsEmpty ? EndReceiverCount : Math.Max(EndReceiverCount, Lower.Peers.Count);
        return Farewell.SendAsync(
            Farewell.LimitOf(Farewell.Short, result, Rounds),
            _context.Time,
            async token =>
            {
                await Lower.BroadcastAsync(
                    new Message
                    {
                        Kind = MessageKind.End,
                        Head = head,
                        Body = result,
                    },
                    receivers,
                    token
                );
                await Lower.LeaveAsync(token);
                await Upper.LeaveAsync(token);
            },
            cause => _context.Observer.Say(_context.Worker.Id, $"some workers may not have received the end of the job: {cause}"),
            cancellationToken
        );
    }

    /// <param name="Scores">Receives the group's scores; null if it sends none.</param>
    private sealed record LowerTier(ChannelInbox Inbox, HeldScores? Scores);

    private sealed record UpperTier(IChannel Channel, ModelReader Reader, UpdateWriter Writer, UpdateSender Sender, ModelFeed Feed);

    /// <param name="Update">The group's stored result; null until it is collected.</param>
    private sealed record TierRound(ModelRequest Request, GroupUpdate? Update = null);

    private sealed record GroupUpdate(OutboxEntry Entry, ReadOnlySequence<byte> Body);
}
