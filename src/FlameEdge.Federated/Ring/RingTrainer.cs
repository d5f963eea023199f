using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>
/// A trainer of a job without a server. It trains on its own data and sums changes with the other trainers around a ring. Every trainer
/// computes the next model from the mean, with exactly the same bits. Steps: <c>initialize &gt;&gt; join &gt;&gt; (round)* &gt;&gt;
/// finish</c>. The online member with the lowest name scores the model and reports the rounds.
/// </summary>
/// <seealso href="https://doi.org/10.1016/j.jpdc.2008.09.002">Patarasuk and Yuan 2009, bandwidth optimal all-reduce</seealso>
internal sealed class RingTrainer(RoleContext context) : IRole
{
    private OpenRing? _open;

    private OpenRing Open => StepOrder.After("initialize", _open);

    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> new Tasklet("join", token => Open.Circle.JoinAsync(Open.Learner.Samples, token))
        >> Loop.Until(() => !Open.Learner.CanTrain || Open.Circle.End is not null, new Tasklet("round", token => RoundAsync(token)))
        >> new Tasklet("finish", FinishAsync);

    public async ValueTask DisposeAsync()
    {
        if (_open is var (learner, circle))
        {
            await circle.DisposeAsync();
            learner.Dispose();
        }
    }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        if (context.Replay is not null)
        {
            throw new TopologyException(
                "a job without an aggregator cannot be replayed: its sums are rounded in the order of the ring. Run it without --replay"
            );
        }

        var channel = context.ChannelOf(FunctionTags.RingAllReduce);
        var learner = await RingLearner.OpenAsync(context, channel, cancellationToken);
        try
        {
            _open = new(learner, new RingCircle(context, channel, learner, cancellationToken));
        }
        catch
        {
            learner.Dispose();
            throw;
        }
    }

    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        var (learner, circle) = Open;
        await circle.FinishAsync(() => learner.ReportEnd(learner.Failure), cancellationToken);
        if (learner.Failure is { } failure)
        {
            throw new JobFailedException(failure);
        }

        if (circle.End?.State != "failed")
        {
            await learner.FinishLoopAsync(cancellationToken);
        }
    }

    private async Task RoundAsync(CancellationToken cancellationToken)
    {
        try
        {
            await Open.Circle.MoveAsync(cancellationToken);
        }
        catch (FlameEdgeException error) when (error is JobFailedException or UserCodeException && Open.Circle.IsCoordinator)
        {
            Open.Learner.ReportEnd(error.Message);
            throw;
        }
    }

    private sealed record OpenRing(RingLearner Learner, RingCircle Circle);
}
