using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// A middle aggregator of an asynchronous job. It buffers its group's updates and sends the mean of a full buffer to the tier above.
/// </summary>
/// <remarks>
/// It does not wait for slow workers, and updates may have started from older models. An accepted update is at most <c>maxStaleness</c>
/// steps behind the top aggregator. The top applies its own limit to the mean. The role's settings are <c>buffer</c>, <c>maxStaleness</c>
/// and <c>concurrency</c>. Steps: <c>initialize &gt;&gt; gather &gt;&gt; (fetch &gt;&gt; aggregate &gt;&gt; upload)* &gt;&gt; finish</c>.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2106.06639">Nguyen et al. 2022, algorithm 1</seealso>
internal sealed class AsynchronousMiddleAggregator(RoleContext context) : TierAggregator(context)
{
    private const string Collection = "buffers";

    // Older models are forgotten, even if no staleness limit is set.
    private const int RememberedBases = 1000;
    private OpenGroup? _open;

    // The first model of a run gives the size of the buffer.
    private FedBuff? _buffer;
    private string _run = string.Empty;

    private protected override int EndReceiverCount => Inbox.Present.Count;

    private BufferSettings Settings => StepOrder.After("initialize", _open).Settings;

    private BufferedCollector Collector => StepOrder.After("initialize", _open).Collector;

    private IReadOnlyList<WorkerId> Cohort => [.. Context.CohortOf(Lower).Select(worker => worker.Id)];

    /// <summary>True if the worker's role fetches its model from another aggregator, and so is a middle tier.</summary>
    public static bool Fits(RoleContext context)
    {
        return context.Job.Graph.Channels.Any(channel => channel.Has(context.Worker.Role, FunctionTags.Fetch));
    }

    private protected override void Open(CancellationToken cancellationToken)
    {
        // Aggregators that share a group share its trainers.
        var equals = Context.Plan.Members(Lower.Endpoint.Channel, Lower.Endpoint.Group, Context.Worker.Role).Count;
        var settings = BufferSettings.Of(Context.Role, (Cohort.Count + equals - 1) / Math.Max(1, equals));
        _open = new(settings, new BufferedCollector(Context, Inbox, settings, cancellationToken));
    }

    private protected override ValueTask CloseAsync() => _open?.Collector.DisposeAsync() ?? ValueTask.CompletedTask;

    // One worker is enough to begin with.
    private protected override async Task<long> GatherGroupAsync(CancellationToken cancellationToken)
    {
        await Collector.JoinAsync(cancellationToken);
        await Lower.JoinAsync(new PeerCard(0), cancellationToken);
        await Inbox.WaitForAnyAsync(Rounds.Patience, cancellationToken);
        return Inbox.Present.Values.Sum(peer => peer.Card.Samples);
    }

    private protected override Task OpenGroupAsync(CancellationToken cancellationToken) => Collector.OpenAsync(cancellationToken);

