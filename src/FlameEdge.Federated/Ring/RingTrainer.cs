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
    private RingLearner? _learner;
    private RingCircle? _circle;

    public Step Compose() =>
        new Tasklet("initialize", InitializeAsync)
        >> new Tasklet("join", token => _circle!.JoinAsync(_learner!.Samples, token))
        >> Loop.Until(() => _learner?.CanTrain == false || _circle?.End is not null, new Tasklet("round", token => RoundAsync(token)))
        >> new Tasklet("finish", FinishAsync);

    public async ValueTask DisposeAsync()
    {
        if (_circle is not null)
        {
            await _circle.DisposeAsync();
        }

        _learner?.Dispose();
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
        _learner = await RingLearner.OpenAsync(context, channel, cancellationToken);
        _circle = new RingCircle(context, channel, _learner, cancellationToken);
    }

    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        var learner = _learner!; // The first step has opened the learner and the circle.
        await _circle!.FinishAsync(() => learner.ReportEnd(learner.Failure), cancellationToken);
        if (learner.Failure is { } failure)
        {
            throw new JobFailedException(failure);
        }

        if (_circle.End?.State != "failed")
        {
            await learner.FinishLoopAsync(cancellationToken);
        }
    }

    private async Task RoundAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _circle!.MoveAsync(cancellationToken);
        }
        catch (FlameEdgeException error) when (error is JobFailedException or UserCodeException && _circle!.IsCoordinator)
        {
            _learner!.ReportEnd(error.Message);
            throw;
        }
    }
}
