using System.Collections.ObjectModel;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Chooses agents for many workers of a job by the rule of <see cref="Placement"/>, without a search for each.</summary>
internal sealed class Placer
{
    private readonly PlacementOffer[] _offers;
    private readonly ILookup<string, int> _byName;
    private readonly Dictionary<bool, ILookup<string, int>> _byDataset = [];
    private readonly Dictionary<RoleName, RoleNeeds> _needs = [];
    private readonly Dictionary<OfferJudge, AgentHeap> _heaps = [];

    private readonly GroupHomes _groups;

    // Building a reason checks every agent, so the workers of a role share it until a load changes.
    private readonly Dictionary<(OfferJudge Judge, string Refusals), string> _reasons = [];

    public Placer(JobSpec job, IEnumerable<PlacementOffer> offers)
    {
        Job = job;
        _offers = [.. offers];
        _byName = All.ToLookup(index => _offers[index].Birth.Agent, StringComparer.Ordinal);
        _groups = new(job, [.. _offers.Select(static offer => offer.Birth)], dataset =>
            Holders(dataset.IsLive)[dataset.Id.Value].Select(index => _offers[index].Birth.Agent)
        );
    }

    public JobSpec Job { get; }

    /// <inheritdoc cref="JobRecord.ModelFileBytes"/>
    public long ModelFileBytes { get; init; }

    private IEnumerable<int> All => Enumerable.Range(0, _offers.Length);

    public RoleNeeds NeedsOf(RoleName role) =>
        _needs.TryGetValue(role, out var needs)
            ? needs
            : _needs[role] = new(Job, Job.Graph.Roles.First(spec => spec.Name == role), ModelFileBytes);

    /// <summary>Updates the offer of an agent whose load has grown. The load must not fall.</summary>
    public void Load(string agent, Func<PlacementOffer, PlacementOffer> change)
    {
        foreach (var index in _byName[agent])
        {
            _offers[index] = change(_offers[index]);
            _reasons.Clear();
        }
    }

    /// <summary>The best agent for a worker, or why there is none.</summary>
    /// <param name="refused">Agents that have refused it, with their reasons.</param>
    /// <param name="taskBytes">The bytes that the worker adds to an agent's task.</param>
    public PlacementChoice Choose(WorkerPlan worker, IReadOnlyDictionary<string, string>? refused = null, int taskBytes = 0)
    {
        refused ??= ReadOnlyDictionary<string, string>.Empty;
        var judge = new OfferJudge(NeedsOf(worker.Role), taskBytes);
        if (Placement.DataOf(Job, worker) is not { } id)
        {
            return InGroup(worker, judge, refused);
        }

        var dataset = Job.Datasets[id];
        if (HomesOf(id, dataset, refused) is { Count: > 0 } homes)
        {
            var group = homes.Count > 1 ? _groups.Of(worker) : null;
            var best = Best(homes.Where(home => group?.Agents.Contains(home.Birth.Agent) == true), judge) ?? Best(homes, judge);
            return best is null ? new(null, Reason(homes, judge)) : new(best.Birth.Agent, null);
        }

        return dataset switch
        {
            { Agent: { } agent } => new(null, $"its data '{id}' is on {agent}, which is offline"),
            { Source: null } => new(null, $"its data '{id}' is not on any online agent"),
            _ => InGroup(worker, judge, refused),
        };
    }

    private static PlacementOffer? Best(IEnumerable<PlacementOffer> offers, OfferJudge judge) =>
        offers.Where(offer => judge.Shortfalls(offer).Count == 0).MinBy(AgentHeap.RankOf, AgentHeap.Order);

    private static string Reason(IEnumerable<PlacementOffer> homes, OfferJudge judge) =>
        Placement.Grouped(homes.SelectMany(judge.Shortfalls, static (home, text) => (text, home.Birth.Agent)));

    private PlacementChoice InGroup(WorkerPlan worker, OfferJudge judge, IReadOnlyDictionary<string, string> refused)
    {
        if (_groups.Of(worker) is not { } group)
        {
            return Anywhere(judge, refused);
        }

        List<PlacementOffer> online = [.. OffersAt(group.Agents.SelectMany(agent => _byName[agent]).Order(), refused)];
        if (Best(online, judge) is { } best)
        {
            return new(best.Birth.Agent, null);
        }

        var why =
            online.Count > 0 ? $"no agent of the group fits ({Reason(online, judge)})" : "no online agent has the group's data or tag";
        return Anywhere(judge, refused) with
        {
            Outside = worker.Dataset is null ? $"outside its group '{group.Name}': {why}" : null,
            IsGroupAway = online.Count == 0 && group.Agents.Count > 0,
        };
    }

    private PlacementChoice Anywhere(OfferJudge judge, IReadOnlyDictionary<string, string> refused)
    {
        if (_offers.Length == 0)
        {
            return new(null, "no agent is online");
        }

        var heap = _heaps.TryGetValue(judge, out var known) ? known : _heaps[judge] = new(_offers, judge);
        if (heap.Best(refused) is { } agent)
        {
            return new(agent, null);
        }

        var key = (judge, string.Concat(refused.Select(static refusal => $"{refusal.Key} {refusal.Value.Length} {refusal.Value}")));
        return new(null, _reasons.TryGetValue(key, out var why) ? why : _reasons[key] = Reason(OffersAt(All, refused), judge));
    }

    private List<PlacementOffer> HomesOf(DatasetId id, DatasetSpec dataset, IReadOnlyDictionary<string, string> refused)
    {
        var named = dataset.Agent is { } agent ? _byName[agent.Value] : [];
        List<PlacementOffer> homes = [.. OffersAt(named, refused)];

        // If the dataset is bound to its agent, datasets of the same name on other agents are different data.
        return dataset.NameOnDevice is not null || homes.Exists(static home => home.Refusal is null)
            ? homes
            : [.. OffersAt(Holders(dataset.IsLive)[id.Value].Union(named), refused)];
    }

    private ILookup<string, int> Holders(bool isLive) =>
        _byDataset.TryGetValue(isLive, out var known)
            ? known
            : _byDataset[isLive] = All.SelectMany(
                    index => _offers[index].Birth.DatasetsFor(isLive),
                    static (index, dataset) => (dataset.Name, Index: index)
                )
                .ToLookup(static entry => entry.Name, static entry => entry.Index, StringComparer.Ordinal);

    private IEnumerable<PlacementOffer> OffersAt(IEnumerable<int> indices, IReadOnlyDictionary<string, string> refused) =>
        indices
            .Select(index => _offers[index])
            .Select(offer => refused.TryGetValue(offer.Birth.Agent, out var why) ? offer with { Refusal = why } : offer);
}
