namespace FlameEdge.Control.Jobs;

/// <summary>The runs of a repeating job whose copies of rows the trainers may learn.</summary>
/// <param name="Run">Number of the present run among all runs of the job, from 1.</param>
/// <param name="Withdrawn">The runs that operators have taken back. Trainers delete the copies that these runs have made.</param>
internal sealed record CopyRuns(int Run, IReadOnlyList<RunRange> Withdrawn)
{
    /// <summary>True if the copies of this earlier run must go.</summary>
    public bool IsWithdrawn(int run) => Withdrawn.Any(range => range.First <= run && run <= range.Last);
}

/// <summary>Consecutive runs of a job.</summary>
/// <param name="First">Number of the first run.</param>
/// <param name="Last">Number of the last run.</param>
internal readonly record struct RunRange(int First, int Last);
