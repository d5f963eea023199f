using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Privacy;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated;

/// <summary>
/// The top of a job: collects a round's updates, makes the next model of them as the job's optimizer says, scores it, and keeps a checkpoint after each round.
/// Steps: <c>initialize &gt;&gt; gather &gt;&gt; (aggregate &gt;&gt; evaluate &gt;&gt; commit)* &gt;&gt; finish</c>. What a round is, its kinds say.
/// </summary>
public abstract class TopAggregator : IRole
{
    // The job is over but for the last model's score: no worker should wait long for it.
    private static readonly TimeSpan LastScore = TimeSpan.FromMinutes(1);
    private readonly Checkpoints checkpoints;
    private readonly RoundHistory rounds;
    private readonly RoleContext context;
    private readonly PrivacyBudget? budget;
    private IChannel? channel;
    private ChannelInbox? inbox;
    private HeldScores? scores;
    private ModelWriter? writer;
    private IOwnUpdates? ownUpdates;
    private ServerStep? step;
    private ITrainer? trainer;
    private Dataset? evaluation;
    private ParameterSet? model;
    private ParameterSet? former;
    private IReadOnlyList<WorkerId> cohort = [];
    private string run = string.Empty;
    private int failures;
    private CollectedRound? collected;
    private bool isValid;
    private RoundResult? result;
    private string modelHash = string.Empty;
    private System.Diagnostics.Activity? trace;
    private Task committing = Task.CompletedTask;

    private protected TopAggregator(RoleContext context)
    {
        this.context = context;
        checkpoints = new Checkpoints(context.State, context.Worker.Id);
        rounds = new RoundHistory(checkpoints);
        budget = context.Job.Privacy is { } privacy ? new PrivacyBudget(privacy, PrivacyBudget.SamplingRateOf(context.Job) ?? 1) : null;
    }

    private protected RoleContext Context => context;

    private protected ServerStep Server => step!;

    /// <summary>True where a round has ended before this process began, or in it.</summary>
    private protected bool HasBegun => rounds.Count > 0;

    private RoundSpec Rounds => context.Job.Rounds;

    private bool IsOver => rounds.Count >= Rounds.Count || IsGivenUp || budget?.IsSpent(rounds) == true;

    // What is scored and handed out at the end; behind it may be what travels with it.
    private Span<float> Model => model!.Values[..trainer!.Layout.Length];

    private bool IsGivenUp => failures >= Rounds.MaxFailures;

    // A model that never moved is no result, however few rounds were asked for.
    private bool HasFailed => IsGivenUp || rounds.IsInVain;

    /// <inheritdoc/>
    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> new Tasklet("gather", GatherAsync)
        >> Loop.Until(() => IsOver, new Tasklet("aggregate", AggregateAsync) >> new Tasklet("evaluate", EvaluateAsync) >> new Tasklet("commit", CommitAsync))
        >> new Tasklet("finish", FinishAsync);

