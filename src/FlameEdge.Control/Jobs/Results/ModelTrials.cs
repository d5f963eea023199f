using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>
/// Decides which models of a job are accepted. A new model first goes to a few canaries, or to all agents that use the job's models. Their
/// reports decide. Without such agents, the model is accepted at once.
/// </summary>
/// <param name="mayWork">Returns false for agents that were retired.</param>
internal sealed class ModelTrials(FleetView fleet, ModelOffers offers, Func<string, bool> mayWork)
{
    // A trial takes a day if the agent is online. After this limit, offline agents no longer delay the job.
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(7);

    // A new canary starts its day of trial again, so a canary is not replaced after a restart or a short loss.
    private static readonly TimeSpan s_longestLoss = TimeSpan.FromHours(1);
    private const int LongestReason = 200;

    /// <summary>Handles an agent's report on the model of a dataset.</summary>
    public void TakeReport(string agent, ReadOnlySpan<byte> json, IReadOnlyDictionary<string, JobLife> jobs)
    {
        if (
            FleetJson.Read(json, ControllerJson.Default.ModelNote) is not { Model: { } used } note
            || LearnedModelName.Read(used) is not { } name
            || TriedBy(agent, jobs.GetValueOrDefault(name.Job)) is not { Predictor: { } hash, Trial: { } trial }
        )
        {
            return;
        }

        var tried = LearnedModelName.Of(name.Job, hash);
        if (used == tried)
        {
            trial.Taken.Add(agent);
            trial.Refused.Remove(agent);
        }
        else if (note.Refused?.Contains(tried, StringComparison.Ordinal) == true)
        {
            trial.Refused[agent] = note.Refused.Length <= LongestReason ? note.Refused : $"{note.Refused[..LongestReason]}…";
        }
        else if (note.Trial is { Until: { } until } && note.Trial.Model == tried)
        {
            if (!(trial.Until > until))
            {
                trial.Until = until;
            }
        }
    }

    /// <summary>Chooses the agents of each trial, and ends the trials that are decided.</summary>
    public void Step(IEnumerable<JobLife> jobs, Moment now, Effects effects)
    {
        ILookup<ResultRecord, string>? users = null;
        foreach (var life in jobs)
        {
            foreach (var result in life.Record.Results)
            {
                if (result.OnTrial is { Trial: { } trial } version)
                {
                    users ??= offers.Followers();
                    List<string> own = [.. users[result].Order(StringComparer.Ordinal)];
                    Choose(trial, life.FleetSettings.Canary, own, now, effects);
                    Judge(result, version, trial, own.Count > 0, now, effects);
                }
            }
        }
    }

    private static StoredVersion? TriedBy(string agent, JobLife? life) =>
        life
            ?.Record.Results.Select(static result => result.OnTrial)
            .FirstOrDefault(version => version?.Trial?.Agents.Contains(agent) == true);

    // An agent that has been lost for long leaves the trial, unless no other agent is available.
    private void Choose(FleetTrial trial, int? canaries, List<string> users, Moment now, Effects effects)
    {
        var known = users.ToHashSet(StringComparer.Ordinal);
        trial.Agents.RemoveWhere(agent => !mayWork(agent) || (fleet.Of(agent, now.Own)?.Birth is not null && !known.Contains(agent)));
        var free = users.Where(agent => fleet.Find(agent)?.IsUp == true).Except(trial.Agents, StringComparer.Ordinal).ToList();
        var lost = trial.Agents.Where(agent => IsLost(agent, now, effects)).ToList();
        if (free.Count + trial.Agents.Count > lost.Count)
        {
            trial.Agents.ExceptWith(lost);
        }

        trial.Agents.UnionWith(free.Take((canaries ?? int.MaxValue) - trial.Agents.Count));
    }

    private bool IsLost(string agent, Moment now, Effects effects)
    {
        if (fleet.Find(agent)?.LostSince is not { } since)
        {
            return false;
        }

        var over = since + s_longestLoss;
        if (over > now.Own)
        {
            effects.Due(over - now.Own);
        }

        return over <= now.Own;
    }

    private static void Judge(ResultRecord result, StoredVersion version, FleetTrial trial, bool isUsed, Moment now, Effects effects)
    {
        var taken = trial.Agents.Count(trial.Taken.Contains);
        var refused = trial.Agents.Count(trial.Refused.ContainsKey);
        var isOver = now.World - trial.Since >= s_longest;
        var canBeTried = (isUsed || trial.Agents.Count > 0) && version is not { IsMade: true, Predictor: null };
        if (refused > 0 && (refused * 2 >= trial.Agents.Count || (isOver && refused > taken)))
        {
            result.Reject(version, VersionState.Refused, trial.Refused.First(refusal => trial.Agents.Contains(refusal.Key)).Value);
        }
        else if (isOver || taken * 2 > trial.Agents.Count || !canBeTried)
        {
            version.Become(VersionState.Accepted);
        }

        // After the end, another review starts the run that has waited for it.
        effects.HasTrial |= version.Trial is not null;
        effects.Due(version.Trial is null ? TimeSpan.Zero : trial.Since + s_longest - now.World);
    }
}
