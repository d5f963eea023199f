using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Texts;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Decides when a failed worker is restarted, and which failures count against its job.</summary>
/// <param name="record">The stored job.</param>
/// <param name="places">Begins new attempts.</param>
/// <param name="events">Collects the job's events.</param>
/// <param name="firstPause">The pause after the first failure; doubled after each further one.</param>
internal sealed class WorkerRetries(JobRecord record, WorkerPlaces places, List<JobEvent> events, TimeSpan firstPause)
{
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(1);

    // The longest pause for a trainer that the job does not need. Its data may be repaired at any time, but each attempt sends every agent
    // a new document.
    private static readonly TimeSpan s_longestPauseOfSpare = TimeSpan.FromHours(1);

    // An aggregator hands over its last checkpoint after it has dismissed its workers, which takes up to half a minute.
    private static readonly TimeSpan s_longestFarewell = TimeSpan.FromMinutes(1);
    private int _excuses;
    private int _excusesOfTrainers;
    private int _learners;
    private int _learnersLeft;

    /// <summary>Marks the workers that run while others are missing, and resets the failures of those that have recovered.</summary>
    public void NoteMissing(JobReading reading, Moment now)
    {
        (_excuses, _excusesOfTrainers) = (
            record.Workers.Count(worker => IsExcuse(worker, reading)),
            record.Workers.Count(worker => IsExcuseOfTrainers(worker, reading))
        );
        foreach (var worker in record.Workers.Where(worker => worker is { Agent: not null, RetryAt: null }))
        {
            worker.WasShort |= ExcusesOf(worker, reading) > 0;
            if (
                worker is { Tries: > 0, Phase: WorkPhase.Running }
                && record.Round > worker.BeganAfterRound
                && (reading.IsTop(worker) || now.World - worker.BeganAt >= s_longestPause)
            )
            {
                worker.Tries = 0;
                worker.Failures = 0;
                worker.Failure = null;
            }
        }

        _learners = record.Workers.Count(reading.IsLearner);
        _learnersLeft = record.Workers.Count(worker => worker.Failures <= reading.FleetSettings.Retries && reading.IsLearner(worker));
    }

    /// <summary>Records that a worker's attempt has failed.</summary>
    /// <returns>True if the job cannot go on.</returns>
    public bool Fail(WorkerRecord worker, JobReading reading, Moment now)
    {
        worker.Tries++;
        worker.Failure = worker.Why;
        var wasOut = worker.Failures > reading.FleetSettings.Retries;
        worker.Failures += worker.WasShort ? 0 : 1;
        var isOut = worker.Failures > reading.FleetSettings.Retries;
        _learnersLeft -= isOut && !wasOut && reading.IsLearner(worker) ? 1 : 0;
        if (isOut && !IsSpare(worker, reading))
        {
            return true;
        }

        var longest = isOut ? s_longestPauseOfSpare : s_longestPause;
        worker.RetryAt = now.World + TimeSpan.FromTicks(Math.Min(longest.Ticks, firstPause.Ticks << Math.Min(20, worker.Tries - 1)));
        return false;
    }

    /// <summary>Retries the workers of these agents at once, because the agents have restarted or their data has changed.</summary>
    public void Forgive(IReadOnlySet<string> agents)
    {
        foreach (var worker in record.Workers.Where(worker => worker is { Agent: { } agent, RetryAt: not null } && agents.Contains(agent)))
        {
            worker.Tries = 0;
            worker.Failures = 0;
            worker.RetryAt = DateTimeOffset.MinValue;
        }
    }

    /// <summary>
    /// Restarts the aggregators on their current agents, because they read the number of rounds only at the start. They continue after the
    /// last completed round.
    /// </summary>
    public void RestartAggregators(JobReading reading, FleetView fleet, Moment now)
    {
        foreach (
            var worker in record.Workers.Where(worker =>
                worker is { Agent: not null, RetryAt: null, Attempt: > 0 } && worker.Phase != WorkPhase.Done && !reading.IsLearner(worker)
            )
        )
        {
            worker.Why = "the job's rounds have changed";
            Begin(worker, fleet, now);
        }
    }

