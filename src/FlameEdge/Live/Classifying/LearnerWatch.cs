using FlameEdge.Telemetry;


namespace FlameEdge.Live.Classifying;

/// <summary>The model of a job: the one that learns here while the job runs, else what completed runs have left.</summary>
/// <param name="job">The job's name.</param>
/// <param name="learner">Who learns from the dataset at present.</param>
/// <param name="stored">What completed runs have left.</param>
/// <param name="time">The clock.</param>
internal sealed class LearnerWatch(string job, Func<IWindowLearner?> learner, IModelWatch stored, TimeProvider time) : IModelWatch
{
    private static readonly TimeSpan News = TimeSpan.FromMinutes(1);
    private IWindowLearner? current;
    private int classes;
    private (LiveLearning? Figures, long At) told;

    /// <inheritdoc/>
    public async Task<IWindowClassifier?> LookAsync(CancellationToken cancellationToken)
    {
        var present = learner() is { } found && found.Job == job ? found : null;
        if (present == current && (present?.Classes.Count ?? 0) == classes)
        {
            return current is null ? await stored.LookAsync(cancellationToken) : null;
        }

        classes = present?.Classes.Count ?? 0;
        if (present is null)
        {
            stored.Again();
        }

        current = present;
told = default;
        return present is null ? await stored.LookAsync(cancellationToken) : new LearnerClassifier(present);
    }

    /// <inheritdoc/>
    public void Again() => stored.Again();

    /// <inheritdoc/>
    public LiveModel Describe(LiveModel now)
    {
        if (current is not { } live)
        {
            return stored.Describe(now);
        }

        // They change with each label, and a retained message is no place for that.
        if (told.Figures is null || time.GetElapsedTime(told.At) >= News)
        {
            told = (live.Figures is { } figures ? Of(figures) : null, time.GetTimestamp());
        }

        return now with { Model = job, Live = told.Figures };
    }

    private static LiveLearning Of(LearnerFigures figures) => new(Share(figures.Right, figures), Share(figures.Alone, figures), figures.Of, figures.From, figures.BytesToday);

    private static double Share(long count, LearnerFigures figures) => Math.Round((double)count / figures.Of, 3);
}
