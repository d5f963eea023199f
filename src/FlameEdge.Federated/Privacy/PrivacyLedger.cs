using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// Counts a client's releases over all runs of the job. The client sends nothing beyond its budget, even if the aggregator asks.
/// </summary>
internal sealed class PrivacyLedger(IStateStore state, WorkerId owner, PrivacyBudget budget)
{
    private const string Collection = "privacy";

    /// <summary>Counts a release before it is made. A repeated release counts once.</summary>
    /// <returns>False if the budget does not allow the release, which must then not be made.</returns>
    public async Task<bool> TrySpendAsync(string release, CancellationToken cancellationToken)
    {
        var spent = await state.ReadAsync(Collection, owner.Value, cancellationToken) is { } json
            ? FederatedJson.Read(json, PrivacyJson.Default.PrivacySpent)
            : new PrivacySpent(0, "");
        if (spent.Last == release)
        {
            return true;
        }

        if (spent.Releases >= budget.LargestReleases)
        {
            return false;
        }

        await state.CommitAsync(
            [
                new StateChange(
                    Collection,
                    owner.Value,
                    FederatedJson.Write(new PrivacySpent(spent.Releases + 1, release), PrivacyJson.Default.PrivacySpent)
                ),
            ],
            cancellationToken
        );
        CrashPoint.Reach("privacy-spent");
        return true;
    }
}

/// <summary>The stored count of a client's releases.</summary>
/// <param name="Releases">The number of releases.</param>
/// <param name="Last">The identifier of the last release.</param>
internal sealed record PrivacySpent(long Releases, string Last);
