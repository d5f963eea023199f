using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Privacy;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Collecting;

/// <summary>Refuses an update with a reason, or folds it into its round and stores it with the next commit.</summary>
internal sealed partial class UpdateIntake(RoleContext context, IChannel channel)
{
    private readonly WorkerId _self = context.Worker.Id;
    private readonly UpdateCodec _codec = context.UpCodecOf(channel);
    private readonly UpdateGuard _guard = new(context.Job.Privacy);
    private readonly UpdateStore _store = new(context.UpdateState, context.Worker.Id);
    private readonly MemberReports _reports = new();

    /// <summary>The changes that delete a round's updates.</summary>
    public IEnumerable<StateChange> Forget(CollectedRound round) => _store.Forget(round.Counted);

    /// <summary>Stores the updates that were counted since the last commit. Send their verdicts only afterwards.</summary>
    public Task CommitAsync(CancellationToken cancellationToken) => _store.CommitAsync(cancellationToken);

    /// <summary>Drops the updates of a round that was given up before their commit.</summary>
    public void DropWaiting() => _store.DropWaiting();

    /// <summary>Adds the updates that were stored before this process started.</summary>
    public Task FoldStoredAsync(
        CollectedRound round,
        ParameterLayout layout,
        HashSet<WorkerId> required,
        CancellationToken cancellationToken
    ) =>
        _store.LoadAsync(
            update =>
                update.Run == round.Terms.Run
                && update.Round == round.Terms.Round
                && update.Base == round.Terms.Base
                && update.Plan == round.Terms.Plan,
            (update, body) =>
            {
                var member = new WorkerId(update.Member);
                if (required.Contains(member) && _guard.Fold(_codec, body, layout, update.Samples, round.Sum!) == SumRefusal.None)
                {
                    round.Count(member, update, body.Length);
                }
            },
            cancellationToken
        );

    /// <summary>Adds an update to the round or rejects it, and returns the verdict.</summary>
    /// <param name="layout">The layout of the updates.</param>
    /// <param name="required">The workers that should take part.</param>
    /// <param name="modelBytes">The size of the model that the update answers, in bytes.</param>
    /// <param name="sinceSent">The time since the worker was sent the model; null without a sampler.</param>
    public async Task<VerdictHead> JudgeAsync(
        CollectedRound round,
        ParameterLayout layout,
        HashSet<WorkerId> required,
        MessageArrived arrived,
        long modelBytes,
        TimeSpan? sinceSent,
        CancellationToken cancellationToken
    )
    {
        var worker = arrived.Worker;
        if (arrived.Message.Round != round.Terms.Round)
        {
            return new VerdictHead("late", $"round {arrived.Message.Round} is over");
        }

        if (round.IsCounted(worker))
        {
            return new VerdictHead("already counted", null);
        }

        if (round.RefusalOf(worker) is { } former)
        {
            return new VerdictHead("refused", former);
        }

        try
        {
            return await FoldAsync(round, layout, required, arrived, modelBytes, sinceSent, cancellationToken);
        }
        catch (Exception error) when (error is PayloadException or ModelMismatchException)
        {
            return Refuse(round, worker, error.Message, isHostile: true);
        }
    }

    /// <summary>Keeps a member's report on its own workers until its update arrives.</summary>
    public void KeepReport(MessageArrived arrived)
    {
        try
        {
            _reports.Keep(arrived);
        }
        catch (PayloadException error)
        {
            LogRefused(context.Logger, _self, arrived.Message.Round, arrived.Worker, error.Message);
        }
    }

