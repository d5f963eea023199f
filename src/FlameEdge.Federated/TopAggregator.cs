using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Stopping;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// The base class of a job's top aggregator. It collects a round's updates and makes the next model with the job's optimizer.
/// </summary>
/// <remarks>
/// It scores the model and stores a checkpoint after each round. Derived classes define what a round is. Steps: <c>initialize &gt;&gt;
/// gather &gt;&gt; (aggregate &gt;&gt; evaluate &gt;&gt; commit)* &gt;&gt; finish</c>.
/// </remarks>
internal abstract class TopAggregator : IRole
{
    private readonly RoleContext _context;
    private readonly RunProgress _run;
    private TopParts? _parts;
    private AggregatedRound? _round;
    private IReadOnlyList<WorkerId> _cohort = [];

    private protected TopAggregator(RoleContext context)
    {
        _context = context;
        _run = new RunProgress(context);
    }

    private protected RoleContext Context => _context;

    private protected ServerStep Server => Parts.Model.Server;

    /// <summary>True if at least one round has ended, in this process or before a restart.</summary>
    private protected bool HasBegun => _run.Rounds.Count > 0;

    private TopParts Parts => StepOrder.After("initialize", _parts);

    private AggregatedRound Round => StepOrder.After("aggregate", _round);

    private RoundSpec Rounds => _context.Job.Rounds;

    private bool IsOver => _run.IsOver || Parts.Stop.IsOver;

    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> new Tasklet("gather", GatherAsync)
        >> Loop.Until(
            () => IsOver,
            new Tasklet("aggregate", AggregateAsync) >> new Tasklet("evaluate", EvaluateAsync) >> new Tasklet("commit", CommitAsync)
        )
        >> new Tasklet("finish", FinishAsync);

