using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated;

/// <summary>Fetches the model, trains on its own data, and sends the change, round after round. Steps: <c>initialize >> (fetch >> train >> keep >> upload)* >> leave</c>.</summary>
/// <seealso href="https://arxiv.org/abs/1602.05629">McMahan et al. 2017, algorithm 1, ClientUpdate</seealso>
public partial class SynchronousTrainer(RoleContext context) : IRole
{
    private readonly List<TrainerPart> parts = [];
    private Outbox? outbox;
    private LocalModel? local;
    private CarriedVectors? carried;
    private AggregatorChoice? aggregator;
    private ModelFeed? feed;
    private ModelReader? reader;
    private UpdateWriter? writer;
    private UpdateSender? sender;
    private LocalRound? round;

    /// <summary>The context this worker runs in.</summary>
    protected RoleContext Context { get; } = context;

    /// <summary>What the training of this round changed, before it is sent. A step of your own after <c>train</c> may alter it.</summary>
    protected ParameterSet? Change { get; private set; }

    /// <inheritdoc/>
    public virtual Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> Loop.Until(() => feed?.End is not null, new Tasklet("fetch", FetchAsync) >> new Tasklet("train", TrainAsync) >> new Tasklet("keep", KeepAsync) >> new Tasklet("upload", UploadAsync))
        >> new Tasklet("leave", LeaveAsync);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await (feed?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (aggregator?.DisposeAsync() ?? ValueTask.CompletedTask);
        foreach (var part in parts)
        {
            await part.DisposeAsync();
        }

        local?.Dispose();
        GC.SuppressFinalize(this);
    }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        var channel = Context.ChannelOf(FunctionTags.Fetch);
        aggregator = Features.AggregatorOf(Context, channel);
        local = await LocalModel.OpenAsync(Context, cancellationToken);
        await foreach (var part in Features.OfTrainer(local, channel, cancellationToken))
        {
            if (part is not null)
            {
                parts.Add(part);
            }
        }

