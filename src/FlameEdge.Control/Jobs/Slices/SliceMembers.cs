using FlameEdge.Federated.Agreement;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Slices;

/// <summary>Finds the workers that an agent must know, so that its own workers compute the same result as with the whole job.</summary>
internal sealed class SliceMembers
{
    private readonly JobPlan _plan;
    private readonly Dictionary<WorkerId, int> _places;
    private readonly WorkerId[] _common;

    public SliceMembers(JobPlan plan)
    {
        _plan = plan;
        _places = plan.Workers.Index().ToDictionary(static one => one.Item.Id, static one => one.Index);
        _common = [.. CommonWorkers(plan).OfType<WorkerPlan>().Select(static worker => worker.Id)];
    }

    /// <summary>A text that is the same for workers with the same slice, such as the members of a ring.</summary>
    public string KeyOf(WorkerPlan worker) =>
        ChannelsOf(worker).Any(channel => MeetsEquals(channel, worker)) ? $"{worker.Role}{string.Concat(worker.Groups)}" : worker.Id.Value;

    /// <summary>The positions in the plan of all workers in the slice, in ascending order.</summary>
    /// <param name="own">The agent's workers.</param>
    public int[] Of(IEnumerable<WorkerPlan> own) =>
        [.. own.DistinctBy(KeyOf).SelectMany(KnownTo).Concat(_common).Distinct().Select(id => _places[id]).Order()];

    // Every slice includes the top aggregator, one worker whose data may need an agreement, and the worker whose dataset sets the common
    // scale. For the agreement the oldest worker is chosen, because no agent that joins later replaces it.
    private static WorkerPlan?[] CommonWorkers(JobPlan plan) =>
        [
            plan.Top,
            plan.Workers.Where(worker => DataOpenness.MayBeOpen(plan.Job, worker))
                .OrderBy(static worker => worker.Id.Value.Length)
                .ThenBy(static worker => worker.Id.Value, StringComparer.Ordinal)
                .FirstOrDefault()
                ?? plan.Workers.FirstOrDefault(worker => worker.Dataset is { } id && plan.Job.Datasets[id].OffersScale),
            plan.Workers.FirstOrDefault(worker => worker.Dataset is { } id && CommonScale.HasFigures(plan.Job.Datasets[id])),
        ];

    // Replicas share the workers below them.
    private static bool MeetsEquals(ChannelSpec channel, WorkerPlan worker) =>
        channel.OtherThan(worker.Role) == worker.Role || channel.Has(worker.Role, FunctionTags.Distribute);

    private IEnumerable<ChannelSpec> ChannelsOf(WorkerPlan worker) =>
        _plan.Job.Graph.Channels.Where(channel => worker.Groups.ContainsKey(channel.Name));

    // The top aggregator reports on every worker. A lower aggregator passes on the reports of all datasets beneath it.
    private IEnumerable<WorkerId> KnownTo(WorkerPlan worker) =>
        _plan.IsTop(worker)
            ? _places.Keys
            : _plan
                .Experiment(worker)
                .Concat(ChannelsOf(worker).SelectMany(channel => MetOn(channel, worker)).Select(static met => met.Id));

    private IEnumerable<WorkerPlan> MetOn(ChannelSpec channel, WorkerPlan worker)
    {
        var group = worker.Groups[channel.Name];
        var peers = _plan.Members(channel.Name, group, channel.OtherThan(worker.Role));
        return MeetsEquals(channel, worker) ? peers.Concat(_plan.Members(channel.Name, group, worker.Role)) : peers;
    }
}