    public virtual async ValueTask DisposeAsync()
    {
        if (_parts is not null)
        {
            await _parts.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>Opens the collector. Afterwards <see cref="Samples"/> and <see cref="Cohort"/> are valid.</summary>
    private protected abstract void Open(ChannelInbox inbox, CancellationToken cancellationToken);

    /// <summary>The workers that should currently take part.</summary>
    private protected abstract IReadOnlyList<WorkerId> Cohort { get; }

    /// <summary>The sample count that each member announced. Checkpoints store it.</summary>
    private protected abstract Dictionary<string, long> Samples { get; }

    /// <summary>The last counted update of each worker, part of a checkpoint; null if the round number is enough.</summary>
    private protected virtual Dictionary<string, long>? Taken => null;

    /// <summary>Notifies a coordinator that the job is over.</summary>
    private protected virtual Task EndCoordinationAsync(Message end, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Waits for the workers that are needed to start.</summary>
    private protected abstract Task WaitForCohortAsync(CancellationToken cancellationToken);

    /// <summary>Receives a round that ended before this process began.</summary>
    private protected virtual void AddEarlierRound(RoundResult round)
    {
        // Most aggregators do not need earlier rounds.
    }

    /// <summary>Collects a round's updates, and returns whether they are enough for the next model.</summary>
    private protected abstract Task<(CollectedRound Collected, bool IsEnough)> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        ParameterLayout layout,
        Task committed,
        CancellationToken cancellationToken
    );

    /// <summary>True if all sends of a round's model end when the round ends.</summary>
    private protected virtual bool EndsSends => true;

    /// <summary>Makes the next model from the collected updates.</summary>
    private protected abstract Task StepAsync(
        CollectedRound collected,
        ParameterSet model,
        ParameterSet next,
        CancellationToken cancellationToken
    );

    /// <summary>The fixed-point step of a round's sum.</summary>
    private protected abstract SumStep StepOf(int round);

    /// <summary>The state changes that delete a round's updates.</summary>
    private protected abstract IEnumerable<State.StateChange> Forget(CollectedRound collected, bool isEnough);

    /// <summary>
    /// True if the round could still succeed with the updates that were not refused, including those that have not arrived.
    /// </summary>
    private protected abstract bool CanStillSucceed(CollectedRound collected);

    /// <summary>What the failed rounds lacked, for the job's final message.</summary>
    private protected abstract string Shortage { get; }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        _run.ThrowIfNoRoundFits();
        _parts = await TopParts.OpenAsync(_context, _run, () => new(Samples, Taken), cancellationToken);
        Open(_parts.Inbox, cancellationToken);
        _cohort = Cohort;

        var stored = await _parts.Checkpoints.LoadAsync(cancellationToken);
        if (stored is null || !_run.CanResume(stored.Rounds))
        {
            await BeginRunAsync(stored, cancellationToken);
            return;
        }

        var earlier = await _parts.Checkpoints.ResumeAsync(stored, cancellationToken);
        earlier.ForEach(AddEarlierRound);
        _context.Observer.Say(_context.Worker.Id, $"resuming after round {_run.Rounds.Count} of {Rounds.Count}");
    }

    private async Task BeginRunAsync(StoredRun? replaced, CancellationToken cancellationToken)
    {
        if (Parts.Channel is not MemoryChannel)
        {
            new MessageSizes(_context.Job, _context.Route).Require(Server);
        }

        _run.Begin();
        Parts.Stop.Begin(hasRows: Parts.Evaluator.Rows is not null, getsScores: Parts.Evaluator.ReceivesScores);
        if (replaced is null || _context.Job.Method.NeedsEveryRound)
        {
            Parts.Model.Initialize();
        }
        else
        {
            // No stored round had a quorum, so the stored model is still the one that the run began with.
            Parts.Model.Restore(replaced.Model);
        }

        var continues = replaced is null ? _context is { Start: not null, StartDoubts: [] } : replaced.Checkpoint.Start is not null;
        await Parts.Evaluator.BeginAsync(continues, cancellationToken);
        await Parts.Checkpoints.SaveFirstAsync(replaced, cancellationToken);
    }

    private async Task GatherAsync(CancellationToken cancellationToken)
    {
        await Parts.Channel.JoinAsync(new PeerCard(0), cancellationToken);

        // A run that is resumed after its last round has started its loops again, and they need the result.
        if (!IsOver || (_context.Job.Method.RunsUserCode && _context.HasAllData))
        {
            await WaitForCohortAsync(cancellationToken);
        }

        await Parts.Evaluator.RecoverStartScoreAsync(StepOf, cancellationToken);
    }

    private async Task AggregateAsync(CancellationToken cancellationToken)
    {
        await BeginLastRoundsAsync(cancellationToken);
        var number = _run.Rounds.Count + 1;
        _cohort = Cohort;
        var start = _context.Time.GetTimestamp();
        if (Parts.Model.Held is not null || _run.HasPrivacyBudget)
        {
            // Waits for the checkpoint in two cases. First, the checkpoint includes the workers' copy of the model, which is about to
            // change. Second, noise was drawn, and a crash must not release a second model from the same updates.
            await Parts.Checkpoints.Committed;
        }

        var outgoing = Parts.Model.Encode() with { Until = Parts.Checkpoints.Committed };
        var trace = FlameEdgeTraces.Round(_context.Job.Name.Value, number);
        var terms = TermsOf(number, outgoing) with { Traceparent = trace?.Id };
        if (_context.Replay is { } replay && replay.Round(number) is null)
        {
            throw new TopologyException($"the result to replay has no round {number}: set rounds.count to at most {number - 1}");
        }

        var (collected, hasQuorum) = await CollectWithScoresAsync(terms, outgoing, cancellationToken);
        await Parts.Checkpoints.Committed;
        _cohort = collected.Cohort;
        if (!hasQuorum)
        {
            ThrowIfRoundMustRepeat(number, collected);
        }

        Parts.Stop.Judge(isStored: true); // Trainers have now scored the previous round.
        if (hasQuorum)
        {
            await Parts.Model.AdvanceAsync(outgoing, EndsSends, (model, next) => StepAsync(collected, model, next, cancellationToken));
        }

        _context.Replay?.RequireSameModel(number, Parts.Model.Hash);
        _run.CountRound(hasQuorum);
        _round = new(collected, ResultOf(terms, collected, hasQuorum, start), trace);
    }

    private async Task BeginLastRoundsAsync(CancellationToken cancellationToken)
    {
        if (!Parts.Stop.AreLastRoundsDue)
        {
            return;
        }

        await Parts.Checkpoints.Committed;
        if (await Parts.Stop.BeginLastRoundsAsync(cancellationToken) is { } best)
        {
            Parts.Model.RollBack(best);
        }
    }

    private RoundTerms TermsOf(int number, OutgoingModel outgoing) =>
        new(_run.Id, number, outgoing.Base, StepOf(number) with { Statistics = Parts.Model.Layout.Statistics })
        {
            Update = UpdateForm.Of(Server.Update, Server.Travel),
            WithHeldOut = Parts.Stop.LearnsHeldOut,
        };

    private async Task<(CollectedRound Collected, bool IsEnough)> CollectWithScoresAsync(
        RoundTerms terms,
        OutgoingModel outgoing,
        CancellationToken cancellationToken
    )
    {
        using var isOver = new CancellationTokenSource();
        var scoring = Parts.Evaluator.ScorePreviousAsync(terms.Round, isOver.Token, cancellationToken);
        try
        {
            return await CollectAsync(terms, outgoing, Server.Update, Parts.Checkpoints.Committed, cancellationToken);
        }
        finally
        {
            await isOver.CancelAsync();
            await scoring;
        }
    }

    private void ThrowIfRoundMustRepeat(int number, CollectedRound collected)
    {
        if (Rounds.WaitsForQuorum && _context.Replay is null && CanStillSucceed(collected))
        {
            // The received updates are stored, so the repeated round starts with them.
            throw new QuorumMissingException(
                $"round {number} ended {Shortage}: {collected.Counted.Count} arrived. It is repeated when enough workers are online"
            );
        }
    }

    private RoundResult ResultOf(RoundTerms terms, CollectedRound collected, bool hasQuorum, long start)
    {
        var traffic = Parts.Traffic.Take();
        var own = traffic.First(entry => entry.Worker == _context.Worker.Id.Value && entry.Channel == Parts.Channel.Endpoint.Channel.Value);
        var result = new RoundResult
        {
            Round = terms.Round,
            Outcome = hasQuorum ? RoundOutcome.Completed : RoundOutcome.NoQuorum,
            TrainingLoss = collected.TrainingLoss,
            Norm = ParameterMath.Norm(Parts.Model.Weights),
            Epsilon = _run.EpsilonWithRound(hasQuorum),
            Samples = collected.Samples,
            Seconds = _context.Time.GetElapsedTime(start).TotalSeconds,
            BytesUp = own.Received,
            BytesDown = own.Sent,
            UpdateBytes = collected.UpdateBytes,
            ModelBytes = collected.ModelBytes,
            Base = terms.Base,
            Model = Parts.Model.Hash,
            StepExponent = terms.Step.Exponent,
            WeightLimit = terms.Step.WeightLimit,
            Verdicts = _context.Replay?.Round(terms.Round) is { Outcome: RoundOutcome.NoQuorum } script
                ? script.Verdicts
                : UnheardWorkers.AddTo(collected.Verdicts(Parts.Inbox.Present.Keys.ToHashSet(), Rounds.Deadline), _context),
        };
        return Parts.Costs.AddTo(result, HasBegun ? _run.Rounds[^1] : null, traffic, _run.Rounds.Seconds);
    }

    private async Task EvaluateAsync(CancellationToken cancellationToken) =>
        _round = Round with { Result = await Parts.Evaluator.ScoreAsync(Round.Result, cancellationToken) };

    private Task CommitAsync(CancellationToken cancellationToken)
    {
        CrashPoint.Reach("round-aggregated");
        Parts.Checkpoints.Commit(Round, Forget(Round.Collected, Round.HasQuorum), cancellationToken);
        return Task.CompletedTask;
    }

    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        await Parts.Checkpoints.Committed;
        if (await Parts.Evaluator.ScoreLastAsync(StepOf, cancellationToken))
        {
            await SaveLastScoreAsync(cancellationToken);
        }

        await ReturnToBestAsync(cancellationToken);
        await Parts.Evaluator.ScoreSitesAsync(cancellationToken);
        await _context.FlushStateAsync();
        var all = await _run.Rounds.AllAsync(cancellationToken);
        var outcome = JobOutcome.Of(_context, _run, Parts.Stop, Parts.Evaluator, all, () => Shortage);
        var ended = EndOf(outcome, all);
        _context.Observer.JobEnded(_context.Worker.Id, ended);
        CrashPoint.Reach("job-ended");
        var result = _context.Job.Method.RunsUserCode && !outcome.HasFailed ? ModelWriter.Encode(UpdateCodec.Plain, ended.Model) : default;
        await BroadcastEndAsync(new EndHead(_run.Id, outcome.State, outcome.Reason), result, cancellationToken);
        if (outcome.HasFailed)
        {
            throw new JobFailedException(outcome.Error);
        }
    }