        carried = new CarriedVectors([.. local.Step.State, .. parts.SelectMany(part => part.Carried)]);
        Change = new ParameterSet(local.Update);
        feed = new ModelFeed(channel, Context.Time, LogVerdict, message => parts.ForEach(part => part.Hear(message)), aggregator.Review);
        reader = new ModelReader(Context.DownCodecOf(channel));
        var state = StateOfUpdates(Context.UpCodecOf(channel).KeepsError || !carried.IsEmpty);
        outbox = new Outbox(state, Context.Worker.Id);
        writer = new UpdateWriter(Context.UpCodecOf(channel), state, Context.Worker.Id);
        sender = new UpdateSender(Context, channel);
        await aggregator.JoinAsync(new PeerCard(local.WeightOf(local.Rows.Count)), cancellationToken);
    }

    // Also a simulation stores an update that the next one builds on, or whose noise the privacy ledger has counted.
    private IStateStore StateOfUpdates(bool isCarriedOn) =>
        Context.Simulation is null || isCarriedOn || Context.Job.Privacy?.Kind == PrivacySpec.Client
            ? Context.State
            : new MemoryStateStore();

    private async Task<Flow> FetchAsync(CancellationToken cancellationToken)
    {
        var rounds = Context.Job.Rounds;
        aggregator!.Rest();
        var request = await feed!.NextAsync(rounds.Patience, (rounds.Deadline * 2) + rounds.Patience, cancellationToken);
        aggregator.Work();
        if (request is null)
        {
            return Flow.Leave;
        }

        round = new LocalRound(request, feed.Superseded) { Seed = local!.SeedOf(request.Round, request.Head.Ticket, request.Head.Plan), Change = Change! };
        return Flow.Next;
    }

    private async Task<Flow> TrainAsync(CancellationToken cancellationToken)
    {
        if (aggregator!.HolderOf(round!.Terms.Run, round.Number) is { } holder && holder != round.Request.From)
        {
            // Another replica may have this round's update. Only the aggregator above can allow a second copy, because it detects both.
            if (round.Terms.Takeover?.Replaces(holder.Value) != true)
            {
                return Flow.Again;
            }

            await aggregator.RebindAsync(round.Terms.Run, round.Number, round.Request.From, cancellationToken);
        }

        if (await outbox!.FindAsync(round.Terms, round.Number, cancellationToken) is { } kept)
        {
            round.Head = kept.Entry.Head;
round.Body = kept.Body;
round.IsRepeated = true;
            return Flow.Next;
        }

        if (!await TryReadAsync(round, cancellationToken))
        {
            return Flow.Again;
        }

        foreach (var part in parts)
        {
            await part.ReceiveAsync(round, cancellationToken);
        }

        return !round.Terms.ScoreOnly && await TryLearnAsync(round, cancellationToken) ? Flow.Next : Flow.Again;
    }

    private async Task<bool> TryReadAsync(LocalRound round, CancellationToken cancellationToken)
    {
        try
        {
            if (reader!.TryRead(round.Terms, round.Request.Arrived.Message.Body, local!.Step.Travel) is { } received)
            {
                round.Received = received.Memory;
                parts.ForEach(part => part.Check(round));
                return true;
            }

            feed!.Finish(round.Request);
            await sender!.AskAsync(round.Request.From, round.Number, round.Superseded, cancellationToken);
        }
        catch (PayloadException error)
        {
            LogUnreadable(Context.Logger, Context.Worker.Id.Value, round.Number, error.Message);
        }

        return false;
    }

    private async Task<bool> TryLearnAsync(LocalRound round, CancellationToken cancellationToken)
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(round.Superseded, cancellationToken);
        try
        {
            if (!carried!.IsEmpty)
            {
                carried.Load(await writer!.CarriedAsync(round.Terms.Run, round.Number, round.Terms.Ticket, cancellationToken));
            }

            using var trace = FlameEdgeTraces.Step("train", round.Terms.Traceparent, Context.Job.Name.Value, Context.Worker.Id.Value, round.Number);
            round.BeganAt = Context.Time.GetTimestamp();
            var result = await Context.Compute.RunAsync(Context.Training.Threads, () => Train(round, 0, both.Token), both.Token);
            TrainingMetrics.Record(Context, Context.Time.GetElapsedTime(round.BeganAt));
            round.Head = round.Head with
            {
                Trained = aggregator!.IsCoordinated ? Context.Time.GetElapsedTime(round.BeganAt).TotalSeconds : round.Head.Trained,
                Samples = local!.WeightOf(result.Samples),
                Loss = double.IsFinite(result.Loss) ? result.Loss : null,
                Traceparent = trace?.Id,
            };
            CrashPoint.Reach("trained");
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    // The parts from outside in, then the engine.
    private TrainingResult Train(LocalRound round, int depth, CancellationToken cancellationToken) => depth < parts.Count
        ? parts[depth].Train(round, () => Train(round, depth + 1, cancellationToken), cancellationToken)
        : local!.Trainer.Train(local.Rows, round.Seed, cancellationToken);

    private async Task<Flow> KeepAsync(CancellationToken cancellationToken)
    {
        if (round!.IsRepeated)
        {
            return Flow.Next;
        }

        foreach (var part in parts)
        {
            if (!await part.ReleaseAsync(round, cancellationToken))
            {
                return Flow.Leave;
            }
        }

        (round.Receiver, var bound) = aggregator!.Bind(round.Terms.Run, round.Number, round.Request.From);
        (round.Body, var kept) = await writer!.WriteAsync(round.Number, round.Head, round.Change, null, carried!.Save(), bound, cancellationToken);
        round.Kept = ReachAsync(kept);
        return Flow.Next;

        static async Task ReachAsync(Task kept)
        {
            await kept;
            CrashPoint.Reach("update-kept");
        }
    }

    // The update travels while it is being kept; the channel holds its last piece back until it is.
    private async Task UploadAsync(CancellationToken cancellationToken)
    {
        feed!.BeginUpload();
        bool isSent;
        try
        {
            isSent = await SendAsync(round!, 0, cancellationToken);
        }
        finally
        {
            await round!.Kept;
        }

        if (isSent)
        {
            CrashPoint.Reach("update-sent");
            return;
        }

        // A piece of it may still be under way, so the next change is written elsewhere.
        Change = new ParameterSet(Change!.Layout);
        writer!.Abandon();
    }

    private Task<bool> SendAsync(LocalRound round, int depth, CancellationToken cancellationToken) => depth < parts.Count
        ? parts[depth].SendAsync(round, () => SendAsync(round, depth + 1, cancellationToken), cancellationToken)
        : sender!.SendAsync(round.Receiver, round.Number, round.Head, round.Body, null, round.Kept, round.Superseded, cancellationToken);

    private async Task LeaveAsync(CancellationToken cancellationToken)
    {
        if (feed!.End is { } end)
        {
            await EndAsync(end, cancellationToken);
        }

        await Farewell.SendAsync(
            Farewell.Long,
            Context.Time,
            aggregator!.LeaveAsync,
            cause => LogNoFarewell(Context.Logger, Context.Worker.Id.Value, cause),
            cancellationToken);
    }

    private async Task EndAsync(EndHead end, CancellationToken cancellationToken)
    {
        if (!carried!.IsEmpty)
        {
            // As it was kept: what was trained of an update that nobody kept has not happened.
            carried.Load(await writer!.CarriedAsync(end.Run, cancellationToken));
        }

        foreach (var part in parts)
        {
            await part.EndAsync(cancellationToken);
        }
    }

    private void LogVerdict(WorkerId from, int number, VerdictHead verdict) => LogVerdict(Context.Logger, Context.Worker.Id.Value, number, verdict.Answer, verdict.Reason ?? string.Empty);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Worker}: round {Round} answered '{Answer}' {Reason}")]
    private static partial void LogVerdict(ILogger logger, string worker, int round, string answer, string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Worker} could not tell the aggregator that it leaves: {Cause}")]
    private static partial void LogNoFarewell(ILogger logger, string worker, string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} cannot read the model of round {Round}: {Cause}")]
    private static partial void LogUnreadable(ILogger logger, string worker, int round, string cause);
}
