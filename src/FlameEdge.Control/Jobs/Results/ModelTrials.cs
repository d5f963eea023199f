using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>
/// Decides which models of a job are accepted. A new model first goes to a few canaries, or to all agents that use the job's models. Their
/// reports decide. Without such agents, the model is accepted at once.
/// </summary>
/// <param name="models">The models for live data.</param>
/// <param name="mayWork">Returns false for agents that were retired.</param>
internal sealed class ModelTrials(FleetView fleet, LearnedModels models, Func<string, bool> mayWork)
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
            || jobs.GetValueOrDefault(name.Job)?.Record.Runs?.Trial is not { Model: { } hash } trial
            || !trial.Agents.Contains(agent)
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

    /// <summary>Begins and ends trials.</summary>
    public void Step(IEnumerable<JobLife> jobs, Moment now, Effects effects)
    {
        ILookup<string, string>? users = null;
        foreach (var life in jobs)
        {
            var record = life.Record;
            if (life.FleetSettings is { Repeat: not null } or { Canary: not null })
            {
                Begin(record, record.Runs ??= new(), now);
            }

            if (record.Runs is { Trial: { } trial } runs)
            {
                users ??= models.Followers();
                List<string> own = [.. users[record.Job].Order(StringComparer.Ordinal)];
                Choose(trial, life.FleetSettings.Canary, own, now, effects);
                Judge(record, runs, trial, own.Count > 0, now, effects);
            }
        }
    }

    private static void Begin(JobRecord record, JobRuns runs, Moment now)
    {
        if (record is { Outcome: JobPhase.Completed, Checkpoints: [var newest, ..] } && runs.Last != newest.Hash)
        {
            runs.Last = newest.Hash;
            runs.Trial = new()
            {
                Checkpoint = newest.Hash,
                Accuracy = record.Accuracy,
                Numbers = record.Numbers,
                Since = now.World,
            };
        }
    }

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

    private void Judge(JobRecord record, JobRuns runs, FleetTrial trial, bool isUsed, Moment now, Effects effects)
    {
        var taken = trial.Agents.Count(trial.Taken.Contains);
        var refused = trial.Agents.Count(trial.Refused.ContainsKey);
        var isOver = now.World - trial.Since >= s_longest;
        if (trial.Model is { } model && record.LeftModels.Contains(model))
        {
            End(runs, "it was taken back before", effects);
        }
        else if (refused > 0 && (refused * 2 >= trial.Agents.Count || (isOver && refused > taken)))
        {
            models.Leave(record, trial.Model);
            End(runs, trial.Refused.First(refusal => trial.Agents.Contains(refusal.Key)).Value, effects);
        }
        else if (isOver || taken * 2 > trial.Agents.Count || !(isUsed || trial.Agents.Count > 0) || IsNoNews(record, trial))
        {
            runs.Accept(trial);
            models.Use(record, trial.Model);
            End(runs, null, effects);
        }
        else
        {
            effects.HasTrial = true;
            effects.Due(trial.Since + s_longest - now.World);
        }
    }

    // True if the model cannot be used on live data, or is already in use there.
    private static bool IsNoNews(JobRecord record, FleetTrial trial) =>
        trial.IsMade && (trial.Model is null || trial.Model == record.Models.FirstOrDefault());

    // Requests another review for the work that waited for the end of the trial.
    private static void End(JobRuns runs, string? refused, Effects effects)
    {
        runs.EndTrial(refused);
        effects.HasWaste = true;
        effects.Due(TimeSpan.Zero);
    }
}
