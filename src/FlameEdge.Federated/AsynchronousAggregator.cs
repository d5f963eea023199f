using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>The top aggregator of an asynchronous job. A round is one step of the model, made when enough updates are buffered.</summary>
/// <remarks>
/// The updates may have started from older models. The role's settings are <c>buffer</c>, <c>maxStaleness</c> and <c>concurrency</c>. It
/// works with the same trainers as a synchronous job.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2106.06639">Nguyen et al. 2022, algorithm 1</seealso>
internal sealed class AsynchronousAggregator(RoleContext context) : TopAggregator(context)
{
    private OpenBuffer? _open;

    private protected override IReadOnlyList<WorkerId> Cohort => [.. Context.CohortOf(Opened.Inbox.Source).Select(worker => worker.Id)];

    private protected override Dictionary<string, long> Samples { get; } = new(StringComparer.Ordinal);

    private protected override Dictionary<string, long>? Taken => Opened.Collector.Intake.Taken;

    private protected override bool EndsSends => false;

    private protected override string Shortage => $"before {Opened.Settings.Goal} updates had come";

    private OpenBuffer Opened => StepOrder.After("initialize", _open);

    private protected override bool CanStillSucceed(CollectedRound collected) => collected.Unrefused > 0;

    public override async ValueTask DisposeAsync()
    {
        if (_open is not null)
        {
            await _open.Collector.DisposeAsync();
        }

        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    private protected override void Open(ChannelInbox inbox, CancellationToken cancellationToken)
    {
        if (Context.Replay is not null)
        {
            throw new TopologyException(
                "an asynchronous job cannot be replayed, because its model depends on the order in which the updates arrived"
            );
        }

        var settings = BufferSettings.Of(Context.Role, Context.CohortOf(inbox.Source).Count);
        var buffer = Server.Buffer(settings.Goal, settings.MaxStaleness);
        _open = new(inbox, settings, buffer, new BufferedCollector(Context, inbox, settings, cancellationToken));
    }

    private protected override async Task WaitForCohortAsync(CancellationToken cancellationToken)
    {
        // One trainer is enough to start, because asynchronous workers do not wait for each other.
        await Opened.Collector.JoinAsync(cancellationToken);
        await Opened.Inbox.WaitForAnyAsync(Context.Job.Rounds.Patience, cancellationToken);
    }

    private protected override Task EndCoordinationAsync(Message end, CancellationToken cancellationToken) =>
        Opened.Collector.EndAsync(end, cancellationToken);

    private protected override void AddEarlierRound(RoundResult round) => Opened.Collector.Intake.RecordBase(round.Round, round.Base);

    private protected override async Task<(CollectedRound Collected, bool IsEnough)> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        ParameterLayout layout,
        Task committed,
        CancellationToken cancellationToken
    )
    {
        // Sends continue after the step ends, so the previous step must be stored first.
        await committed;
        var (_, settings, buffer, collector) = Opened;
        buffer.Restore(terms.Round - 1, buffer.Count);
        var collected = await collector.CollectAsync(terms, model, buffer, layout, Cohort, CancellationToken.None, cancellationToken);
        return (collected, buffer.Count == settings.Goal);
    }

    private protected override Task StepAsync(
        CollectedRound collected,
        ParameterSet model,
        ParameterSet next,
        CancellationToken cancellationToken
    )
    {
        model.Values.CopyTo(next.Values);
        Opened.Buffer.Step(next.Values);
        return Task.CompletedTask;
    }

    // Buffered updates stay in the stored state and in the buffer until they are part of a model.
    private protected override IEnumerable<State.StateChange> Forget(CollectedRound collected, bool isEnough) =>
        isEnough ? Opened.Collector.Intake.Forget(collected) : [];

    // There is no exact sum here, but the largest allowed value still limits which updates are accepted.
    private protected override SumStep StepOf(int round) => SumStep.For(1, (float)Context.Job.Rounds.LargestValue);

    private sealed record OpenBuffer(ChannelInbox Inbox, BufferSettings Settings, FedBuff Buffer, BufferedCollector Collector);
}
