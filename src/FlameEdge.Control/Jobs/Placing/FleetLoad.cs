using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>The load of each agent over all jobs. It is updated while a review places workers.</summary>
/// <param name="fleet">The agents.</param>
/// <param name="largestTask">The size limit in bytes of an agent's task.</param>
internal sealed class FleetLoad(FleetView fleet, int largestTask)
{
    // Estimated sizes in a task. A worker's name appears twice, with its attempt and its lease. A job's size includes room for checkpoints.
    private const int WorkerBytes = 24;
    private const int JobBytes = 420;
    private const int TaskBytes = 160;

    // The name of a model that the agent uses, with its version and its hash.
    private const int ModelBytes = 180;
    private readonly Dictionary<string, Share> _shares = new(fleet.Agents.Count, StringComparer.Ordinal);

    // The placer is created when the first worker of a job needs an agent. Most reviews place no worker.
    private (string Job, Placer Placer)? _placing;

    public FleetView Fleet => fleet;

    /// <summary>Counts a job that an agent keeps without a worker.</summary>
    public void Keep(string agent, string job)
    {
        Of(agent).Models.TryAdd(job, 0);
        _placing = null;
    }

    /// <summary>Adds a placed worker to its agent's load. <paramref name="needs"/> is null while the job cannot be read.</summary>
    public void Add(string agent, string job, string worker, RoleNeeds? needs)
    {
        Of(agent).Count(1, job, worker, needs);
        if (_placing is var (placed, placer))
        {
            placer.Load(agent, offer => WithLoad(offer, placed));
        }
    }

    /// <summary>Removes a worker from its agent's load.</summary>
    public void Remove(string agent, string job, string worker, RoleNeeds? needs)
    {
        Of(agent).Count(-1, job, worker, needs);
        if (fleet.Find(agent) is { IsCandidate: true })
        {
            _placing = null;
        }
    }

    /// <summary>The best agent for one more worker of <paramref name="job"/>, or why there is none.</summary>
    public PlacementChoice Choose(string job, JobSpec spec, WorkerRecord worker, long modelFileBytes = 0)
    {
        if (_placing is not var (placed, placer) || placed != job || !ReferenceEquals(placer.Job, spec))
        {
            // A candidate always has a birth message.
            var births = fleet.Agents.Where(static agent => agent.IsCandidate).Select(static agent => agent.Birth!);
            placer = new(spec, births.Select(birth => WithLoad(new(birth), job))) { ModelFileBytes = modelFileBytes };
            _placing = (job, placer);
        }

        return placer.Choose(worker.ToPlan(), worker.Refused, BytesOf(worker.Id));
    }

    private static int BytesOf(string worker) => (2 * worker.Length) + WorkerBytes;

    private PlacementOffer WithLoad(PlacementOffer offer, string job)
    {
        var share = Of(offer.Birth.Agent);
        var jobs = share.Models.Count + (share.Models.ContainsKey(job) ? 0 : 1);
        return new(offer.Birth, share.Workers, share.Memory, share.Storage)
        {
            IsIsolated = fleet.Isolated.Contains(offer.Birth.Agent),
            MemoryOfJob = share.Models.GetValueOrDefault(job),
            TaskBytesLeft = largestTask - share.Bytes - (jobs * JobBytes),
        };
    }

    private Share Of(string name)
    {
        if (_shares.TryGetValue(name, out var share))
        {
            return share;
        }

        var agent = fleet.Find(name);
        share = new() { Bytes = TaskBytes + ((agent?.Birth?.Uses?.Count ?? 0) * ModelBytes) };
        foreach (var job in agent?.Foreign ?? [])
        {
            share.Workers += job.Workers.Count;
            share.Bytes += JobBytes + job.Workers.Keys.Sum(BytesOf);
        }

        return _shares[name] = share;
    }

    private sealed class Share
    {
        public int Workers { get; set; }

        public long Memory { get; private set; }

        public long Storage { get; private set; }

        /// <summary>The size of the agent's task, without the fields of the jobs in <see cref="Models"/>.</summary>
        public int Bytes { get; set; }

        /// <summary>The jobs in the agent's task, each with the minimum memory of its models.</summary>
        public Dictionary<string, long> Models { get; } = new(StringComparer.Ordinal);

        public void Count(int change, string job, string worker, RoleNeeds? needs)
        {
            Workers += change;
            Memory += change * (needs?.Role.Needs.MemoryBytes ?? 0);
            Storage += change * (needs?.Role.Needs.StorageBytes ?? 0);
            Bytes += change * BytesOf(worker);
            Models[job] = Models.GetValueOrDefault(job) + (change * (needs?.LeastMemory ?? 0));
        }
    }
}
