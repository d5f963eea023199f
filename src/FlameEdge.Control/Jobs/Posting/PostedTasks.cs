using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Posting;

/// <summary>Publishes the agents' tasks when they change.</summary>
internal sealed class PostedTasks(ControllerCore core, string controller)
{
    // Further folders follow when the agent has confirmed these.
    private const int MaxRemovals = 8;

    // Completed runs pile up while an agent is away. The oldest stay, because it has worked on them.
    private const int MaxCompleted = 8;

    private readonly Dictionary<string, (byte[] Body, long Revision)> _tasks = new(StringComparer.Ordinal);

    /// <summary>Notes that a retired agent's task is deleted. Its revision stays, because the agent refuses a lower one.</summary>
    public void Forget(string agent) => _tasks[agent] = ([], _tasks.GetValueOrDefault(agent).Revision);

    /// <summary>Publishes the tasks that have changed. An agent that loses a worker gets its task before the agent that gains it.</summary>
    public void Publish(Moment now, Effects effects)
    {
        var changed = new List<(int Gained, BulletinTopic Topic, byte[] Json)>();
        var wanted = core.Tasks(now);
        var removals = core.Removals.Due();
        foreach (var agent in core.Fleet.Agents)
        {
            var task = TaskOf(agent, wanted[agent.Name], removals[agent.Name]);

            // Releases up to 47035ed8 delete their jobs and privacy ledgers when they get an empty task.
            if (agent.IsOfOtherRelease && task.Jobs.Count == 0)
            {
                continue;
            }

            if (agent.SentTask is { } last ? IsSame(last, task) : !NeedsFirst(agent, task))
            {
                continue;
            }

            var known = _tasks.GetValueOrDefault(agent.Name, ([], 0));
            if (Fit(task with { Revision = known.Revision + 1, Completed = CompletedOn(agent, task) }) is not var (next, json))
            {
                // Work from another controller has made the task too long. The agent keeps its current task.
                continue;
            }

            var body = FleetJson.Write(next with { Revision = 0, Completed = null }, FleetJson.Default.AgentTask);
            if (agent.SentTask is null || !known.Body.AsSpan().SequenceEqual(body))
            {
                _tasks[agent.Name] = (body, next.Revision);
                agent.SentTask = next;
                agent.HasRefusedTask = false;
                changed.Add((body.Length - known.Body.Length, BulletinTopic.OfFleet(new(agent.Name), BulletinKind.Task), json));
            }
        }

        foreach (var (_, topic, json) in changed.OrderBy(static change => change.Gained))
        {
            effects.Notices.Add((topic, json));
        }
    }

    private AgentTask TaskOf(SeenAgent agent, IEnumerable<TaskJob> wanted, IEnumerable<string> removals)
    {
        // A retired agent confirms nothing, so it gets all its folders at once.
        var isRetired = core.Retired.Contains(agent.Name);
        List<TaskJob> jobs = isRetired ? [] : [.. wanted];
        jobs.Sort(static (one, other) => string.CompareOrdinal(one.Job, other.Job));
        var task = new AgentTask
        {
            Epoch = core.Epoch,
            Controller = controller,
            Protocol = Protocol.Number,
            Revision = 0,
            Jobs = jobs,
            IsDraining = agent.IsDraining,
            Remove = removals.Take(isRetired ? int.MaxValue : MaxRemovals).ToList() is { Count: > 0 } folders ? folders : null,
        };

        // Without an offer, monitors keep the models that they have. The folders are removed after the upgrade.
        return agent.IsOfOtherRelease ? task with { Remove = null } : core.Offers.AddTo(task, agent);
    }

    // A worker is also done when its job has failed, so only the controller knows. An agent that is away may skip tasks.
    private List<string>? CompletedOn(SeenAgent agent, AgentTask next)
    {
        var completed = (agent.SentTask?.Jobs.Select(RunOf) ?? agent.Runs)
            .Except(next.Jobs.Select(RunOf))
            .Where(IsCompleted)
            .Select(static run => $"{run}")
            .Union(agent.ConfirmedTask is null ? agent.SentTask?.Completed ?? [] : [], StringComparer.Ordinal)
            .TakeLast(MaxCompleted)
            .ToList();
        return completed.Count > 0 ? completed : null;

        static RunName RunOf(TaskJob job) => new(job.Job, job.Generation);
    }

    private bool IsCompleted(RunName run) =>
        core.Lives.GetValueOrDefault(run.Job)?.Record is { } record && record.Generation == run.Generation
            ? record.Outcome == JobPhase.Completed
            : core.Removals.Runs.Exists(ended => ended.IsCompleted && ended.Name == $"{run}");

    // An empty task stops all jobs of an agent. So it goes only to an agent whose work this controller knows.
    private bool NeedsFirst(SeenAgent agent, AgentTask task) =>
        task is not { Jobs.Count: 0, Models: null, RefusedModels: null, Remove: null, Withdrawn: null or [] }
        || agent.Lag is { NeedsTask: true, TakesEmptyTask: true }
        || agent is { Birth: not null, FormerProtocol: not (null or Protocol.Number) }
        || (agent.Birth is not null && (agent.Foreign.Count > 0 || (agent.State is { Incarnation: > 0 } state && Knows(state))));

    private bool Knows(AgentState state) =>
        (state.Epoch != core.Epoch && core.Claims.Knows(state.Epoch))
        || state.Work.Any(work => core.Lives.GetValueOrDefault(work.Job)?.Record.Generation == work.Generation);

    private (AgentTask Task, byte[] Json)? Fit(AgentTask task)
    {
        var json = FleetJson.Write(task, FleetJson.Default.AgentTask);
        return json.Length <= core.LargestTask ? (task, json)
            : task.Completed is not null ? Fit(task with { Completed = null })
            : task.Withdrawn is { } left && left.Count > ModelOffers.MinWithdrawn * (task.Models?.Count ?? 0)
                ? Fit(task with { Withdrawn = [.. left.SkipLast(1)] })
            : task.RefusedModels is not null ? Fit(task with { RefusedModels = null })
            : task.Remove is { } folders ? Fit(task with { Remove = folders.Count > 1 ? [.. folders.Take(folders.Count * 3 / 4)] : null })
            : task.GivenUp is not null ? Fit(task with { GivenUp = null })
            : task.CurrentModels is not null ? Fit(task with { CurrentModels = null })
            : null;
    }

    // A confirmed removal may stay in the retained task.
    private static bool IsSame(AgentTask last, AgentTask next) =>
        (last.Epoch, last.IsDraining, last.Models?.Count) == (next.Epoch, next.IsDraining, next.Models?.Count)
        && last.Jobs.SequenceEqual(next.Jobs)
        && (last.Models is null || next.Models?.SequenceEqual(last.Models) == true)
        && (last.RefusedModels?.AsEnumerable() ?? []).SequenceEqual(next.RefusedModels?.AsEnumerable() ?? [])
        && (last.CurrentModels?.AsEnumerable() ?? []).SequenceEqual(next.CurrentModels?.AsEnumerable() ?? [])
        && (last.GivenUp?.Values.SelectMany(static names => names) ?? []).SequenceEqual(
            next.GivenUp?.Values.SelectMany(static names => names) ?? []
        )
        && (last.Withdrawn ?? []).SequenceEqual(next.Withdrawn ?? [])
        && next.Remove?.Except(last.Remove ?? []).Any() != true;
}
