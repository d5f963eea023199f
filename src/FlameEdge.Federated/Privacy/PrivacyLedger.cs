using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// Counts a client's releases over all runs of the job. The client sends nothing beyond its budget, even if the aggregator asks.
/// </summary>
/// <param name="lasting">On a fleet the count is stored here, by job and dataset, so that it outlasts the job's folder.</param>
internal sealed class PrivacyLedger(IStateStore state, WorkerId owner, PrivacyBudget budget, LastingState? lasting = null)
{
    private const string Collection = "privacy";

    /// <summary>
    /// Copies the counts that an earlier version has stored in a job's folder. They name no dataset, so the highest counts for each.
    /// </summary>
    public static async Task MigrateAsync(IStateStore folder, IStateStore own, string job, CancellationToken cancellationToken)
    {
        foreach (var (_, json) in await folder.ListAsync(Collection, cancellationToken))
        {
            var spent = FederatedJson.Read(json, PrivacyJson.Default.PrivacySpent);
            if (spent.Releases > ((await ReadAsync(own, job, cancellationToken))?.Releases ?? 0))
            {
                await own.CommitAsync([new(Collection, job, json, IsManifest: true)], cancellationToken);
            }
        }
    }

    /// <summary>Counts a release before it is made. A repeated release counts once.</summary>
    /// <returns>False if the budget does not allow the release, which must then not be made.</returns>
    public async Task<bool> TrySpendAsync(string release, CancellationToken cancellationToken)
    {
        using IDisposable? held = lasting is null ? null : await lasting.Gate.EnterAsync(cancellationToken);
        var (store, key) = lasting is null ? (state, owner.Value) : (lasting.Store, $"{lasting.Job}.{lasting.Dataset}");
        var spent = await ReadAsync(store, key, cancellationToken) ?? await ReadFormerAsync(cancellationToken) ?? new(0, "");
        if (spent.Last == release && (spent.Worker ?? owner.Value) == owner.Value)
        {
            return true;
        }

        var releases = spent.ReleasesWith(budget.Noise);
        if (releases >= budget.LargestReleases)
        {
            return false;
        }

        var next = new PrivacySpent(releases + 1, release) { Noise = budget.Noise, Worker = owner.Value };
        var json = FederatedJson.Write(next, PrivacyJson.Default.PrivacySpent);
        await store.CommitAsync([new(Collection, key, json, IsManifest: lasting is not null)], cancellationToken);
        CrashPoint.Reach("privacy-spent");
        return true;
    }

    private async Task<PrivacySpent?> ReadFormerAsync(CancellationToken cancellationToken) =>
        lasting is null
            ? null
            : await ReadAsync(state, owner.Value, cancellationToken) ?? await ReadAsync(lasting.Store, lasting.Job, cancellationToken);

    private static async Task<PrivacySpent?> ReadAsync(IStateStore store, string key, CancellationToken cancellationToken) =>
        await store.ReadAsync(Collection, key, cancellationToken) is { } json
            ? FederatedJson.Read(json, PrivacyJson.Default.PrivacySpent)
            : null;
}

/// <summary>The stored count of a client's releases.</summary>
/// <param name="Releases">The number of releases.</param>
/// <param name="Last">The identifier of the last release.</param>
internal sealed record PrivacySpent(long Releases, string Last)
{
    /// <summary>The noise multiplier of the releases; null if an earlier version has counted them.</summary>
    public double? Noise { get; init; }

    /// <summary>The worker that made the last release.</summary>
    public string? Worker { get; init; }

    /// <summary>The releases with another noise that cost at least as much. A release's Rényi divergence is α / (2 noise²).</summary>
    public long ReleasesWith(double noise) =>
        Noise is { } former && !former.Equals(noise)
            ? (long)Math.Min(Math.Ceiling(Releases * Math.Pow(noise / former, 2)), 1e18)
            : Releases;
}
