using FlameEdge.View.Serving;

namespace FlameEdge.View.Jobs;

/// <summary>Sends a job's changes to one open page.</summary>
/// <param name="reading">Provides the job's graph and workers for this page.</param>
internal sealed class JobSending(string name, EventStream page, JobBoard board, JobPage reading)
{
    private FleetJob? _job;
    private bool _hasSentJob;
    private PlanRow? _plan;
    private (string?, string?) _problems;
    private JobHistory? _history;
    private long _version;

    /// <summary>Sends the changes since the last call.</summary>
    public async Task SendAsync(CancellationToken cancellationToken)
    {
        var job = board.Find(name);
        if (!ReferenceEquals(job, _job) || (!_hasSentJob && board.IsLoaded))
        {
            var row = job is null ? JobRow.Gone(name) : JobRow.WholeOf(job);
            await page.SendAsync("job", row, JobJson.Default.JobRow, cancellationToken);
            _job = job;
            _hasSentJob = true;
        }

        if (!ReferenceEquals(reading.Plan, _plan))
        {
            _plan = reading.Plan;
            // A plan never becomes null again after it is read.
            await page.SendAsync("plan", _plan!, JobJson.Default.PlanRow, cancellationToken);
        }

        if (reading.TakeWorkers() is { Count: > 0 } workers)
        {
            await page.SendAsync("workers", workers, JobJson.Default.IReadOnlyListJobWorker, cancellationToken);
        }

        if (board.HistoryOf(name) is { } history && (history != _history || history.Version != _version))
        {
            if (history != _history)
            {
                _version = 0;
            }

            (_version, var changes) = history.Since(_version);
            _history = history;
            await page.SendAsync("changes", changes, JobJson.Default.JobChanges, cancellationToken);
        }

        if ((reading.PlanProblem, reading.RoundProblem) is var problems && problems != _problems)
        {
            _problems = problems;
            await page.SendAsync(
                "problems",
                new(problems.PlanProblem, problems.RoundProblem),
                JobJson.Default.JobProblems,
                cancellationToken
            );
        }
    }
}
