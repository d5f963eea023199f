using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Keeping;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Agents;

/// <summary>The agents that operators have drained, replaced or retired.</summary>
internal sealed class FleetRoster(FleetView fleet, IReadOnlyDictionary<string, JobLife> jobs, FolderRemovals removals)
{
    // Tools repeat a question that is dropped.
    private const int MaxQuestions = 64;
    private readonly HashSet<string> _drained = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _replaced = new(StringComparer.Ordinal);

    /// <summary>The agents that were retired.</summary>
    public RetiredAgents Retired { get; } = new();

    /// <summary>The configurations of the retired agents.</summary>
    public KeptConfigs Configs { get; } = new();

    /// <summary>The agents whose configuration a tool has asked for, oldest first.</summary>
    public List<string> Questions { get; } = [];

    /// <summary>The agents that get no new work, also those that have not connected yet.</summary>
    public IReadOnlySet<string> Drained => _drained;

    /// <summary>Restores the stored roster.</summary>
    public void Load(ControllerMemory memory)
    {
        _drained.UnionWith(memory.Draining);
        Retired.Load(memory.Forgotten ?? []);
        Configs.Load(memory);
        foreach (var (former, agent) in memory.Replaced ?? new Dictionary<string, string>())
        {
            _replaced[former] = agent;
        }
    }

    /// <summary>Returns the roster in the form in which it is stored.</summary>
    public ControllerMemory ToMemory(long epoch) =>
        Configs.AddTo(
            new(epoch, [.. _drained.Order(StringComparer.Ordinal)])
            {
                Forgotten = Retired.Names.Count > 0 ? [.. Retired.Names] : null,
                Replaced = _replaced.Count > 0 ? _replaced : null,
            }
        );

    /// <summary>Notes a question for an agent's configuration.</summary>
    public void Ask(string agent)
    {
        if (Questions.Count < MaxQuestions && !Questions.Contains(agent))
        {
            Questions.Add(agent);
        }
    }

    /// <summary>Sets the agents that get no new work.</summary>
    public void Drain(IEnumerable<string> agents)
    {
        _drained.Clear();
        _drained.UnionWith(agents);
    }

    /// <summary>Gives the work of agents to their replacements, and retires the replaced agents.</summary>
    public void Replace(IReadOnlyDictionary<string, string> agents, Moment now)
    {
        foreach (var (former, agent) in agents.Where(pair => _replaced.GetValueOrDefault(pair.Key) != pair.Value))
        {
            _replaced[former] = agent;
            _replaced.Remove(agent);
            Retired.Remove(agent);
            Configs.Heirs.Remove(agent);
            Configs.Heirs[former] = agent;
            removals.Rename(former, agent);
            foreach (var life in jobs.Values.Where(life => !life.IsOver))
            {
                life.Members.Replace(former, agent, fleet, now);
            }

            foreach (var life in jobs.Values.Where(life => life.IsOver && FolderRemovals.AgentsOf(life.Record).Contains(former)))
            {
                life.Record.FormerAgents.Add(agent);
            }

            foreach (var group in jobs.Values.SelectMany(static life => life.Record.Results, static (_, result) => result.Agents))
            {
                if (group?.Remove(former) == true)
                {
                    group.Add(agent);
                }
            }

            Retired.Add(former, now.Own);
        }
    }

    /// <summary>
    /// Retires agents, or takes them back. A retired agent's work moves to other agents, or ends if no other agent has its data.
    /// </summary>
    public void Retire(IReadOnlyDictionary<string, bool> agents, Moment now)
    {
        foreach (var (name, isRetired) in agents)
        {
            if (!isRetired)
            {
                Retired.Remove(name);
                Configs.Heirs.Remove(name);
                removals.KeepOn(name, jobs.Values.Select(static life => life.Record));
            }
            else if (Retired.Add(name, now.Own))
            {
                removals.RemoveFrom(name, jobs.Values.Select(static life => life.Record));
                foreach (var life in jobs.Values.Where(life => !life.IsOver))
                {
                    life.Members.Retire(name, fleet);
                }
            }
        }
    }
}
