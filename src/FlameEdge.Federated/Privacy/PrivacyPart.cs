using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// A trainer's part in differential privacy. It clips each update. With noise at the clients, it also adds the noise and enforces the
/// budget.
/// </summary>
internal sealed class PrivacyPart(RoleContext context, PrivacySpec spec) : TrainerPart
{
    private readonly UpdateGuard _guard = new(spec);
    private readonly PrivacyLedger? _ledger =
        spec.Kind == PrivacySpec.Client ? new(context.State, context.Worker.Id, new PrivacyBudget(spec), context.Lasting) : null;

    /// <summary>Creates the part; null if the job has no privacy settings.</summary>
    public static PrivacyPart? For(RoleContext context) => context.Job.Privacy is { } spec ? new(context, spec) : null;

    /// <inheritdoc/>
    public override async Task<bool> ReleaseAsync(LocalRound round, CancellationToken cancellationToken)
    {
        if (_ledger is not null && !await _ledger.TrySpendAsync($"{round.Head.Run} {round.Number} {round.Head.Ticket}", cancellationToken))
        {
            if (context.Lasting is { } lasting)
            {
                // The aggregator counts only this run, and would wait for the trainer without a reason.
                throw new JobFailedException(
                    $"dataset '{lasting.Dataset}' has used up its privacy budget over all runs of this job; only a higher privacy.epsilon "
                        + "allows more rounds"
                );
            }

            context.Observer.Say(context.Worker.Id, "it has used up its privacy budget and takes no further part");
            return false;
        }

        _guard.Protect(round.Change.Values);
        round.Head = round.Head with { Loss = null };
        return true;
    }

    /// <inheritdoc/>
    public override async Task<bool> SendAsync(LocalRound round, Func<Task<bool>> next, CancellationToken cancellationToken)
    {
        if (_ledger is not null)
        {
            // Store the update first. After a crash, the same change would get new noise, and the two versions must never both be sent.
            await round.Kept;
        }

        return await next();
    }
}
