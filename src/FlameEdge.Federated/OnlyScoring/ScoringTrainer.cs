using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.OnlyScoring;

/// <summary>A trainer of a job with <c>rounds.count: 0</c>. It scores the job's file on its held-out rows, and sends the counts.</summary>
internal sealed class ScoringTrainer(RoleContext context, ModelSpec model) : IRole
{
    private readonly IChannel _channel = context.ChannelOf(FunctionTags.Fetch);
    private ParameterLayout? _layout;
    private EvaluationResult? _score;

    /// <inheritdoc/>
    public Step Compose() => new Tasklet("evaluate", EvaluateAsync) >> new Tasklet("upload", AnswerAsync);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private async Task EvaluateAsync(CancellationToken cancellationToken)
    {
        if (await DeviceScores.RowsAsync(context, cancellationToken) is { } rows)
        {
            using var opened = context.OpenModel(model, rows.SampleShape, model.Classes ?? rows.ClassCount, context.Training);
            _layout = opened.Layout;
            _score = await context.Compute.RunAsync(
                context.Training.Threads,
                () => opened.Evaluate(rows, context.Floor, cancellationToken),
                cancellationToken
            );
        }

        await context.LearnedAsync(cancellationToken);
    }

    private async Task AnswerAsync(CancellationToken cancellationToken)
    {
        var rounds = context.Job.Rounds;
        var sender = new UpdateSender(context, _channel);
        await using var feed = new ModelFeed(_channel, context.Time, static (_, _, _) => { });
        await _channel.JoinAsync(new PeerCard(1), cancellationToken);
        while (await feed.NextAsync(rounds.Patience, (rounds.Deadline * 2) + rounds.Patience, cancellationToken) is { } request)
        {
            RequireSameFile(request);
            var score = _score is null ? HeldScore.None(request.Head.Run) : HeldScore.Of(request.Head.Run, _score);

            // A restarted aggregator may repeat its request while this answer is still on its way.
            feed.Finish(request);
            await sender.SendAsync(request.From, score.ToMessage(request.Round), cancellationToken);
        }

        await Farewell.SendAsync(
            Farewell.Long,
            context.Time,
            _channel.LeaveAsync,
            cause => context.LogLocally($"could not notify the aggregator that it leaves: {cause}"),
            cancellationToken
        );
    }

    // A job may name a file that each gateway has in its own data folder.
    private void RequireSameFile(ModelRequest request)
    {
        var asked = new ModelReader(context.DownCodecOf(_channel)).LayoutOf(request.Head, request.Arrived.Message.Body);
        if (_layout is not null && asked?.Signature != _layout.Signature)
        {
            throw new JobFailedException($"{context.Worker.Id} has another model file than its aggregator; give both the same file");
        }
    }
}