    private async Task ReturnToBestAsync(CancellationToken cancellationToken)
    {
        if (_run.HasFailed)
        {
            return;
        }

        if (Parts.Stop.LearnsHeldOut)
        {
            Parts.Stop.KeepBestScores();
            await SaveLastScoreAsync(cancellationToken);
        }
        else if (await Parts.Stop.ChooseAsync(cancellationToken) is { } best)
        {
            Parts.Model.Restore(best);
            await SaveLastScoreAsync(cancellationToken);
        }
    }

    private async Task SaveLastScoreAsync(CancellationToken cancellationToken)
    {
        await Parts.Checkpoints.SaveLastAsync(cancellationToken);
        Parts.Evaluator.ReportScore();
    }

    private JobEnd EndOf(JobOutcome outcome, IReadOnlyList<RoundResult> all)
    {
        var (result, exporter) = Parts.Model.Export();
        return new(_run.Id, outcome.State, ModelDoubts.After(outcome.Reason, outcome.Doubts), all, result, exporter)
        {
            Description = LastRounds.Mark(_context.Description, Parts.Stop.Last),
            Data = _context.Data,
            Doubts = outcome.Doubts,
            HasDiverged = outcome.HasDiverged,
            Delays = RoundDelays.Of(_context, all),
            Start = Parts.Evaluator.Start,
            Importance = Parts.Model.Importance(),
        };
    }

    // Offline workers learn of the end from the job's retained state.
    private Task BroadcastEndAsync(EndHead end, ReadOnlySequence<byte> result, CancellationToken cancellationToken)
    {
        var head = FederatedJson.Write(end, FederatedJson.Default.EndHead);
        var message = new Message
        {
            Kind = MessageKind.End,
            Round = _run.Rounds.Count,
            Head = head,
        };
        return Farewell.SendAsync(
            Farewell.LimitOf(Farewell.Long, result, Rounds),
            _context.Time,
            async token =>
            {
                var receivers = result.IsEmpty ? _cohort.Count : Math.Max(_cohort.Count, Parts.Channel.Peers.Count);
                await Parts.Channel.BroadcastAsync(message with { Body = result }, receivers, token);
                await EndCoordinationAsync(message, token);
                await Parts.Channel.LeaveAsync(token);
            },
            cause => _context.Observer.Say(_context.Worker.Id, $"some workers may not have received the end of the job: {cause}"),
            cancellationToken
        );
    }
}
