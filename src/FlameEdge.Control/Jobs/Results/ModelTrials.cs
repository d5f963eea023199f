using FlameEdge.Channels;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>
/// Decides which models of a job are accepted. A new model first goes to a few canaries, or to all agents that use the job's models. Their
/// votes decide. Without such agents, the model is accepted at once.
/// </summary>
/// <param name="mayWork">Returns false for agents that were retired.</param>
internal sealed class ModelTrials(FleetView fleet, ModelOffers offers, MonitorReports reports, Func<string, bool> mayWork)
{
    // A trial takes a day if the agent is online. After this limit, offline agents no longer delay the job.
    private static readonly TimeSpan s_longest = TimeSpan.FromDays(7);

    // A new canary starts its day of trial again, so a canary is not replaced after a restart or a short loss.
    private static readonly TimeSpan s_longestLoss = TimeSpan.FromHours(1);

    // A gateway with a new disk names no model until it has its configuration, and an empty broker shows no gateway until that connects.
    private static readonly TimeSpan s_returnTime = TimeSpan.FromMinutes(10);
    private const int LongestReason = 200;

    /// <summary>Chooses the agents of each trial, and ends the trials that are decided.</summary>
    public void Step(IEnumerable<JobLife> jobs, Moment now, Effects effects)
    {
        ILookup<ResultRecord, string>? users = null;
        var followed = offers.FollowedJobs();
        foreach (var life in jobs)
        {
            var mayReturn = MayReturn(life.Record, followed.Contains(life.Record.Job), now, effects);
            foreach (var result in life.Record.Results)
            {
                if (result.OnTrial is { Trial: { } trial } version)
                {
                    users ??= offers.Followers();
                    var job = life.Record.Job;
                    var tried = version.Predictor is { } hash ? LearnedModelName.Of(job, hash) : null;
                    List<string> own = [.. users[result].Order(StringComparer.Ordinal)];
                    var needsVote = result.HasEarlier(life.Record) && (mayReturn || own.Exists(agent => MayUseEarlier(agent, job, tried)));
                    var idle = tried is null ? [] : Count(trial, job, tried, needsVote);
                    Choose(trial, job, life.FleetSettings.Canary + idle.Count, own, now, effects);
                    Judge(
                        life.Record,
                        result,
                        version,
                        new(trial, trial.Agents.Count(agent => !idle.Contains(agent)), own.Count > 0 || needsVote, needsVote),
                        now
                    );

                    // After the end, another review starts the run that has waited for it.
                    effects.Due(version.Trial is null ? TimeSpan.Zero : trial.Since + s_longest - now.World);
                }
            }
        }
    }

    // True for a while after the job's last monitor has gone.
    private static bool MayReturn(JobRecord record, bool isFollowed, Moment now, Effects effects)
    {
        var latest = isFollowed ? DateTimeOffset.MaxValue : now.World + s_returnTime;
        record.FollowedUntil = isFollowed || record.FollowedUntil > latest ? latest : record.FollowedUntil;
        if (isFollowed || record.FollowedUntil is not { } until || until <= now.World)
        {
            return false;
        }

        effects.Due(until - now.World);
        return true;
    }

    private static void Judge(JobRecord record, ResultRecord result, StoredVersion version, Ballot ballot, Moment now)
    {
        var trial = ballot.Trial;
        var taken = trial.Agents.Count(trial.Taken.Contains);
        var refused = trial.Agents.Count(trial.Refused.ContainsKey);
        var isOver = now.World - trial.Since >= s_longest;
        var canBeTried = (ballot.IsUsed || trial.Agents.Count > 0) && version is not { IsMade: true, Predictor: null };
        if (refused > 0 && (refused * 2 >= ballot.Voters || (isOver && refused > taken)))
        {
            result.Reject(version, VersionState.Refused, trial.Refused.First(refusal => trial.Agents.Contains(refusal.Key)).Value);
        }
        else if (taken * 2 > ballot.Voters || !canBeTried || (isOver && (taken > 0 || !ballot.NeedsVote)))
        {
            version.Become(VersionState.Accepted);
        }
        else if (isOver)
        {
            VersionChanges.Drop(record, version);
            version.HasNoVote = true;
            result.Refusal =
                $"no gateway has compared it within {s_longest.Days} days; "
                + $"'flame-edge job accept {version.NameIn(record.Job)}' accepts it anyway";
        }
    }