    private async Task<VerdictHead> FoldAsync(
        CollectedRound round,
        ParameterLayout layout,
        HashSet<WorkerId> required,
        MessageArrived arrived,
        long modelBytes,
        TimeSpan? sinceSent,
        CancellationToken cancellationToken
    )
    {
        var worker = arrived.Worker;
        var head = FederatedJson.Read(arrived.Message.Head.Span, FederatedJson.Default.UpdateHead);
        using var trace = FlameEdgeTraces.Step(
            "update",
            head.Traceparent ?? round.Terms.Traceparent,
            context.Job.Name.Value,
            worker.Value,
            round.Terms.Round
        );
        if (
            head.Run != round.Terms.Run
            || head.Base != round.Terms.Base
            || head.Ticket != round.Terms.Ticket
            || head.Plan != round.Terms.Plan
        )
        {
            return new VerdictHead("late", "it starts from another model, or under another plan");
        }

        var report = _reports.Take(worker, round.Terms.Round);
        if (head.HasReport && report is null && _reports.MayAskAgain(worker))
        {
            return new VerdictHead(VerdictHead.Unreported, null);
        }

        if (round.Replicas?.Has(worker) == true && JudgeReplica(round, worker, head, report) is { } verdict)
        {
            return verdict;
        }

        var refusal = CheckSender(round, required, worker, head, report) ?? AddToSum(round, layout, worker, head, arrived.Message.Body);
        if (refusal is not null)
        {
            return refusal;
        }

        var update = new StoredUpdate
        {
            Member = worker.Value,
            Round = round.Terms.Round,
            Run = head.Run,
            Base = head.Base,
            Samples = head.Samples,
            Loss = head.Loss is { } loss && double.IsFinite(loss) ? loss : null,
            SquaredLoss = head.SquaredLoss is { } squared && double.IsFinite(squared) && squared >= 0 ? squared : null,
            Sampled = sinceSent is not null && head.Sampled is { IsSound: true } sampled ? sampled : null,
            Effort = (round.Choice?.SinceSent(worker) ?? sinceSent) is { } since
                ? new(since.TotalSeconds, modelBytes + arrived.Message.Body.Length, head.Trained ?? 0)
                : null,
            Plan = head.Plan,
            Blob = string.Empty,
            Report = head.HasReport ? report : null,
        }.After(round.Seconds, head.Cores);
        update = await _store.AddAsync(update, arrived.Message.Body, cancellationToken);
        round.Count(worker, update, arrived.Message.Body.Length);
        return new VerdictHead("counted", null) { OnTheWay = sinceSent is null ? null : update.Effort?.OnTheWay };
    }

    // Returns a refusal, or null if this worker may add its samples to the round.
    private VerdictHead? CheckSender(
        CollectedRound round,
        HashSet<WorkerId> required,
        WorkerId worker,
        UpdateHead head,
        List<WorkerVerdict>? report
    )
    {
        if (head.Samples <= 0)
        {
            return Refuse(
                round,
                worker,
                head.HasReport ? ReplayScript.NoQuorumBelow : "an update needs at least one sample",
                isHostile: !head.HasReport
            );
        }

        if (!required.Contains(worker))
        {
            return Refuse(round, worker, context.Replay is null ? CollectedRound.NotSelected : "not counted in the run that is replayed");
        }

        if (round.Groups.HasRings && !round.Groups.Accounts(worker, report, head.Samples))
        {
            return Refuse(
                round,
                worker,
                $"the group's update has {head.Samples} samples, but no report that matches this number",
                isHostile: true
            );
        }

        return null;
    }

    // Returns a refusal, or null if the update was added.
    private VerdictHead? AddToSum(
        CollectedRound round,
        ParameterLayout layout,
        WorkerId worker,
        UpdateHead head,
        ReadOnlySequence<byte> body
    )
    {
        switch (_guard.Fold(_codec, body, layout, head.Samples, round.Sum!))
        {
            case SumRefusal.ValueOutOfRange:
                return Refuse(
                    round,
                    worker,
                    $"{Divergence.OutOfRange} larger than rounds.largestValue ({round.Terms.Step.LargestValue})",
                    isHostile: true
                );
            case SumRefusal.WeightOutOfRange:
                return Refuse(
                    round,
                    worker,
                    $"out of range: {head.Samples} samples exceed what the round was announced for",
                    isHostile: true
                );
        }

        return null;
    }

    // Null if the replica's update is judged like any other.
    private VerdictHead? JudgeReplica(CollectedRound round, WorkerId replica, UpdateHead head, List<WorkerVerdict>? report)
    {
        if (head is { Samples: <= 0, HasReport: true } && report is not { Count: > 0 })
        {
            round.Abstain(replica, "it had no trainer in this round");
            return new VerdictHead("abstained", null);
        }

        if (head.HasReport && report is null)
        {
            return Refuse(round, replica, "its report did not arrive, so its trainers could count twice");
        }

        if (ReplicaTakeovers.FindCountedTrainer(round, replica, report) is { } trainer)
        {
            var reason = $"another replica has already brought the update of {trainer}";
            round.Abstain(replica, reason);
            return new VerdictHead("abstained", reason);
        }

        return null;
    }

    private VerdictHead Refuse(CollectedRound round, WorkerId worker, string reason, bool isHostile = false)
    {
        round.Refuse(worker, reason, isHostile);
        LogRefused(context.Logger, _self, round.Terms.Round, worker, reason);
        return new VerdictHead("refused", reason);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Self} refused round {Round} of {Worker}: {Reason}")]
    private static partial void LogRefused(ILogger logger, WorkerId self, int round, WorkerId worker, string reason);
}
