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
    private GroupLearner? _learner;
    private RingCircle? _circle;

    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> new Tasklet("join", token => _circle!.JoinAsync(_learner!.Samples, token))
        >> Loop.Until(() => _learner?.End is not null || _circle?.End is not null, new Tasklet("step", token => _circle!.MoveAsync(token)))
        >> new Tasklet("finish", FinishAsync);

    public async ValueTask DisposeAsync()
    {
        if (_circle is not null)
        {
            await _circle.DisposeAsync();
        }

        if (_learner is not null)
        {
            await _learner.DisposeAsync();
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

        _learner = await GroupLearner.OpenAsync(context, context.ChannelOf(FunctionTags.Fetch), cancellationToken);
        _circle = new RingCircle(context, context.ChannelOf(FunctionTags.RingAllReduce), _learner, cancellationToken);
    }

    // The member that received the end from the aggregator sends it to the group.
    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        CrashPoint.Reach("group-ended");
        var end = _learner!.End;
        var result = _learner.CopyResult();
        await _circle!.LeaveAsync(end, result, cancellationToken);
        await _learner.LeaveAsync(cancellationToken);
        await _circle.StopTrainingAsync();
        await _learner.FinishLoopAsync(_circle.End, result.IsEmpty ? _circle.Result : result, cancellationToken);
    }
}