    /// <summary>Restarts the workers whose pause is over, or whose missing peers have returned.</summary>
    public void Retry(JobReading reading, FleetView fleet, Moment now, Effects effects)
    {
        foreach (var worker in record.Workers.Where(worker => worker.RetryAt is not null))
        {
            if (worker.RetryAt > now.World && (!worker.WasShort || ExcusesOf(worker, reading) > 0))
            {
                effects.Due(worker.RetryAt.Value - now.World);
                continue;
            }

            worker.RetryAt = null;
            Begin(worker, fleet, now);
        }

        Recall(reading, fleet, now, effects);
    }

    // A failing aggregator may have dismissed its workers. They are restarted unless the aggregator itself is done.
    private void Recall(JobReading reading, FleetView fleet, Moment now, Effects effects)
    {
        if (
            record.Workers.Where(reading.IsTop).Where(top => top.Phase != WorkPhase.Done && top.RetryAt is null).Max(top => top.BeganAt)
            is not { } began
        )
        {
            return;
        }

        // Under another controller, an aggregator that this one does not know may have dismissed them.
        began = record.TakenBackAt > began ? record.TakenBackAt.Value : began;

        foreach (
            var worker in record.Workers.Where(worker => worker is { Phase: WorkPhase.Done, Agent: not null } && !reading.IsTop(worker))
        )
        {
            if (began <= (worker.BeganAt ?? DateTimeOffset.MinValue))
            {
                continue; // The current aggregator dismissed this worker.
            }

            // If the worker ended after the aggregator's restart, that aggregator may have completed, so wait for it.
            var sure = worker.DoneSince < began ? began : (worker.DoneSince ?? now.World) + s_longestFarewell;
            if (sure <= now.World)
            {
                Begin(worker, fleet, now);
            }
            else
            {
                effects.Due(sure - now.World);
            }
        }
    }

    private void Begin(WorkerRecord worker, FleetView fleet, Moment now)
    {
        events.Add(
            new JobEvent
            {
                Event = "retry",
                Generation = record.Generation,
                Worker = worker.Id,
                To = worker.Agent,
                Attempt = worker.Attempt + 1,
                Why = worker.Why,
            }
        );
        places.Begin(worker, worker.Agent, fleet, now);
    }

    // Counts the missing workers that excuse this worker's failure. An aggregator needs its trainers, but a trainer does not need another
    // trainer that fails.
    private int ExcusesOf(WorkerRecord worker, JobReading reading) =>
        reading.IsLearner(worker)
            ? _excusesOfTrainers - (IsExcuseOfTrainers(worker, reading) ? 1 : 0)
            : _excuses - (IsExcuse(worker, reading) ? 1 : 0);

    private static bool IsExcuseOfTrainers(WorkerRecord worker, JobReading reading) =>
        IsExcuse(worker, reading) && (worker.MissingWhy != "failed" || !reading.IsLearner(worker));

    private static bool IsExcuse(WorkerRecord worker, JobReading reading) =>
        worker.MissingWhy switch
        {
            null => false,
            "refused" or "unplaced" => !reading.IsLearner(worker), // An aggregator does not know the trainers that have no place.
            // Two failing workers must not excuse each other forever.
            "failed" => worker.Failures > 0 && worker.Failures <= reading.FleetSettings.Retries,
            _ => true,
        };

    // True for a trainer if the other trainers are a quorum without it, and for a site while another one is left.
    private bool IsSpare(WorkerRecord worker, JobReading reading) =>
        reading.Job is { } job && reading.IsLearner(worker) && _learnersLeft >= (reading.HasSites ? 1 : job.Rounds.QuorumOf(_learners));
}
