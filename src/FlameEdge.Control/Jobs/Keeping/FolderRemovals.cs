using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Keeping;

/// <summary>Remembers which folders agents should delete, until each agent has confirmed that. An agent may be away for months.</summary>
/// <remarks>It names generations, never a whole job. So a restored backup cannot delete what was submitted after it.</remarks>
internal sealed class FolderRemovals(FleetView fleet)
{
    // Runs that end without a model pile up. Agents keep only two of them.
    private const int MaxWaitingOfJob = 16;

    // Gateways that never return confirm nothing. A forgotten entry only leaves a folder set aside.
    private const int MaxRuns = 4096;

    public List<EndedRun> Runs { get; set; } = [];

    /// <summary>Notes that another run takes the place of this one.</summary>
    public void Replace(JobRecord former)
    {
        Add(former, AgentsOf(former), isUnwanted: false);

        // The oldest stays, because it is the last run that had a model.
        var waiting = Runs.FindAll(run => run is { IsUnwanted: false, IsSeries: false } && run.IsOf(former.Job));
        waiting.Skip(1).SkipLast(MaxWaitingOfJob - 1).ToList().ForEach(run => Runs.Remove(run));
    }

    /// <summary>Has the folders of a job's earlier runs deleted.</summary>
    public void RemoveEarlier(string job) => Remove(run => !run.IsSeries && run.IsOf(job));

    /// <summary>Has a job's copies of rows and all its folders deleted, including those that only the agents' messages name.</summary>
    public void RemoveJob(string job, JobRecord? record)
    {
        Remove(run => run.IsOf(job));
        if (record is not null)
        {
            Add(record, AgentsOf(record), isUnwanted: true);
        }

        foreach (var agent in fleet.Agents)
        {
            agent.Runs.Where(run => run.Job == job).ToList().ForEach(run => Add($"{run}", [agent.Name], isUnwanted: true));
        }
    }

    /// <summary>Has all folders on a retired agent deleted.</summary>
    public void RemoveFrom(string agent, IEnumerable<JobRecord> records)
    {
        var current = records
            .Where(record => AgentsOf(record).Contains(agent))
            .SelectMany(static record =>
                new[] { record.Generation, record.Series }.OfType<string>().Select(id => new RunName(record.Job, id))
            );
        var earlier = Runs.Where(run => run.Agents.Contains(agent)).Select(static run => run.Name);
        foreach (var name in current.Concat(fleet.Find(agent)?.Runs ?? []).Select(static run => $"{run}").Concat(earlier).ToList())
        {
            Add(name, [agent], isUnwanted: true);
        }
    }

    /// <summary>Takes back the deletion of the current runs on an agent, because it may not have read its task yet.</summary>
    public void KeepOn(string agent, IEnumerable<JobRecord> records)
    {
        var current = records
            .SelectMany(static record => new[] { $"{record.Job}.{record.Generation}", $"{record.Job}.{record.Series}" })
            .ToHashSet(StringComparer.Ordinal);
        Runs.FindAll(run => run.IsUnwanted && current.Contains(run.Name)).ForEach(run => run.Agents.Remove(agent));
    }

    /// <summary>Follows an agent's new name.</summary>
    public void Rename(string former, string agent) => Runs.FindAll(run => run.Agents.Remove(former)).ForEach(run => run.Agents.Add(agent));

    /// <summary>Forgets the deletions that agents have confirmed.</summary>
    public void Confirm()
    {
        foreach (var run in Runs.Where(static run => run.IsUnwanted))
        {
            run.Agents.RemoveWhere(agent => fleet.Find(agent)?.ConfirmedTask?.Remove?.Contains(run.Name) == true);
        }

        Runs.RemoveAll(static run => run.Agents.Count == 0);
    }

    /// <summary>The folders to delete, by agent.</summary>
    public ILookup<string, string> Due() =>
        Runs.Where(static run => run.IsUnwanted)
            .SelectMany(static run => run.Agents, static (run, agent) => (Agent: agent, run.Name))
            .ToLookup(static one => one.Agent, static one => one.Name, StringComparer.Ordinal);

    /// <summary>The agents that may have the folder of this run.</summary>
    public static IEnumerable<string> AgentsOf(JobRecord record) =>
        record
            .Workers.Select(static worker => worker.Agent)
            .OfType<string>()
            .Concat(record.FormerAgents)
            .Select(agent => record.Replaced.GetValueOrDefault(agent, agent));

    private void Remove(Predicate<EndedRun> isMeant) =>
        Runs = Runs.ConvertAll(run => !run.IsUnwanted && isMeant(run) ? run with { IsUnwanted = true } : run);

    private void Add(JobRecord record, IEnumerable<string> agents, bool isUnwanted)
    {
        List<string> all = [.. agents];
        Add($"{record.Job}.{record.Generation}", all, isUnwanted, record.Outcome == JobPhase.Completed);
        if (record.Series is { } series)
        {
            Add($"{record.Job}.{series}", all, isUnwanted, isSeries: true);
        }
    }

    private void Add(string name, IEnumerable<string> agents, bool isUnwanted, bool isCompleted = false, bool isSeries = false)
    {
        if (Runs.FindLast(run => run.Name == name && run.IsUnwanted == isUnwanted) is { } known)
        {
            known.Agents.UnionWith(agents);
            return;
        }

        Runs.Add(new(name, [.. agents], isUnwanted) { IsCompleted = isCompleted, IsSeries = isSeries });
        Runs.RemoveRange(0, Math.Max(0, Runs.Count - MaxRuns));
    }
}
