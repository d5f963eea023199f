using FlameEdge.Diagnostics;
using FlameEdge.Federated.Ring;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Hybrid;

/// <summary>
/// A trainer in a group that sends one update to its aggregator. The members train from the same model and sum their changes around a ring.
/// The online member with the lowest name leads: it uploads the mean with the group's samples, and passes the next model around the ring.
/// Steps: <c>initialize &gt;&gt; join &gt;&gt; (step)* &gt;&gt; finish</c>. Each step receives a model or makes an update.
/// </summary>
/// <seealso href="https://arxiv.org/abs/2305.05118">Daga et al. 2023, hybrid federated learning</seealso>
internal sealed class HybridTrainer(RoleContext context) : IRole
{
    private OpenGroup? _open;

    private OpenGroup Open => StepOrder.After("initialize", _open);

    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> new Tasklet("join", token => Open.Circle.JoinAsync(Open.Learner.Samples, token))
        >> Loop.Until(
            () => Open.Learner.End is not null || Open.Circle.End is not null,
            new Tasklet("step", token => Open.Circle.MoveAsync(token))
        )
        >> new Tasklet("finish", FinishAsync);

    public async ValueTask DisposeAsync()
    {
        if (_open is var (learner, circle))
        {
            await circle.DisposeAsync();
            await learner.DisposeAsync();
        }
    }

    private async Task InitializeAsync(CancellationToken cancellationToken)
    {
        if (context.Replay is not null)
        {
            throw new TopologyException(
                "a job with rings cannot be replayed: their sums are rounded in the order of the members. Run it without --replay"
            );
        }

        var learner = await GroupLearner.OpenAsync(context, context.ChannelOf(FunctionTags.Fetch), cancellationToken);
        try
        {
            _open = new(learner, new RingCircle(context, context.ChannelOf(FunctionTags.RingAllReduce), learner, cancellationToken));
        }
        catch
        {
            await learner.DisposeAsync();
            throw;
        }
    }

    // The member that received the end from the aggregator sends it to the group.
    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        CrashPoint.Reach("group-ended");
        var (learner, circle) = Open;
        var end = learner.End;
        var result = learner.CopyResult();
        await circle.LeaveAsync(end, result, cancellationToken);
        await learner.LeaveAsync(cancellationToken);
        await circle.StopTrainingAsync();
        await learner.FinishLoopAsync(circle.End, result.IsEmpty ? circle.Result : result, cancellationToken);
    }

    private sealed record OpenGroup(GroupLearner Learner, RingCircle Circle);
}
