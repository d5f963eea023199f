using FlameEdge.Rounds;

namespace FlameEdge.View.Jobs;

/// <summary>The history of a job that the page shows: rounds, events, and help between sites. Thread-safe.</summary>
internal sealed class JobHistory
{
    private readonly Lock _gate = new();
    private readonly RoundBook _rounds = new();
    private readonly EventBook _events = new();
    private readonly HelpBook _help = new();
    private string? _run;
    private long _version;
    private long _placement;

    /// <summary>A counter that increases with each change.</summary>
    public long Version => Volatile.Read(ref _version);

    /// <summary>A counter that increases when workers may have moved to other agents.</summary>
    public long Placement => Volatile.Read(ref _placement);

    /// <summary>True if the job has rounds from before the start of this program.</summary>
    public bool LacksRounds(int last)
    {
        lock (_gate)
        {
            return last > 0 && _rounds.LacksFirst;
        }
    }

    /// <summary>Records a job's news.</summary>
    public void Take(JobNews news)
    {
        lock (_gate)
        {
            var version = _version + 1;
            if (news.Round is { } round)
            {
                _rounds.Take(round, news.Time, version);
            }

            if (news.Verdicts is { } verdicts)
            {
                _rounds.Take(verdicts, version);
            }

            if (news.Site is { } step)
            {
                _help.Take(step, news.Time, version);
            }

            _events.Take(news, version);
            if (news.Change is not null)
            {
                Volatile.Write(ref _placement, version);
            }

            Volatile.Write(ref _version, version);
        }
    }

    /// <summary>Records the rounds of a checkpoint.</summary>
    public void Take(IReadOnlyList<RoundResult> rounds)
    {
        lock (_gate)
        {
            _rounds.Take(rounds, _version + 1);
            Volatile.Write(ref _version, _version + 1);
        }
    }

    /// <summary>Records the job's state. A new run clears the rounds and the help requests.</summary>
    public void Take(FleetJob job)
    {
        lock (_gate)
        {
            var run = $"{job.Status.Generation} {job.Status.Run}";
            if (_run is not null && _run != run)
            {
                Volatile.Write(ref _placement, _version + 1);
                _rounds.Clear(_version + 1);
                _help.Clear();
                Volatile.Write(ref _version, _version + 1);
            }

            _run = run;
        }
    }

    /// <summary>The changes after a version, and the current version.</summary>
    public (long Version, JobChanges Changes) Since(long version)
    {
        lock (_gate)
        {
            var isWhole = _rounds.Begun > version;
            return (_version, new(isWhole, _rounds.Since(isWhole ? 0 : version), _events.Since(version), _help.Since(version)));
        }
    }
}