    /// <inheritdoc/>
    public virtual async ValueTask DisposeAsync()
    {
        try
        {
            await committing.IgnoreCancellationAsync();
        }
        catch (Exception error)
        {
            // The worker may have stopped for another reason before it saw this failure.
            BackgroundLog.Of(context, "storing the last round")(error);
        }

        if (inbox is not null)
        {
            await inbox.DisposeAsync();
        }

        trainer?.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Opens what collects; afterwards <see cref="Samples"/> and <see cref="Cohort"/> hold.</summary>
    private protected abstract void Open(ChannelInbox inbox, CancellationToken cancellationToken);

    /// <summary>Who should take part, as of now.</summary>
    private protected abstract IReadOnlyList<WorkerId> Cohort { get; }

    /// <summary>Samples the members announced, part of a checkpoint.</summary>
    private protected abstract Dictionary<string, long> Samples { get; }

    /// <summary>The last update of each worker that was counted, part of a checkpoint; null where a round's number tells.</summary>
    private protected virtual Dictionary<string, long>? Taken => null;

    /// <summary>Tells a coordinator that the job is over.</summary>
    private protected virtual Task EndCoordinationAsync(Message end, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Waits for those it cannot begin without.</summary>
    private protected abstract Task WaitForCohortAsync(CancellationToken cancellationToken);

    /// <summary>A round that ended before this process began.</summary>
    private protected virtual void Know(RoundResult round)
    {
        // Most kinds look ahead only.
    }

    /// <summary>Collects a round, and says whether it suffices for the next model.</summary>
    private protected abstract Task<(CollectedRound Collected, bool IsEnough)> CollectAsync(RoundTerms terms, OutgoingModel model, ParameterLayout layout, Task committed, CancellationToken cancellationToken);

    /// <summary>True where no model of a round is still on its way when the round is over.</summary>
    private protected virtual bool EndsSends => true;

    /// <summary>Makes the next model of what was collected.</summary>
    private protected abstract Task StepAsync(CollectedRound collected, ParameterSet model, ParameterSet next, CancellationToken cancellationToken);

    /// <summary>The fixed point of a round's sum.</summary>
    private protected abstract SumStep StepOf(int round);

    /// <summary>The changes that forget what a round was made of.</summary>
    private protected abstract IEnumerable<State.StateChange> Forget(CollectedRound collected, bool isEnough);

    /// <summary>True where the updates that have not come would be enough: none of them was refused.</summary>
    private protected abstract bool CanStillSucceed(CollectedRound collected);

    /// <summary>Why rounds in a row came to nothing, for whoever reads the job's end.</summary>
    private protected abstract string Shortage { get; }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        if (budget?.LargestReleases == 0)
        {
            throw new TopologyException($"privacy: not one round fits into epsilon {context.Job.Privacy!.Epsilon}, for the first spends {budget.EpsilonOf(1):0.###}; raise noise or epsilon");
        }

        trainer = await OpenModelAsync(cancellationToken);
        channel = context.ChannelOf(FunctionTags.Distribute);
        scores = HeldScores.For(context, channel);
        inbox = new ChannelInbox(channel, context.Time, scores);
        writer = new ModelWriter(context.DownCodecOf(channel));
        ownUpdates = Features.UpdatesOf(context.Job, trainer);
        step = new ServerStep(context.Job, trainer.Layout, ownUpdates);
        Open(inbox, cancellationToken);
        cohort = Cohort;

        var stored = await checkpoints.LoadAsync(step.Kept, step.Travel, cancellationToken);
        if (stored is not null && !MustBeginAnew(stored.Rounds))
        {
            (run, model, failures) = (stored.Checkpoint.Run, step.Resume(stored.Model), stored.Checkpoint.Failures);
            modelHash = model.ContentHash();
            stored.Rounds.ForEach(rounds.Add);
            if (stored.Held is { } held)
            {
                writer.Resume(held);
            }

            if (IsGivenUp && rounds.Count < Rounds.Count)
            {
                // Who resumes a job that was given up has repaired something: it deserves as many attempts as a new one.
                failures = 0;
            }

            foreach (var (worker, samples) in stored.Checkpoint.Samples)
            {
                Samples[worker] = samples;
            }

            foreach (var (worker, order) in stored.Checkpoint.Taken ?? [])
            {
                Taken?.Add(worker, order);
            }

            stored.Rounds.ForEach(Know);

            context.Observer.Say(context.Worker.Id, $"resuming after round {rounds.Count} of {Rounds.Count}");
            return;
        }

        run = Guid.NewGuid().ToString("n");

        // Where no round had a quorum, the model is still the one that the run began with.
        model = stored is null ? FirstModel(trainer) : step.Resume(stored.Model);
        modelHash = model.ContentHash();
        await SaveAsync(null, stored is null ? [] : checkpoints.Replace(stored.Checkpoint.Round, []), cancellationToken);
    }

    private ParameterSet FirstModel(ITrainer opened)
    {
        var first = new ParameterSet(Server.Travel);
        var values = first.Values[..opened.Layout.Length];
        opened.Initialize(context.Job.Seed);
        opened.Save(values);
        if (context.Start?.CopyTo(context.Job, opened.Layout, values) is { } why)
        {
            context.Observer.Say(context.Worker.Id, $"the model of the last run cannot be used, so this run starts from the seed: {why}");
        }

        return first;
    }

    private static bool IsInVain(List<RoundResult> rounds) => rounds.Count > 0 && rounds.TrueForAll(round => round.Outcome == RoundOutcome.NoQuorum);

    // Who resumes a job whose rounds are used up without a quorum has repaired something: there is no model to lose. What clients have spent of their privacy stays spent.
    private bool MustBeginAnew(List<RoundResult> former) => budget is null && former.Count >= Rounds.Count && IsInVain(former);

    private async Task<ITrainer> OpenModelAsync(CancellationToken cancellationToken)
    {
        var spec = context.Job.Model ?? throw new TopologyException($"job '{context.Job.Name}' names no model: add a section 'model', such as: model: {{ kind: softmax }}");
        evaluation = await EvaluationData.LoadAsync(context, cancellationToken);
        var shape = spec.Input ?? evaluation?.SampleShape ?? context.Description?.SampleShape;
        var classes = spec.Classes ?? evaluation?.ClassCount ?? context.Description?.Count;
        return shape is not null && classes is not null
            ? Features.OpenModel(context, spec, shape, classes.Value, context.Training)
            : throw new TopologyException($"{context.Worker.Id} does not know the model's shape: {(HeldScores.IsSecret(context.Job) ? "" : "write holdOut: 20% in a dataset, ")}name an 'evaluation' dataset, or give model.input{(spec.Classes is null ? " and model.classes" : "")}");
    }

    private async Task GatherAsync(CancellationToken cancellationToken)
    {
        await channel!.JoinAsync(new PeerCard(0), cancellationToken);
        if (!IsOver)
        {
            await WaitForCohortAsync(cancellationToken);
        }
    }

    private async Task AggregateAsync(CancellationToken cancellationToken)
    {
        var number = rounds.Count + 1;
        cohort = Cohort;
        var start = context.Time.GetTimestamp();
        var before = (channel as IMeteredChannel)?.Traffic ?? default;
        if (writer!.Held is not null || budget is not null)
        {
            // The checkpoint has it too, and it is about to change. Or its noise is drawn: a crash must not send a second model of the same updates after it.
            await committing;
        }

        var outgoing = writer.Next(model!, modelHash) with { Until = committing };
        trace = FlameEdgeTraces.Round(context.Job.Name.Value, number);
        var terms = new RoundTerms(run, number, outgoing.Base, StepOf(number))
        {
            Traceparent = trace?.Id,
            Update = UpdateForm.Of(Server.Update, Server.Travel),
        };
        var script = context.Replay?.Round(number);
        if (context.Replay is not null && script is null)
        {
            throw new TopologyException($"the result to replay has no round {number}: set rounds.count to at most {number - 1}");
        }

        using (var isOver = new CancellationTokenSource())
        {
            var scoring = ScoreFormerAsync(number, isOver.Token);
            try
            {
                (collected, isValid) = await CollectAsync(terms, outgoing, Server.Update, committing, cancellationToken);
            }
            finally
            {
                await isOver.CancelAsync();
                await scoring;
            }
        }

        await committing;
        cohort = collected.Cohort;
        if (!isValid && Rounds.WaitsForQuorum && context.Replay is null && CanStillSucceed(collected))
        {
            // What has come is stored: the same round begins again with it.
            throw new QuorumMissingException($"round {number} ended {Shortage}: {collected.Counted.Count} arrived. It is repeated when enough workers are online");
        }

        if (isValid)
        {
            // Not in place where the model of this round may itself still be on its way to somebody. The one before it is on nobody's, if sends end with their round.
            var next = outgoing.IsView ? former ?? new ParameterSet(model!.Layout) : model!;
            await StepAsync(collected, model!, next, cancellationToken);
            former = outgoing.IsView && EndsSends ? model : null;
model = next;
        }

        failures = isValid ? 0 : failures + 1;
        modelHash = model!.ContentHash();
        var after = (channel as IMeteredChannel)?.Traffic ?? default;
        result = new RoundResult
        {
            Round = number,
            Outcome = isValid ? RoundOutcome.Completed : RoundOutcome.NoQuorum,
            TrainingLoss = collected.TrainingLoss,
            Norm = ParameterMath.Norm(Model),
            Epsilon = SpentWith(isValid),
            Samples = collected.Samples,
            Seconds = context.Time.GetElapsedTime(start).TotalSeconds,
            BytesUp = after.Received - before.Received,
            BytesDown = after.Sent - before.Sent,
            UpdateBytes = collected.UpdateBytes,
            ModelBytes = collected.ModelBytes,
            Base = terms.Base,
            Model = modelHash,
            StepExponent = terms.Step.Exponent,
            WeightLimit = terms.Step.WeightLimit,
            Verdicts = script is { Outcome: RoundOutcome.NoQuorum } ? script.Verdicts : UnheardWorkers.AddTo(collected.Verdicts(inbox!.Present.Keys.ToHashSet(), Rounds.Deadline), context),
        };
    }

    private double? SpentWith(bool isReleased) =>
        budget?.EpsilonOf(budget.ReleasesOf(rounds) + (isReleased || context.Job.Privacy?.Kind == PrivacySpec.Client ? 1 : 0));

    private async Task EvaluateAsync(CancellationToken cancellationToken)
    {
        if (evaluation is null)
        {
            return;
        }

        trainer!.Load(Model);
        var score = await context.Compute.RunAsync(context.Training.Threads, () => trainer.Evaluate(evaluation, cancellationToken), cancellationToken);
        result = result!.With(score, context.Description);
    }

    // Devices score the model that they are about to train: the one that the round before ended with.
    private async Task ScoreFormerAsync(int number, CancellationToken isOver)
    {
        if (scores is not null && rounds.Count > 0 && await scores.GatherAsync(run, number, isOver) is { } score)
        {
            rounds[^1] = rounds[^1].With(score, context.Description);
            context.Observer.RoundScored(context.Worker.Id, rounds[^1]);
        }
    }

    private async Task ScoreLastAsync(CancellationToken cancellationToken)
    {
        if (scores is null || rounds is not [.., { EvaluationRows: null, Accuracy: null }])
        {
            return;
        }

        var outgoing = writer!.Next(model!, modelHash);
        var terms = new RoundTerms(run, rounds.Count + 1, outgoing.Base, StepOf(rounds.Count + 1));
        if (await scores.AskAsync(terms.Head(LastScore, null), terms.Round, outgoing.Whole.Value, LastScore, cancellationToken) is { } score)
        {
            rounds[^1] = rounds[^1].With(score, context.Description);
            await SaveAsync(rounds[^1], [], cancellationToken);
            context.Observer.RoundScored(context.Worker.Id, rounds[^1]);
        }
    }

    // The next model is on its way while this round is being written; the channel holds its last piece back until it is, so that nobody acts on what a crash would undo.
    private Task CommitAsync(CancellationToken cancellationToken)
    {
        CrashPoint.Reach("round-aggregated");
        var round = result!;
var forgotten = Forget(collected!, isValid).ToList();
var traced = trace;
        if (rounds.Count > 0)
        {
            rounds[^1] = rounds[^1].AsFormer();
            forgotten.AddRange(scores is null ? [] : [checkpoints.Again(rounds[^1])]);
        }

        rounds.Add(round);
        committing = Task.Run(WriteAsync, CancellationToken.None);
        return Task.CompletedTask;

        async Task WriteAsync()
        {
            await SaveAsync(round, forgotten, cancellationToken);
            traced?.Dispose();
            context.Observer.RoundEnded(context.Worker.Id, round);
        }
    }

    private async Task SaveAsync(RoundResult? round, IEnumerable<State.StateChange> also, CancellationToken cancellationToken)
    {
        var blob = await StoreAsync(step!.Keep(model!));
        var held = writer!.Held is { } set ? await StoreAsync(set) : null;
        CrashPoint.Reach("model-stored");
        var checkpoint = new Checkpoint { Run = run, Round = rounds.Count, Blob = blob, Held = held, Samples = new(Samples, StringComparer.Ordinal), Taken = Taken is { } taken ? new(taken, StringComparer.Ordinal) : null, Failures = failures };
        await checkpoints.SaveAsync(checkpoint, round, also, cancellationToken);

        async Task<string> StoreAsync(ParameterSet values) =>
            await context.State.BlobsOf(context.Worker.Id).PutAsync(ModelWriter.Encode(UpdateCodec.Plain, values), cancellationToken);
    }

    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        await committing;
        await ScoreLastAsync(cancellationToken);
        var divergence = rounds.Count == 0 ? null : Divergence.Of(rounds[^1], evaluation, context.Description, context.Job.Training.LearningRate);
        var reason = HasFailed ? divergence ?? (IsGivenUp ? $"{failures} rounds in a row ended {Shortage}" : $"no round had a quorum: the last of {rounds.Count} ended {Shortage}")
            : rounds.Count < Rounds.Count ? $"the privacy budget allows no further round: ε is {SpentWith(false):0.###} of {context.Job.Privacy?.Epsilon:0.###} after {rounds.Count} of {Rounds.Count}"
            : null;
        IReadOnlyList<string> doubts = HasFailed ? []
            : divergence is not null ? [divergence]
            : ModelDoubts.Of(context, rounds.Count == 0 ? null : rounds[^1]);
        var state = HasFailed ? "failed" : "completed";
        trainer!.Load(Model);
        var end = Server.Travel == trainer.Layout ? model! : new ParameterSet(trainer.Layout, Model.ToArray());
        var all = await rounds.AllAsync(cancellationToken);
        var ended = new JobEnd(run, state, ModelDoubts.After(reason, doubts), all, end, trainer as IModelExporter)
        {
            Description = context.Description,
            Data = context.Data,
            Doubts = doubts,
            Importance = ownUpdates?.ImportanceOf(context.Description),
        };
        context.Observer.JobEnded(context.Worker.Id, ended);
        CrashPoint.Reach("job-ended");
        await SayGoodbyeAsync(new EndHead(run, state, reason), cancellationToken);
        if (HasFailed)
        {
            throw new JobFailedException(divergence ?? $"{reason}. Look at the verdicts, then lower rounds.quorum, raise rounds.deadline or repair the workers, and go on with --resume.");
        }
    }

    // Whoever is away learns of the end from the job's retained state.
    private Task SayGoodbyeAsync(EndHead end, CancellationToken cancellationToken)
    {
        var head = FederatedJson.Write(end, FederatedJson.Default.EndHead);
        var message = new Message { Kind = MessageKind.End, Round = rounds.Count, Head = head };
        return Farewell.SendAsync(
            Farewell.Long,
            context.Time,
            async token =>
            {
                await channel!.BroadcastAsync(message, cohort.Count, token);
                await EndCoordinationAsync(message, token);
                await channel.LeaveAsync(token);
            },
            cause => context.Observer.Say(context.Worker.Id, $"some workers may not have heard that the job is over: {cause}"),
            cancellationToken);
    }
}