    // An agent that has reported nothing may well use an earlier version.
    private bool MayUseEarlier(string agent, string job, string? tried) =>
        reports.On(agent, job) is var notes
        && (notes.Count == 0 || notes.Exists(note => note.Used() is { } used ? used != tried : note.Fault() is null));

    // Records the votes, and returns the agents that cannot vote for lack of windows. One monitor's objection is its gateway's vote.
    private HashSet<string> Count(FleetTrial trial, string job, string tried, bool needsVote)
    {
        var idle = new HashSet<string>(StringComparer.Ordinal);
        foreach (var agent in trial.Agents.Where(agent => fleet.Find(agent)?.IsOfOtherRelease != true))
        {
            var notes = reports.On(agent, job);
            var trying = notes.Select(static note => note.Trial).OfType<ModelNoteTrial>().Where(one => one.Model == tried).ToList();
            trial.Until = trying.Select(static one => one.Until).Append(trial.Until).Max();
            if (notes.Select(note => note.Objection(tried)).OfType<string>().FirstOrDefault() is { } why)
            {
                trial.Refused[agent] = RetainedForm.Cut(why, LongestReason) ?? why;
                trial.Taken.Remove(agent);
            }
            else if (!notes.Exists(StillTries) && notes.Exists(note => note.Accepts(tried) || (!needsVote && note.Used() == tried)))
            {
                trial.Taken.Add(agent);
                trial.Refused.Remove(agent);
            }
            else if (
                !trial.Taken.Contains(agent)
                && !trial.Refused.ContainsKey(agent)
                && notes.Count > 0
                && notes.TrueForAll(CannotCompare)
            )
            {
                idle.Add(agent);
            }
        }

        return idle;

        // The monitors of a gateway end their trials one after another.
        bool StillTries(ModelNote note) => note is { Trial: { Waiting: null } open } && open.Model == tried;

        bool CannotCompare(ModelNote note) =>
            note.Used() == tried || note.Fault() is not null || (note.Trial is { Waiting: not null } waiting && waiting.Model == tried);
    }

    // An agent that has been lost for long leaves the trial, unless no other agent is available.
    private void Choose(FleetTrial trial, string job, int? canaries, List<string> users, Moment now, Effects effects)
    {
        var known = users.ToHashSet(StringComparer.Ordinal);
        trial.Agents.RemoveWhere(agent => !mayWork(agent) || (fleet.Of(agent, now.Own)?.Birth is not null && !known.Contains(agent)));
        var free = users
            .Where(agent => fleet.Find(agent) is { IsUp: true, IsOfOtherRelease: false })
            .Except(trial.Agents, StringComparer.Ordinal)
            .ToList();
        var lost = trial.Agents.Where(agent => IsLost(agent, now, effects)).ToList();
        if (free.Count + trial.Agents.Count > lost.Count)
        {
            trial.Agents.ExceptWith(lost);
        }

        trial.Agents.UnionWith(
            free.OrderByDescending(agent => Readiness(agent, job)).Take((canaries ?? int.MaxValue) - trial.Agents.Count)
        );
    }

    // A canary needs a model and readings, or it cannot compare.
    private int Readiness(string name, string job) =>
        fleet.Find(name) is { } agent
            ? reports
                .Of(agent)
                .Where(report => report.Value.Job() == job && report.Value.Used() is not null)
                .Select(report => agent.Birth?.Telemetry?.GetValueOrDefault(report.Key) is { Messages: 0 } ? 1 : 2)
                .DefaultIfEmpty()
                .Max()
            : 0;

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

    /// <param name="Voters">The agents of the trial that can vote.</param>
    /// <param name="IsUsed">True if any agent follows the job's models.</param>
    /// <param name="NeedsVote">True if monitors may use an earlier version.</param>
    private readonly record struct Ballot(FleetTrial Trial, int Voters, bool IsUsed, bool NeedsVote);
}
