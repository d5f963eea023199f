using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Remembers the versions of deleted jobs, so that monitors leave them when a new job of the same name has a model.</summary>
internal sealed class DeletedJobs
{
    private const int MaxJobs = 64;

    /// <summary>The newest first.</summary>
    public List<DeletedJob> All { get; set; } = [];

    /// <summary>Records a job that is being deleted.</summary>
    public void Add(JobRecord record)
    {
        foreach (var result in record.Results)
        {
            foreach (
                var model in result.Left.AsEnumerable().Reverse().Concat(result.Versions.Select(static one => one.Predictor).Reverse())
            )
            {
                record.Drop(model);
            }
        }

        if (record is { IsUsedLive: true, Dropped: { } versions })
        {
            All = [new(record.Job, versions), .. All.Where(job => job.Job != record.Job).Take(MaxJobs - 1)];
        }
    }

    /// <summary>Gives a new job the versions of the deleted one.</summary>
    public void PassTo(JobRecord record)
    {
        if (All.Find(job => job.Job == record.Job) is { } deleted)
        {
            All.Remove(deleted);
            record.Dropped = deleted.Versions;
            record.IsUsedLive = true;
        }
    }
}
