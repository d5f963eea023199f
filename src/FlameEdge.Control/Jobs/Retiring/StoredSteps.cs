using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Standby;

namespace FlameEdge.Control.Jobs.Retiring;

/// <summary>Lets background work run a step in the controller's loop, and wait until the step's change is safe.</summary>
internal sealed class StoredSteps(ControllerParts parts, CopyServer copies)
{
    // A standby that cannot copy must not hold up the work. It logs its fault itself.
    private static readonly TimeSpan s_longestCopy = TimeSpan.FromSeconds(5);
    private readonly List<(long List, TimeSpan Until, TaskCompletionSource Done)> _waiting = [];

    /// <summary>Runs a step that changes nothing, and returns its result.</summary>
    public async Task<T> AskAsync<T>(Func<T> step, CancellationToken cancellationToken)
    {
        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        await parts.Inbox.PostQuietAsync(_ => answer.SetResult(step()), cancellationToken);
        return await answer.Task.WaitAsync(cancellationToken);
    }

    /// <summary>Runs a step. If it reports a change, waits until the disk has it, and for a short time until a standby has it.</summary>
    public async Task ChangeAsync(Func<bool> step, CancellationToken cancellationToken)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await parts.Inbox.PostAsync(
            now => _waiting.Add((step() ? copies.Number + 1 : 0, now.Own + s_longestCopy, done)),
            cancellationToken
        );
        await done.Task.WaitAsync(cancellationToken);
    }

    /// <summary>Ends the waits. Call it when a review's changes are stored.</summary>
    public void Follow(Effects effects)
    {
        if (_waiting.Count == 0)
        {
            return;
        }

        var now = parts.Inbox.Now.Own;
        var controllers = parts.Core.Controllers;
        var copied = controllers.Standbys.Any(standby => controllers.IsPresent(standby, now)) ? copies.Copied : long.MaxValue;
        _waiting.RemoveAll(step => (copied >= step.List || now >= step.Until) && step.Done.TrySetResult());
        _waiting.ForEach(step => effects.Due(step.Until - now));
    }
}