    private protected override async Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)?> CollectAsync(
        ModelRequest request,
        CancellationToken cancellationToken
    )
    {
        var round = request.Round;
        var head = request.Head;
        var layout = Reader.LayoutOf(head, request.Arrived.Message.Body)
            ?? throw new PayloadException("a whole model was sent in place of a change"); // Such a codec is refused above.
        var buffer = await BeginAsync(head, round, layout, cancellationToken);
        var terms = new RoundTerms(head.Run, round, head.Base, head.Step, head.Ticket, head.Plan) { Traceparent = head.Traceparent };
        var collected = await Collector.CollectAsync(
            terms,
            HandDown(request, layout),
            buffer,
            layout,
            Cohort,
            Feed.Superseded,
            cancellationToken
        );
        return await KeepAsync(request, collected, buffer, layout, cancellationToken);
    }

    // Stores the model's hash before the workers get the model, so that their updates are recognised after a crash.
    private async Task<FedBuff> BeginAsync(ModelHead head, int round, ParameterLayout layout, CancellationToken cancellationToken)
    {
        if (_run != head.Run)
        {
            _run = head.Run;
            _buffer = null;
            var stored = await Context.State.ReadAsync(Collection, Context.Worker.Id.Value, cancellationToken) is { } json
                ? FederatedJson.Read(json, FederatedJson.Default.MiddleAggregatorState)
                : null;
            Collector.Restart(stored?.Run == _run ? stored : new() { Run = _run });
        }

        // This aggregator has no model library, so it cannot identify running statistics. The staleness factor weighs those too.
        if (_buffer is null)
        {
            var plain = ParameterLayout.Of([("values", [layout.Length], ParameterKind.Trainable)]);
            _buffer = new FedBuff(plain, new FedAvg(plain, 1), Settings.Goal, Settings.MaxStaleness);
        }

        _buffer.Restore(round - 1, _buffer.Count);
        Collector.Intake.RecordBase(round, head.Base);
        await Context.State.CommitAsync([Change(Collector.Intake.Consumed)], cancellationToken);
        return _buffer;
    }

    // The received model is forwarded unchanged if both tiers use the same codec.
    private OutgoingModel HandDown(ModelRequest request, ParameterLayout layout)
    {
        var head = request.Head;
        var came = request.Arrived.Message.Body;
        var above = Context.DownCodecOf(Upper);
        var below = Context.DownCodecOf(Lower);
        if (above.Name == below.Name)
        {
            return OutgoingModel.Complete(head.Base, new(came.ToArray()));
        }

        var model = Reader.TryRead(head, came, layout) ?? throw new PayloadException("a whole model was sent in place of a change");
        return new ModelWriter(below).Next(model.Clone(), model.ContentHash());
    }

    private async Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)> KeepAsync(
        ModelRequest request,
        CollectedRound collected,
        FedBuff buffer,
        ParameterLayout layout,
        CancellationToken cancellationToken
    )
    {
        var isFull = buffer.Count == Settings.Goal;
        var verdicts = collected
            .Verdicts(Inbox.Present.Keys.ToHashSet(), Rounds.Deadline)
            .Where(verdict => verdict.Verdict != Verdict.NotSelected)
            .ToList();
        var head = new UpdateHead
        {
            Run = collected.Terms.Run,
            Base = request.Head.Base,
            Ticket = collected.Terms.Ticket,
            Plan = request.Head.Plan,
            Samples = isFull ? collected.Samples : 0,
            Loss = collected.TrainingLoss,
            HasReport = true,
        };
        CrashPoint.Reach("middle-aggregated");
        if (!isFull)
        {
            // The buffer is kept for the next model. Meanwhile the top aggregator may give this slot to another worker.
            var saved = await Outbox.SaveAsync(collected.Terms.Round, head, default, verdicts, null, [], cancellationToken);
            CrashPoint.Reach("middle-kept");
            return (saved, default);
        }

        var change = new ParameterSet(layout);
        buffer.Step(change.Values);
        Collector.Intake.Consume();
        StateChange[] also = [.. Collector.Intake.Forget(collected), Change(Collector.Intake.Consumed)];
        var kept = await Writer.KeepAsync(collected.Terms.Round, head, change, verdicts, also, cancellationToken);
        CrashPoint.Reach("middle-kept");
        return kept;
    }

    private StateChange Change(IReadOnlyDictionary<string, long> consumed)
    {
        var remembered = Math.Min(Settings.MaxStaleness ?? RememberedBases, RememberedBases) + 1;
        var bases = Collector.Intake.Bases.OrderByDescending(known => known.Key).Take(remembered).ToDictionary();
        var state = new MiddleAggregatorState
        {
            Run = _run,
            Taken = consumed.ToDictionary(StringComparer.Ordinal),
            Bases = bases,
        };
        return new(Collection, Context.Worker.Id.Value, FederatedJson.Write(state, FederatedJson.Default.MiddleAggregatorState));
    }

    private sealed record OpenGroup(BufferSettings Settings, BufferedCollector Collector);
}

/// <summary>The stored state of an asynchronous middle aggregator.</summary>
internal sealed record MiddleAggregatorState
{
    /// <summary>The identifier of the top aggregator's run.</summary>
    public required string Run { get; init; }

    /// <summary>The last update of each worker that was sent to the tier above.</summary>
    public Dictionary<string, long> Taken { get; init; } = new(StringComparer.Ordinal);

    /// <summary>SHA-256 of the models that workers may have started from, by round.</summary>
    public Dictionary<int, string> Bases { get; init; } = [];
}
