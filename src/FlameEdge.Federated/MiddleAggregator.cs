using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// An aggregator between two tiers. It forwards the model to its group, and sends the group's mean and sample count to the tier above. It
/// needs no model library. Steps: <c>initialize &gt;&gt; gather &gt;&gt; (fetch &gt;&gt; aggregate &gt;&gt; upload)* &gt;&gt; finish</c>.
/// </summary>
internal sealed class MiddleAggregator(RoleContext context) : TierAggregator(context)
{
    // The group gets this share of the upper deadline. The rest is for the upload.
    private const double ShareOfDeadline = 0.8;
    private Collectors? _open;
    private IReadOnlyList<WorkerId> _cohort = [];

    private protected override int EndReceiverCount => _cohort.Count;

    private Collectors Opened => StepOrder.After("initialize", _open);

    // A robust rule may need more than the job's quorum.
    private int QuorumOf(CollectedRound collected) => Math.Max(MinimumAfter(collected.Hostile), Rounds.QuorumOf(collected.Expected));

    private int MinimumAfter(int refused) => RobustRules.Of(Context.Job.Robust, refused)?.MinimumCount ?? 1;

    private protected override void Open(CancellationToken cancellationToken)
    {
        // Two steps, so that the plain collector is disposed even if a feature fails.
        var plain = new RoundCollector(Context, Inbox);
        _open = new(plain, plain);
        _open = _open with { Active = Features.CollectorOf(Context, Inbox, plain) };
        _cohort = plain.Members.All;
    }

    private protected override ValueTask CloseAsync() => _open?.Plain.DisposeAsync() ?? ValueTask.CompletedTask;

    private protected override async Task<long> GatherGroupAsync(CancellationToken cancellationToken)
    {
        await Lower.JoinAsync(new PeerCard(0), cancellationToken);
        await Opened.Plain.WaitForCohortAsync(Rounds.Gathering, Rounds.Patience, cancellationToken);
        return Opened.Plain.Members.Samples.Values.Sum();
    }

    private protected override Task OpenGroupAsync(CancellationToken cancellationToken) => Opened.Plain.OpenAsync(cancellationToken);

    private protected override void OnVerdict(int round, VerdictHead verdict) => Opened.Plain.PassOn(round, verdict);

