using FlameEdge.Telemetry;

namespace FlameEdge.Live.Classifying;

/// <summary>Provides a job's model: the one that learns here while the job runs, and otherwise that of a completed run.</summary>
/// <param name="job">The job's name.</param>
/// <param name="learner">Returns the dataset's current learner, if any.</param>
/// <param name="stored">Provides the models of completed runs.</param>
internal sealed class LearnerWatch(string job, Func<IWindowLearner?> learner, IModelWatch stored, TimeProvider time) : IModelWatch
{
    private static readonly TimeSpan s_figuresInterval = TimeSpan.FromMinutes(1);
    private IWindowLearner? _current;
    private IReadOnlyList<string> _classes = [];
    private (LiveLearning? Figures, long At) _published;

    /// <inheritdoc/>
    public bool HasLeftModel => _current is null && stored.HasLeftModel;

    /// <inheritdoc/>
    public async Task<IWindowClassifier?> PollAsync(CancellationToken cancellationToken)
    {
        var present = learner() is { } found && found.Job == job ? found : null;
        if (present == _current && _classes.SequenceEqual(present?.Classes ?? []))
        {
            return _current is null ? await stored.PollAsync(cancellationToken) : null;
        }

        _classes = [.. present?.Classes ?? []];
        if (present is null)
        {
            stored.Again();
        }

        _current = present;
        _published = default;
        return present is null ? await stored.PollAsync(cancellationToken) : new LearnerClassifier(present);
    }

    /// <inheritdoc/>
    public void Again() => stored.Again();

    /// <inheritdoc/>
    public LiveModel Describe(LiveModel now)
    {
        if (_current is not { } live)
        {
            return stored.Describe(now);
        }

        // The figures change with each label, which is too often for a retained message.
        if (_published.Figures is null || time.GetElapsedTime(_published.At) >= s_figuresInterval)
        {
            _published = (live.Figures is { } figures ? Of(figures) : null, time.GetTimestamp());
        }

        return now with
        {
            Model = job,
            Live = _published.Figures,
        };
    }

    private static LiveLearning Of(LearnerFigures figures) =>
        new(Share(figures.Right, figures), Share(figures.Alone, figures), figures.Of, figures.From, figures.BytesToday);

    private static double Share(long count, LearnerFigures figures) => Math.Round((double)count / figures.Of, 3);
}
