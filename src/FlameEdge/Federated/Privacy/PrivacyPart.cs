using FlameEdge.Federated.Training;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Privacy;

/// <summary>A trainer's part in differential privacy: it bounds what leaves it, and with a client's privacy adds the noise and keeps to its budget.</summary>
internal sealed class PrivacyPart(RoleContext context, PrivacySpec spec) : TrainerPart
{
    private readonly UpdateGuard _guard = new(spec);
    private readonly PrivacyLedger? _ledger =
        spec.Kind == PrivacySpec.Client ? new(context.State, context.Worker.Id, new PrivacyBudget(spec)) : null;

    /// <summary>The part of a job with privacy; null in another.</summary>
    public static PrivacyPart? For(RoleContext context) => context.Job.Privacy is { } spec ? new(context, spec) : null;

    /// <inheritdoc/>
    public override async Task<bool> ReleaseAsync(LocalRound round, CancellationToken cancellationToken)
    {
        if (_ledger is not null && !await _ledger.TrySpendAsync($"{round.Head.Run} {round.Number} {round.Head.Ticket}", cancellationToken))
        {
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
            // A crash would draw other noise for the same change, and nobody may have both.
            await round.Kept;
        }

        return await next();
    }
}