    private protected override async Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)?> CollectAsync(
        ModelRequest request,
        CancellationToken cancellationToken
    )
    {
        var round = request.Round;
        var head = request.Head;
        using var both = CancellationTokenSource.CreateLinkedTokenSource(Feed.Superseded, cancellationToken);
        _cohort = Opened.Plain.Members.All;
        var layout = Reader.LayoutOf(head, request.Arrived.Message.Body);
        if (layout is null || HandDown(head, request.Arrived.Message.Body, layout) is not { } model)
        {
            Feed.Finish(request);
            await Sender.AskAsync(request.From, round, Feed.Superseded, cancellationToken);
            return null;
        }

        var terms = new RoundTerms(head.Run, round, model.Base, StepOf(head), head.Ticket, head.Plan)
        {
            Traceparent = head.Traceparent,
            Takeover = head.Takeover,
            Update = head.Update,
        };
        var update = head.Update?.LayoutFor(layout) ?? layout;
        var deadline =
            (
                TimeSpan.FromSeconds(Math.Clamp(head.RemainingSeconds, 0, Rounds.Deadline.TotalSeconds))
                - Context.Time.GetElapsedTime(request.ArrivedAt)
            ) * ShareOfDeadline;
        var collected = await Opened.Active.CollectAsync(terms, model, update, deadline, MinimumAfter(0), both.Token);
        _cohort = collected.Cohort;
        return await KeepAsync(collected, head.Base, deadline, update, cancellationToken);
    }

    // An asynchronous top aggregator has no exact sum and announces no weights, so the group uses its own fixed-point step.
    private SumStep StepOf(ModelHead head) =>
        head.Ticket == 0
            ? head.Step
            : Opened.Plain.Members.StepFor(_cohort.Count, head.LargestValue) with
            {
                Statistics = head.Step.Statistics,
            };

    // If both tiers use the same codec, the model is forwarded unchanged, so both have the same values. Otherwise it is decoded and encoded
    // again.
    private OutgoingModel? HandDown(ModelHead head, ReadOnlySequence<byte> body, ParameterLayout layout)
    {
        var above = Context.DownCodecOf(Upper);
        var below = Context.DownCodecOf(Lower);
        if (above.Name == below.Name && !above.IsDelta)
        {
            return OutgoingModel.Complete(head.Base, new(body.ToArray()));
        }

        if (Reader.TryRead(head, body, layout) is not { } model)
        {
            return null;
        }

        return above.Name == below.Name
            ? new(
                head.Base,
                head.Against,
                new(body.ToArray()),
                new Lazy<ReadOnlySequence<byte>>(() => ModelWriter.Encode(UpdateCodec.Plain, model))
            )
            : new ModelWriter(below).Next(model.Clone(), model.ContentHash());
    }

    private async Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)> KeepAsync(
        CollectedRound collected,
        string upperBase,
        TimeSpan deadline,
        ParameterLayout layout,
        CancellationToken cancellationToken
    )
    {
        var verdicts = collected.Verdicts(Inbox.Present.Keys.ToHashSet(), deadline);
        var quorum = Context.Replay is { } script ? _cohort.Count(script.Counted(collected.Terms.Round).Contains) : QuorumOf(collected);
        var isValid = collected.Counted.Count >= quorum && collected.Counted.Count > 0;
        if (!isValid && Rounds.WaitsForQuorum && Context.Replay is null && collected.Unrefused >= quorum)
        {
            // The aggregator leaves the upper tier and returns with its group. A weak group then costs that tier one deadline, not one per
            // round.
            throw new QuorumMissingException(
                $"{collected.Counted.Count} of the {quorum} updates that its group needs in round {collected.Terms.Round} arrived in "
                    + "time. It continues when enough workers are online"
            );
        }

        var head = new UpdateHead
        {
            Run = collected.Terms.Run,
            Base = upperBase,
            Ticket = collected.Terms.Ticket,
            Plan = collected.Terms.Plan,
            Samples = isValid ? collected.Samples : 0,
            Loss = collected.TrainingLoss,
            SquaredLoss = collected.SquaredLoss,
            Cores = CoreTime.OfGroup(Context, [.. collected.Counted.Select(static update => (update.Seconds ?? 0, update.Waited))]),
            HasReport = true,
        };
        CrashPoint.Reach("middle-aggregated");
        await Context.State.CommitAsync([.. Opened.Plain.Learn(collected)], cancellationToken);
        var kept = isValid
            ? await Writer.KeepAsync(
                collected.Terms.Round,
                head,
                await MeanAsync(collected, layout, cancellationToken),
                verdicts,
                cancellationToken
            )
            : (await Outbox.SaveAsync(collected.Terms.Round, head, default, verdicts, null, [], cancellationToken), default);
        CrashPoint.Reach("middle-kept");
        await Context.State.CommitAsync([.. Opened.Plain.Forget(collected)], cancellationToken);
        return kept;
    }

    private async Task<ParameterSet> MeanAsync(CollectedRound collected, ParameterLayout layout, CancellationToken cancellationToken)
    {
        var mean = new float[layout.Length];
        if (RobustRules.Of(Context.Job.Robust, collected.Hostile) is not { } rule)
        {
            collected.Sum!.Mean(mean);
        }
        else
        {
            await new UpdateRows(Context.State, Context.Worker.Id, Context.UpCodecOf(Lower)).AggregateAsync(
                rule,
                collected,
                layout,
                mean,
                cancellationToken
            );
        }

        return new ParameterSet(layout, mean);
    }

    /// <param name="Active">Runs the rounds: <paramref name="Plain"/>, unless a feature replaces it.</param>
    private sealed record Collectors(RoundCollector Plain, IRoundCollector Active);
}
