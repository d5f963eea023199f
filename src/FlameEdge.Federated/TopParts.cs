using FlameEdge.Channels;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Stopping;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated;

/// <summary>All that a top aggregator opens in its step <c>initialize</c>.</summary>
internal sealed class TopParts : IAsyncDisposable
{
    private readonly RoleContext _context;
    private readonly ITrainer _trainer;

    private TopParts(RoleContext context, RunProgress run, Func<MemberCounts> members, ITrainer trainer, Dataset? evaluation)
    {
        _context = context;
        _trainer = trainer;
        Channel = context.ChannelOf(FunctionTags.Distribute);
        var scores = HeldScores.For(context, Channel);
        var checkpoints = new Checkpoints(context.State, context.Worker.Id);
        Traffic = TrafficLedger.Above(context, Channel);
        Costs = new RoundCosts(context, Channel.Endpoint.Channel);
        Model = new GlobalModel(context, trainer, Channel);
        Stop = new EarlyStop(context, checkpoints, run.Rounds, Model.Server.Kept);
        Evaluator = new RoundEvaluator(context, run, Model, Stop, trainer, evaluation, scores);
        Checkpoints = new CheckpointWriter(context, checkpoints, run, Model, Stop, Evaluator, members);

        // The inbox starts a task, so nothing that may fail comes after it.
        Inbox = new ChannelInbox(Channel, context.Time, scores, Traffic);
    }

    public IChannel Channel { get; }

    public ChannelInbox Inbox { get; }

    public TrafficLedger Traffic { get; }

    public RoundCosts Costs { get; }

    public GlobalModel Model { get; }

    public EarlyStop Stop { get; }

    public RoundEvaluator Evaluator { get; }

    public CheckpointWriter Checkpoints { get; }

    /// <summary>Opens all parts. If that fails, nothing stays open.</summary>
    /// <param name="members">Gives what the aggregator knows of its workers. It is first called when the run begins or resumes.</param>
    public static async Task<TopParts> OpenAsync(
        RoleContext context,
        RunProgress run,
        Func<MemberCounts> members,
        CancellationToken cancellationToken
    )
    {
        var (trainer, evaluation) = await TopModel.OpenAsync(context, cancellationToken);
        try
        {
            return new(context, run, members, trainer, evaluation);
        }
        catch
        {
            trainer.Dispose();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await Checkpoints.Committed.IgnoreCancellationAsync();
        }
        catch (Exception error)
        {
            // The worker may have stopped for another reason before it saw this failure.
            BackgroundLog.Of(_context, "storing the last round")(error);
        }

        await Inbox.DisposeAsync();
        _trainer.Dispose();
    }
}
