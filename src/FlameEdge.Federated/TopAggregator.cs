using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Privacy;
using FlameEdge.Federated.Stopping;
using FlameEdge.Methods;
using FlameEdge.Models;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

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
    // Only the last model's score is left, so workers should not wait long for it.
    private static readonly TimeSpan s_lastScore = TimeSpan.FromMinutes(1);
    private readonly Checkpoints _checkpoints;
    private readonly RoundHistory _rounds;
    private readonly RoleContext _context;
    private readonly PrivacyBudget? _budget;
    private readonly StartScoring _start;
    private IChannel? _channel;
    private ChannelInbox? _inbox;
    private HeldScores? _scores;
    private TrafficLedger? _traffic;
    private RoundCosts? _costs;
    private ModelWriter? _writer;
    private IOwnUpdates? _ownUpdates;
    private ServerStep? _step;
    private EarlyStop? _stop;
    private ITrainer? _trainer;
    private ModuleTensors? _module;
    private Dataset? _evaluation;
    private ParameterSet? _model;
    private ParameterSet? _former;
    private IReadOnlyList<WorkerId> _cohort = [];
    private string _run = string.Empty;
    private int _failures;
    private CollectedRound? _collected;
    private bool _isValid;
    private RoundResult? _result;
    private string _modelHash = string.Empty;
    private System.Diagnostics.Activity? _trace;
    private Task _committing = Task.CompletedTask;

    private protected TopAggregator(RoleContext context)
    {
        _context = context;
        _checkpoints = new Checkpoints(context.State, context.Worker.Id);
        _rounds = new RoundHistory(_checkpoints);
        _start = new StartScoring(context);
        _budget = context.Job.Privacy is { } privacy ? new PrivacyBudget(privacy, PrivacyBudget.SamplingRateOf(context.Job) ?? 1) : null;
    }

    private protected RoleContext Context => _context;

    private protected ServerStep Server => _step!;

    /// <summary>True if at least one round has ended, in this process or before a restart.</summary>
    private protected bool HasBegun => _rounds.Count > 0;

    private RoundSpec Rounds => _context.Job.Rounds;

    private bool IsOver =>
        _rounds.Count >= Rounds.Count || IsGivenUp || LacksSums || _budget?.IsSpent(_rounds) == true || _stop?.IsOver == true;

    // The model itself, which is scored and returned at the end. The optimizer's shared values may follow it in the buffer.
    private Span<float> Model => _model!.Values[.._trainer!.Layout.Length];

    private LearningMethod Method => _context.Job.Method;

    private bool IsGivenUp => _failures >= Rounds.MaxFailures;

    // A job whose model never changed has failed, however few rounds it has.
    private bool HasFailed => IsGivenUp || _rounds.HasOnlyFailedRounds || LacksSums;

    private bool LacksSums => Method.NeedsEveryRound && _rounds.Completed < _rounds.Count;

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
        try
        {
            await _committing.IgnoreCancellationAsync();
        }
        catch (Exception error)
        {
            // The worker may have stopped for another reason before it saw this failure.
            BackgroundLog.Of(_context, "storing the last round")(error);
        }

        if (_inbox is not null)
        {
            await _inbox.DisposeAsync();
        }

        _trainer?.Dispose();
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
        if (_budget?.LargestReleases == 0)
        {
            throw new TopologyException(
                $"privacy: no round fits into epsilon {_context.Job.Privacy!.Epsilon}, "
                    + $"because the first round spends {_budget.EpsilonOf(1):0.###}; raise noise or epsilon"
            );
        }

        (_trainer, _evaluation) = await TopModel.OpenAsync(_context, cancellationToken);
        _module = ModuleTensors.ForCheckpoint(_context.Job.Model, _trainer);
        _channel = _context.ChannelOf(FunctionTags.Distribute);
        _scores = HeldScores.For(_context, _channel);
        _traffic = TrafficLedger.Above(_context, _channel);
        _costs = new RoundCosts(_context, _channel.Endpoint.Channel);
        _inbox = new ChannelInbox(_channel, _context.Time, _scores, _traffic);
        _writer = new ModelWriter(_context.DownCodecOf(_channel));
        _ownUpdates = Features.UpdatesOf(_context.Job, _trainer, _context.Description);
        _step = new ServerStep(_context.Job, _trainer.Layout, _ownUpdates);
        _stop = new EarlyStop(_context, _checkpoints, _rounds, _step.Kept);
        Open(_inbox, cancellationToken);
        _cohort = Cohort;

        var stored = await _checkpoints.LoadAsync(_step.Kept, _step.Travel, cancellationToken);
        if (stored is not null && !MustBeginAnew(stored.Rounds))
        {
            stored = await _stop.ResumeAsync(stored, cancellationToken);
            (_run, _model, _failures) = (stored.Checkpoint.Run, _step.Resume(stored.Model), stored.Checkpoint.Failures);
            _modelHash = _model.ContentHash();
            stored.Rounds.ForEach(_rounds.Add);
            _start.Resume(stored.Checkpoint);
            if (stored.Held is { } held)
            {
                _writer.Resume(held);
            }

            if (IsGivenUp && _rounds.Count < Rounds.Count)
            {
                // A user who resumes a failed job has probably repaired something, so the job gets as many attempts as a new one.
                _failures = 0;
            }

            foreach (var (worker, samples) in stored.Checkpoint.Samples)
            {
                Samples[worker] = samples;
            }

            foreach (var (worker, order) in stored.Checkpoint.Taken ?? [])
            {
                Taken?.Add(worker, order);
            }

            stored.Rounds.ForEach(AddEarlierRound);

            _context.Observer.Say(_context.Worker.Id, $"resuming after round {_rounds.Count} of {Rounds.Count}");
            return;
        }

        _run = Guid.NewGuid().ToString("n");
        _stop.Begin(hasRows: _evaluation is not null, getsScores: _scores is not null);

        // If no stored round had a quorum, the stored model is still the one that the run began with.
        _model = stored is null || Method.NeedsEveryRound ? TopModel.First(_context, _trainer, _step.Travel) : _step.Resume(stored.Model);
        _modelHash = _model.ContentHash();
        var continues = stored is null ? _context is { Start: not null, StartDoubts: [] } : stored.Checkpoint.Start is not null;
        await _start.BeginAsync(continues, _trainer, _model.Memory, _evaluation, cancellationToken);
        await SaveAsync(null, stored is null ? [] : _checkpoints.Replace(stored.Checkpoint.Round, []), cancellationToken);
    }

    private static bool HasOnlyFailedRounds(List<RoundResult> rounds) =>
        rounds.Count > 0 && rounds.TrueForAll(round => round.Outcome == RoundOutcome.NoQuorum);

    // A resumed job that used up its rounds without any quorum starts again, because there is no model to lose. This excludes jobs with
    // privacy, whose spent budget stays spent.
    private bool MustBeginAnew(List<RoundResult> former) =>
        Method.NeedsEveryRound
            ? former.Exists(static round => round.Outcome == RoundOutcome.NoQuorum)
            : _budget is null && former.Count >= Rounds.Count && HasOnlyFailedRounds(former);

    private async Task GatherAsync(CancellationToken cancellationToken)
    {
        await _channel!.JoinAsync(new PeerCard(0), cancellationToken);

        // A run that is resumed after its last round has started its loops again, and they need the result.
        if (!IsOver || (Method.RunsUserCode && _context.HasAllData))
        {
            await WaitForCohortAsync(cancellationToken);
        }

        if (_start.MustAskAgain && _scores is not null)
        {
            // The writer of the rounds must not take this model for one that the workers hold.
            var first = new ModelWriter(_context.DownCodecOf(_channel)).Next(_model!, _modelHash);
            await _start.AskAgainAsync(_scores, new(_run, 0, first.Base, StepOf(1)), first, cancellationToken);
        }
    }

    private async Task AggregateAsync(CancellationToken cancellationToken)
    {
        await BeginLastRoundsAsync(cancellationToken);
        var number = _rounds.Count + 1;
        _cohort = Cohort;
        var start = _context.Time.GetTimestamp();
        if (_writer!.Held is not null || _budget is not null)
        {
            // Waits for the checkpoint in two cases. First, the checkpoint includes the workers' copy of the model, which is about to
            // change. Second, noise was drawn, and a crash must not release a second model from the same updates.
            await _committing;
        }

        var outgoing = _writer.Next(_model!, _modelHash) with { Until = _committing };
        _trace = FlameEdgeTraces.Round(_context.Job.Name.Value, number);
        var terms = TermsOf(number, outgoing);
        var script = _context.Replay?.Round(number);
        if (_context.Replay is not null && script is null)
        {
            throw new TopologyException($"the result to replay has no round {number}: set rounds.count to at most {number - 1}");
        }

        using (var isOver = new CancellationTokenSource())
        {
            var scoring = ScoreFormerAsync(number, isOver.Token);
            try
            {
                (_collected, _isValid) = await CollectAsync(terms, outgoing, Server.Update, _committing, cancellationToken);
            }
            finally
            {
                await isOver.CancelAsync();
                await scoring;
            }
        }

        await _committing;
        _cohort = _collected.Cohort;
        ThrowIfRoundMustRepeat(number, _collected);
        _stop!.Judge(isStored: true); // Trainers have now scored the previous round.
        if (_isValid)
        {
            await AdvanceModelAsync(_collected, outgoing, cancellationToken);
        }

        _failures = _isValid ? 0 : _failures + 1;
        _modelHash = _model!.ContentHash();
        var traffic = _traffic!.Take();
        var own = traffic.First(entry => entry.Worker == _context.Worker.Id.Value && entry.Channel == _channel!.Endpoint.Channel.Value);
        var result = new RoundResult
        {
            Round = number,
            Outcome = _isValid ? RoundOutcome.Completed : RoundOutcome.NoQuorum,
            TrainingLoss = _collected.TrainingLoss,
            Norm = ParameterMath.Norm(Model),
            Epsilon = SpentWith(_isValid),
            Samples = _collected.Samples,
            Seconds = _context.Time.GetElapsedTime(start).TotalSeconds,
            BytesUp = own.Received,
            BytesDown = own.Sent,
            UpdateBytes = _collected.UpdateBytes,
            ModelBytes = _collected.ModelBytes,
            Base = terms.Base,
            Model = _modelHash,
            StepExponent = terms.Step.Exponent,
            WeightLimit = terms.Step.WeightLimit,
            Verdicts = script is { Outcome: RoundOutcome.NoQuorum }
                ? script.Verdicts
                : UnheardWorkers.AddTo(_collected.Verdicts(_inbox!.Present.Keys.ToHashSet(), Rounds.Deadline), _context),
        };
        _result = _costs!.AddTo(result, HasBegun ? _rounds[^1] : null, traffic, _rounds.Seconds);
    }

    private async Task BeginLastRoundsAsync(CancellationToken cancellationToken)
    {
        if (!_stop!.AreLastRoundsDue)
        {
            return;
        }

        await _committing;
        if (await _stop.BeginLastRoundsAsync(cancellationToken) is { } best)
        {
            // The best model is not one round's change away from the model that the workers hold.
            _writer = new ModelWriter(_context.DownCodecOf(_channel!));
            _model = Server.Resume(best);
            _modelHash = _model.ContentHash();
        }
    }

    private async Task AdvanceModelAsync(CollectedRound collected, OutgoingModel outgoing, CancellationToken cancellationToken)
    {
        // The model is not changed in place while it may still be in transit. The previous model's buffer is free if sends end with
        // their round.
        var next = outgoing.IsView ? _former ?? new ParameterSet(_model!.Layout) : _model!;
        await StepAsync(collected, _model!, next, cancellationToken);
        _trainer!.Layout.KeepVariancesPositive(next.Values);
        _former = outgoing.IsView && EndsSends ? _model : null;
        _model = next;
    }

    private RoundTerms TermsOf(int number, OutgoingModel outgoing) =>
        new(_run, number, outgoing.Base, StepOf(number) with { Statistics = _trainer!.Layout.Statistics })
        {
            Traceparent = _trace?.Id,
            Update = UpdateForm.Of(Server.Update, Server.Travel),
            WithHeldOut = _stop!.LearnsHeldOut,
        };

    private void ThrowIfRoundMustRepeat(int number, CollectedRound collected)
    {
        if (!_isValid && Rounds.WaitsForQuorum && _context.Replay is null && CanStillSucceed(collected))
        {
            // The received updates are stored, so the repeated round starts with them.
            throw new QuorumMissingException(
                $"round {number} ended {Shortage}: {collected.Counted.Count} arrived. It is repeated when enough workers are online"
            );
        }
    }

    private double? SpentWith(bool isReleased) =>
        _budget?.EpsilonOf(_budget.ReleasesOf(_rounds) + (isReleased || _context.Job.Privacy?.Kind == PrivacySpec.Client ? 1 : 0));

    private async Task EvaluateAsync(CancellationToken cancellationToken)
    {
        if (_evaluation is null || _stop!.LearnsHeldOut)
        {
            return;
        }

        _trainer!.Load(Model);
        var score = await _context.Compute.RunAsync(
            _context.Training.Threads,
            () => _trainer.Evaluate(_evaluation, _context.Floor, cancellationToken),
            cancellationToken
        );
        _result = _result!.With(score, _context.Description);
    }

    // Trainers score the model that they are about to train, which is the result of the previous round.
    private async Task ScoreFormerAsync(int number, CancellationToken isOver)
    {
        if (_scores is null || _stop!.LearnsHeldOut || await _scores.GatherAsync(_run, number, isOver) is not { } score)
        {
            return;
        }

        if (_rounds.Completed == 0)
        {
            _start.Take(score);
        }

        if (_rounds.Count > 0)
        {
            _rounds[^1] = _rounds[^1].With(score, _context.Description);
            ReportScore();
        }
    }

    private void ReportScore() => _context.Observer.RoundScored(_context.Worker.Id, _rounds[^1] with { Start = _start.Score });

    private async Task ScoreLastAsync(CancellationToken cancellationToken)
    {
        if (_scores is null || LacksSums || _stop!.LearnsHeldOut || _rounds is not [.., { EvaluationRows: null, Accuracy: null }])
        {
            return;
        }

        var outgoing = _writer!.Next(_model!, _modelHash);
        var terms = new RoundTerms(_run, _rounds.Count + 1, outgoing.Base, StepOf(_rounds.Count + 1));
        var needed = Method.TimeToScore(Rounds.Deadline);
        var wait = needed > s_lastScore ? needed : s_lastScore;
        if (await _scores.AskAsync(terms.Head(wait, null), terms.Round, outgoing.Whole.Value, wait, cancellationToken) is { } score)
        {
            _rounds[^1] = _rounds[^1].With(score, _context.Description);
            await SaveAsync(_rounds[^1], [], cancellationToken);
            ReportScore();
        }
    }

    // The next model is sent while this round is being stored. The channel holds back its last piece until then, so that no worker acts on
    // a round that a crash would undo.
    private Task CommitAsync(CancellationToken cancellationToken)
    {
        CrashPoint.Reach("round-aggregated");
        var round = _result!;
        var forgotten = Forget(_collected!, _isValid).ToList();
        var traced = _trace;
        if (_rounds.Count > 0)
        {
            _rounds[^1] = _rounds[^1].AsFormer();
            forgotten.AddRange(_scores is null && _stop!.Reopened != _rounds.Count ? [] : [_checkpoints.Again(_rounds[^1])]);
        }

        _rounds.Add(round);
        _stop!.Judge(isStored: false);
        _committing = Task.Run(WriteAsync, CancellationToken.None);
        return Task.CompletedTask;

        async Task WriteAsync()
        {
            await SaveAsync(round, forgotten, cancellationToken);
            traced?.Dispose();
            _context.Observer.RoundEnded(_context.Worker.Id, round with { Start = _start.Score });
            await _context.LearnedAsync(cancellationToken);
        }
    }

    private async Task SaveAsync(RoundResult? round, IEnumerable<State.StateChange> also, CancellationToken cancellationToken)
    {
        var blob = await StoreAsync(_step!.Keep(_model!));
        var held = _writer!.Held is { } set ? await StoreAsync(set) : null;
        CrashPoint.Reach("model-stored");
        var checkpoint = new Checkpoint
        {
            Run = _run,
            Round = _rounds.Count,
            Blob = blob,
            Held = held,
            Samples = new(Samples, StringComparer.Ordinal),
            Taken = Taken is { } taken ? new(taken, StringComparer.Ordinal) : null,
            Failures = _failures,
            Start = _start.Score,
            Module = _module,
            Stop = _stop!.Stored(blob),
            LastRounds = _stop.Last,
        };
        await _checkpoints.SaveAsync(checkpoint, round, also, cancellationToken);

        async Task<string> StoreAsync(ParameterSet values) =>
            await _context.State.BlobsOf(_context.Worker.Id).PutAsync(ModelWriter.Encode(UpdateCodec.Plain, values), cancellationToken);
    }

    private async Task ReturnToBestAsync(CancellationToken cancellationToken)
    {
        if (HasFailed)
        {
            return;
        }

        if (_stop!.LearnsHeldOut)
        {
            _stop.KeepBestScores();
        }
        else if (await _stop.ChooseAsync(cancellationToken) is { } best)
        {
            _model = Server.Resume(best);
        }
        else
        {
            return;
        }

        await SaveAsync(_rounds[^1], [], cancellationToken);
        ReportScore();
    }

    private async Task ScoreSitesAsync(CancellationToken cancellationToken)
    {
        if (
            _rounds is [.., { EvaluationRows: not null } last]
            && _evaluation is { Parts.Count: > 1 }
            && (_stop!.LearnsHeldOut ? await _stop.BestAsync(cancellationToken) : _model) is { } scored
        )
        {
            _trainer!.Load(scored.Values[.._trainer.Layout.Length]);
            _rounds[^1] = await _context.Compute.RunAsync(
                _context.Training.Threads,
                () => SiteScores.AddTo(last, _trainer, _evaluation, cancellationToken),
                cancellationToken
            );
        }
    }

    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        await _committing;
        await ScoreLastAsync(cancellationToken);
        await ReturnToBestAsync(cancellationToken);
        await ScoreSitesAsync(cancellationToken);
        await _context.FlushStateAsync();
        var divergence = _rounds.Count == 0 ? null : Divergence.Of(_context, _rounds[^1], _evaluation);
        var hasFailed = HasFailed || (_rounds is [.., var last] && Divergence.FailureOf(_context, last, _evaluation) is not null);
        var reason =
            hasFailed
                ? divergence
                    ?? (
                        LacksSums ? $"the model needs the sums of each round, but round {_rounds.Count} ended {Shortage}"
                        : IsGivenUp ? $"{_failures} rounds in a row ended {Shortage}"
                        : $"no round had a quorum: the last of {_rounds.Count} ended {Shortage}"
                    )
            : _budget is not null && _rounds.Count < Rounds.Count
                ? $"the privacy budget allows no further round: ε is {_budget.EpsilonOf(_budget.ReleasesOf(_rounds)):0.###} "
                    + $"of {_context.Job.Privacy?.Epsilon:0.###} after {_rounds.Count} of {Rounds.Count}"
            : _stop!.Reason;
        var all = await _rounds.AllAsync(cancellationToken);
        IReadOnlyList<string> doubts =
            hasFailed ? []
            : divergence is not null ? [divergence]
            :
            [
                .. UncountedWorkers.Doubts(_context, all),
                .. RoundCosts.Doubts(all),
                .. ModelDoubts.Of(_context, HasBegun ? _rounds[^1] : null, _start.Score),
            ];
        var state = hasFailed ? "failed" : "completed";
        var end = Server.Travel == _trainer!.Layout ? _model! : new ParameterSet(_trainer.Layout, Model.ToArray());
        var ended = new JobEnd(_run, state, ModelDoubts.After(reason, doubts), all, end, TopModel.ExporterOf(_context.Job, _trainer, end))
        {
            Description = LastRounds.Mark(_context.Description, _stop!.Last),
            Data = _context.Data,
            Doubts = doubts,
            HasDiverged = hasFailed && divergence is not null,
            Delays = RoundDelays.Of(_context, all),
            Start = _start.Score,
            Importance = _ownUpdates?.ImportanceOf(_context.Description),
        };
        _context.Observer.JobEnded(_context.Worker.Id, ended);
        CrashPoint.Reach("job-ended");
        var result = Method.RunsUserCode && !hasFailed ? ModelWriter.Encode(UpdateCodec.Plain, end) : default;
        await BroadcastEndAsync(new EndHead(_run, state, reason), result, cancellationToken);
        if (hasFailed)
        {
            throw new JobFailedException(
                divergence
                    ?? $"{reason}. Look at the verdicts, then lower rounds.quorum, raise rounds.deadline or repair the workers, and go on with --resume."
            );
        }
    }

    // Offline workers learn of the end from the job's retained state.
    private Task BroadcastEndAsync(EndHead end, ReadOnlySequence<byte> result, CancellationToken cancellationToken)
    {
        var head = FederatedJson.Write(end, FederatedJson.Default.EndHead);
        var message = new Message
        {
            Kind = MessageKind.End,
            Round = _rounds.Count,
            Head = head,
        };
        return Farewell.SendAsync(
            Farewell.LimitOf(Farewell.Long, result, Rounds),
            _context.Time,
            async token =>
            {
                var receivers = result.IsEmpty ? _cohort.Count : Math.Max(_cohort.Count, _channel!.Peers.Count);
                await _channel!.BroadcastAsync(message with { Body = result }, receivers, token);
                await EndCoordinationAsync(message, token);
                await _channel.LeaveAsync(token);
            },
            cause => _context.Observer.Say(_context.Worker.Id, $"some workers may not have received the end of the job: {cause}"),
            cancellationToken
        );
    }
}
