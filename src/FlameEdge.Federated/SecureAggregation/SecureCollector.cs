using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>
/// The aggregator's side of a round with masked updates. It forwards the members' keys and shares during training, sums their updates, and
/// asks the remaining members to unmask the sum. Nothing is stored: after a crash, the round starts again with new keys.
/// </summary>
/// <seealso href="https://doi.org/10.1145/3133956.3133982">Bonawitz et al. 2017, figure 4</seealso>
internal sealed partial class SecureCollector(RoleContext context, ChannelInbox inbox, RoundCollector plain, SecureAggregationSpec spec)
    : IRoundCollector
{
    // The deadline of each step, as a fraction of the round's time. A member that has not answered by then is left out of the later steps.
    private const double KeysBy = 0.2;
    private const double SharesBy = 0.4;
    private const double UpdatesBy = 0.9;

    private WorkerId Self => context.Worker.Id;

    /// <summary>
    /// Creates the collector; null unless the job has secure aggregation and the workers below are clients. A middle aggregator's update is
    /// already a sum.
    /// </summary>
    /// <exception cref="TopologyException">The run is a replay, in which sums cannot be unmasked, or has too many workers.</exception>
    public static SecureCollector? For(RoleContext context, ChannelInbox inbox, RoundCollector plain)
    {
        var lower = context.Job.Graph.Roles.First(role => role.Name == inbox.Source.Endpoint.OtherRole);
        if (context.Job.SecureAggregation is not { } spec || !lower.IsDataConsumer)
        {
            return null;
        }

        RequireFew(context.Worker.Id, plain.Members.All);
        return context.Replay is null
            ? new(context, inbox, plain, spec)
            : throw new TopologyException(
                "a job with secure aggregation cannot be replayed, because the aggregator cannot see single updates"
            );
    }

    /// <summary>Runs one round. No member is counted if too few stay until the end.</summary>
    /// <inheritdoc cref="IRoundCollector.CollectAsync"/>
    public async Task<CollectedRound> CollectAsync(
        RoundTerms terms,
        OutgoingModel model,
        ParameterLayout layout,
        TimeSpan deadline,
        int minimum,
        CancellationToken cancellationToken
    )
    {
        await model.Until;
        var cohort = plain.Members.All;
        RequireFew(Self, cohort);
        var attempt = new SecureAttempt(context, spec, terms, cohort, layout, context.Job.Rounds.QuorumOf(cohort.Count));
        await using var exchange = new SecureExchange(context, inbox, plain.Members, attempt, model, deadline, cancellationToken);
        await RunStepsAsync(attempt, exchange, cancellationToken);
        var round = attempt.Finish(out var failure);
        if (failure is not null)
        {
            LogFailed(context.Logger, Self, terms.Round, failure);
        }

        exchange.SendVerdicts();
        return round;
    }

    // Ends at the first step that too few members complete.
    private async Task RunStepsAsync(SecureAttempt attempt, SecureExchange exchange, CancellationToken cancellationToken)
    {
        exchange.InviteAll();
        await exchange.ReceiveUntilAsync(() => attempt.HasKeysOf(inbox.Present.Keys), KeysBy, cancellationToken);
        if (!attempt.CloseKeys())
        {
            return;
        }

        exchange.Send(attempt.Roster(), attempt.WithKeys);
        CrashPoint.Reach("secure-roster");
        await exchange.ReceiveUntilAsync(() => attempt.HasSharesOf(inbox.Present.Keys), SharesBy, cancellationToken);
        if (!attempt.CloseShares())
        {
            return;
        }

        foreach (var partner in attempt.WithShares)
        {
            exchange.Send(attempt.SharesFor(partner), [partner]);
        }

        CrashPoint.Reach("secure-partners");
        await exchange.ReceiveUntilAsync(() => attempt.HasUpdatesOf(inbox.Present.Keys), UpdatesBy, cancellationToken);
        if (!attempt.CloseUpdates())
        {
            return;
        }

        CrashPoint.Reach("secure-summed");
        exchange.Send(attempt.Question(), attempt.WithUpdate);
        await exchange.ReceiveUntilAsync(() => attempt.HasEnoughReveals, 1, cancellationToken);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Self} has no sum of round {Round}: {Reason}")]
    private static partial void LogFailed(ILogger logger, WorkerId self, int round, string reason);

    // On a fleet, more workers may join between rounds.
    private static void RequireFew(WorkerId aggregator, IReadOnlyList<WorkerId> cohort)
    {
        if (cohort.Count > byte.MaxValue)
        {
            throw new TopologyException(
                $"{aggregator} has {cohort.Count} workers, but a secure sum allows at most {byte.MaxValue}: "
                    + "group them below middle aggregators"
            );
        }
    }
}
