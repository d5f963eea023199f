using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Ring;

/// <summary>Runs a member's training beside the ring's messages, and checks its change.</summary>
internal sealed class RingTraining(RoleContext context, IRingWork work)
{
    private readonly PendingWork<RingChange> _running = new(BackgroundLog.Of(context, "training"));

    /// <summary>The round's change; null until training has ended, or if the change cannot be summed.</summary>
    public RingChange? Change { get; private set; }

    /// <summary>Completes when training ends; null if none runs.</summary>
    public Task? Completion => _running.Completion;

    /// <summary>Starts the round's training.</summary>
    public void Start() => _running.Start(work.TrainAsync);

    /// <summary>Cancels training and waits for it.</summary>
    public Task StopAsync() => _running.StopAsync();

    /// <summary>Stops training and drops the change.</summary>
    public async Task ResetAsync()
    {
        await StopAsync();
        Change = null;
    }

    /// <summary>Takes the result of the training.</summary>
    /// <returns>Why the change cannot be summed; null if it can.</returns>
    public async Task<string?> FinishAsync()
    {
        var change = await _running.TakeAsync();
        var worst = ParameterMath.LargestMagnitude(change.Values);
        var largest = context.Job.Rounds.LargestValue;
        var refusal =
            !float.IsFinite(worst) ? "its change is not finite"
            : !change.Statistics.Allows(change.Values, largest) ? $"a value of {worst:g3} is beyond rounds.largestValue, {largest}"
            : null;
        Change = refusal is null ? change : null;
        return refusal;
    }
}
