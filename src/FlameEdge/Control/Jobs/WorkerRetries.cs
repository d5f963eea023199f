using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs;

/// <summary>When a worker that failed is started again, and which failures count against its job.</summary>
/// <param name="record">The job as it is remembered.</param>
/// <param name="places">Begins new attempts.</param>
/// <param name="happened">Receives what happens.</param>
/// <param name="firstPause">The pause after the first failure; doubled after each further one.</param>
internal sealed class WorkerRetries(JobRecord record, WorkerPlaces places, List<JobEvent> happened, TimeSpan firstPause)
{
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(1);

    // A trainer that the job can do without: its data may be repaired without a word, and each attempt costs every device a new document.
    private static readonly TimeSpan s_longestPauseOfSpare = TimeSpan.FromHours(1);

    // An aggregator hands over its last checkpoint after it has sent its workers home, which takes up to half a minute.
    private static readonly TimeSpan s_longestFarewell = TimeSpan.FromMinutes(1);
    private int _excuses;
    private int _excusesOfTrainers;
    private int _learners;
    private int _learnersLeft;

    /// <summary>Notes who works while others are missing, and forgets the failures of those who have recovered.</summary>
    public void Look(JobReading reading, Moment now)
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
        _learnersLeft = record.Workers.Count(worker => worker.Failures <= reading.Terms.Retries && reading.IsLearner(worker));
    }

    /// <summary>A worker's attempt has failed.</summary>
    /// <returns>True where the job cannot go on.</returns>
    public bool Fail(WorkerRecord worker, JobReading reading, Moment now)
    {
        worker.Tries++;
        worker.Failure = worker.Why;
        var wasOut = worker.Failures > reading.Terms.Retries;
        worker.Failures += worker.WasShort ? 0 : 1;
        var isOut = worker.Failures > reading.Terms.Retries;
        _learnersLeft -= isOut && !wasOut && reading.IsLearner(worker) ? 1 : 0;
        if (isOut && !IsSpare(worker, reading))
        {
            return true;
        }

        var longest = isOut ? s_longestPauseOfSpare : s_longestPause;
        worker.RetryAt = now.World + TimeSpan.FromTicks(Math.Min(longest.Ticks, firstPause.Ticks << Math.Min(20, worker.Tries - 1)));
        return false;
    }

    /// <summary>These agents run anew, or their data has changed: their workers are tried at once.</summary>
    public void Forgive(IReadOnlySet<string> agents)
    {
        foreach (var worker in record.Workers.Where(worker => worker is { Agent: { } agent, RetryAt: not null } && agents.Contains(agent)))
        {
            worker.Tries = 0;
            worker.Failures = 0;
            worker.RetryAt = DateTimeOffset.MinValue;
        }
    }

    /// <summary>Gives the aggregators a new attempt where they are: they read how many rounds there are only when they start, and go on after the last one that was completed.</summary>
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

    /// <summary>Starts those again whose time has come, or for whom others have returned.</summary>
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

    // An aggregator that fails may have sent its workers home. They are done only when it is.
    private void Recall(JobReading reading, FleetView fleet, Moment now, Effects effects)
    {
        if (
            record.Workers.Where(reading.IsTop).Where(top => top.Phase != WorkPhase.Done && top.RetryAt is null).Max(top => top.BeganAt)
            is not { } began
        )
        {
            return;
        }

        foreach (
            var worker in record.Workers.Where(worker => worker is { Phase: WorkPhase.Done, Agent: not null } && !reading.IsTop(worker))
        )
        {
            if (began <= (worker.BeganAt ?? DateTimeOffset.MinValue))
            {
                continue; // The aggregator that sent it home is the present one.
            }

            // Where it went home after the new beginning, the present one may have ended well.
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
        happened.Add(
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

    // How many others excuse a failure of this one. An aggregator cannot work without its trainers, but a trainer can without another that fails.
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
            "failed" => worker.Failures > 0 && worker.Failures <= reading.Terms.Retries, // Two that fail must not excuse each other for ever.
            _ => true,
        };

    // A trainer without which the others are a quorum.
    private bool IsSpare(WorkerRecord worker, JobReading reading) =>
        reading.Job is { } job && reading.IsLearner(worker) && _learnersLeft >= job.Rounds.QuorumOf(_learners);
}
