namespace FlameEdge.View.Jobs;

/// <summary>The newest events of a job.</summary>
internal sealed class EventBook
{
    /// <summary>The maximum number of events that are kept.</summary>
    public const int MaxEvents = 100;

    private const int LongestText = 300;

    // Placements within this time are shown as one event, because a large job has many.
    private static readonly TimeSpan s_placementWindow = TimeSpan.FromSeconds(5);

    private readonly Queue<(EventRow Row, long Version)> _events = new();
    private (EventRow Row, int Count, long Version)? _placing;

    /// <summary>Events that are new or have changed after a version, the oldest first.</summary>
    public IReadOnlyList<EventRow> Since(long version) =>
        [
            .. _events.Where(item => item.Version > version).Select(static item => item.Row),
            .. _placing is { } placing && placing.Version > version ? [placing.Row] : Array.Empty<EventRow>(),
        ];

    /// <summary>Adds a job's news, if it is an event that the page shows.</summary>
    public void Take(JobNews news, long version)
    {
        if (news.Change is { Event: "place", Worker: { } worker })
        {
            Place(worker, news, version);
        }
        else if (JobWords.Of(news) is var (text, isProblem))
        {
            EndPlacing();
            Add(new(version, news.Time, text.Length > LongestText ? $"{text[..LongestText]}…" : text, isProblem), version);
        }
    }

    private void Place(string worker, JobNews news, long version)
    {
        if (_placing is { } placing && news.Time - placing.Row.Time < s_placementWindow)
        {
            var count = placing.Count + 1;
            _placing = (placing.Row with { Text = $"{count} workers were given to agents." }, count, version);
            return;
        }

        EndPlacing();
        // The caller has checked that Change is not null.
        _placing = (new(version, news.Time, $"{worker} was given to {news.Change!.To}.", false), 1, version);
    }

    private void EndPlacing()
    {
        if (_placing is { } placing)
        {
            Add(placing.Row, placing.Version);
            _placing = null;
        }
    }

    private void Add(EventRow row, long version)
    {
        _events.Enqueue((row, version));
        if (_events.Count > MaxEvents)
        {
            _events.Dequeue();
        }
    }
}
