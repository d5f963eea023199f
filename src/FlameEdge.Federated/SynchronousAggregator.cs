using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>The top aggregator of a job with rounds. A round ends with its quorum, or at its deadline.</summary>
/// <seealso href="https://arxiv.org/abs/1602.05629">McMahan et al. 2017, algorithm 1, server</seealso>
internal sealed class SynchronousAggregator(RoleContext context) : TopAggregator(context)
{
    // After a restart the classes and the scale are known, so the aggregator need not wait long for an offline agent.
    private static readonly TimeSpan s_returning = TimeSpan.FromSeconds(10);
    private Collectors? _collectors;
    private int _cohortCount;
    private int _expected;
    private int _hostile;

    private protected override IReadOnlyList<WorkerId> Cohort => Opened.Plain.Members.All;

    private protected override Dictionary<string, long> Samples => Opened.Plain.Members.Samples;

    private protected override string Shortage =>
        Context.Job.Robust is { } robust && Server.MinimumAfter(_hostile) > Rounds.QuorumOf(_expected)
            ? $"without the {Quorum} updates that the robust rule '{robust.Kind}' needs (there are {_expected} workers)"
            : $"without a quorum of {Quorum} of {_expected}";

    private Collectors Opened => StepOrder.After("initialize", _collectors);

    private RoundSpec Rounds => Context.Job.Rounds;

    private protected override bool CanStillSucceed(CollectedRound collected) => collected.Unrefused >= Quorum;

    // A robust rule may need more than the job's quorum.
    private int Quorum => Math.Max(Server.MinimumAfter(_hostile), Rounds.QuorumOf(_expected));

    public override async ValueTask DisposeAsync()
    {
        if (_collectors is not null)
        {
            await _collectors.Plain.DisposeAsync();
        }

        await base.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    private protected override void Open(ChannelInbox inbox, CancellationToken cancellationToken)
    {
        var updates = new UpdateRows(Context.State, Context.Worker.Id, Context.UpCodecOf(inbox.Source));
        var plain = new RoundCollector(Context, inbox);

        // Two steps, so that the plain collector is disposed even if a feature fails.
        _collectors = new(plain, plain, updates);
        _collectors = _collectors with { Active = Features.CollectorOf(Context, inbox, plain) };
        _expected = _cohortCount = plain.Members.Groups.Count(plain.Members.All);
    }

    private protected override Task EndCoordinationAsync(Message end, CancellationToken cancellationToken) =>
        Opened.Plain.EndAsync(end, cancellationToken);

    private protected override Task WaitForCohortAsync(CancellationToken cancellationToken) =>
        Opened.Plain.WaitForCohortAsync(
            HasBegun && Rounds.WaitsForQuorum ? s_returning : Rounds.Gathering,
            Rounds.Patience,
            cancellationToken
        );

    private protected override async Task<(CollectedRound Collected, bool IsEnough)> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        ParameterLayout layout,
        Task committed,
        CancellationToken cancellationToken
    )
    {
        var collected = Context.Replay?.Round(terms.Round) is { Outcome: RoundOutcome.NoQuorum }
            ? new CollectedRound(terms, Cohort, layout.Length)
            : await Opened.Active.CollectAsync(terms, model, layout, Rounds.Deadline, Server.MinimumCount, cancellationToken);

        await committed;
        var cohort = collected.Cohort;
        (_cohortCount, _expected, _hostile) = (collected.Groups.Count(cohort), collected.Expected, collected.Hostile);
        var needed = Context.Replay is { } replay ? cohort.Count(replay.Counted(terms.Round).Contains) : Quorum;
        if (Context.Replay is not null && collected.Counted.Count < needed)
        {
            throw new JobFailedException(
                $"round {terms.Round} of the replay waited {Rounds.Deadline.TotalSeconds:0} s for "
                    + $"{needed - collected.Counted.Count} workers that the recorded run counted"
            );
        }

        return (collected, collected.Choice is { IsFinal: true } || (collected.Counted.Count >= needed && collected.Counted.Count > 0));
    }

    private protected override Task StepAsync(
        CollectedRound collected,
        ParameterSet model,
        ParameterSet next,
        CancellationToken cancellationToken
    ) => Server.StepAsync(collected, Opened.Updates, collected.Participation(Context), model, next, cancellationToken);

    private protected override IEnumerable<State.StateChange> Forget(CollectedRound collected, bool isEnough) =>
        Opened.Plain.Forget(collected);

    private protected override SumStep StepOf(int round) =>
        Context.Replay?.Step(round, (float)Rounds.LargestValue) ?? Opened.Plain.Members.StepFor(_cohortCount, (float)Rounds.LargestValue);

    /// <param name="Active">Runs the rounds: <paramref name="Plain"/>, unless a feature replaces it.</param>
    private sealed record Collectors(RoundCollector Plain, IRoundCollector Active, UpdateRows Updates);
}
