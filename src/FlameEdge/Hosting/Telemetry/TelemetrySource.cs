using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Answers;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Hosting.Telemetry;

/// <summary>Collects one dataset: messages become samples, samples windows, windows labelled rows, rows a reservoir.</summary>
internal sealed class TelemetrySource : IAsyncDisposable
{
    private const int UnsavedAtMost = 256;
    private static readonly TimeSpan UnsavedFor = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(10);

    private readonly TelemetrySettings settings;
    private readonly NumberTerms? numbers;
    private readonly TelemetryReservoir reservoir;
    private readonly TelemetryStore store;
    private readonly TelemetryIntake intake;
    private readonly PeoplesTelemetry people;
    private readonly TimeProvider time;
    private readonly SemaphoreSlim gate = new(1, 1);
    private long savedAt;

    private TelemetrySource(TelemetrySettings settings, IStateStore state, TimeProvider time, Action<string> tell)
    {
        this.settings = settings;
        this.time = time;
        numbers = NumberTerms.Of(settings);
        reservoir = new(settings.Reservoir, numbers is null ? settings.Classes.Count : 1);
        store = new(state, settings);
        intake = new(settings, time, tell);
        people = new(state, settings);
        savedAt = time.GetTimestamp();
    }

    /// <summary>The settings it was made of.</summary>
    public TelemetrySettings Settings => settings;

    /// <summary>Lets somebody see all windows from now on; null for nobody.</summary>
    public Task ObserveAsync(IWindowObserver? observer, CancellationToken cancellationToken) => LockedAsync(
        () =>
        {
            intake.Observer = observer;
            return Task.CompletedTask;
        },
        cancellationToken);

    /// <summary>Lets somebody learn from all windows from now on; null for nobody.</summary>
    /// <param name="learner">Who learns.</param>
    /// <param name="withPast">Whether he learns first what is kept.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public Task FollowAsync(IWindowLearner? learner, bool withPast, CancellationToken cancellationToken) => LockedAsync(
        () =>
        {
            intake.Learner = learner;
            learner?.Begin(RowForm.Of(settings));
            foreach (var row in withPast && learner is not null && numbers is null ? reservoir.Rows.OrderBy(static row => row.Number) : Enumerable.Empty<TelemetryRow>())
            {
                learner!.Learn(null, row.Features, settings.Classes[row.Label]); // not null: else there are no rows
            }

            return Task.CompletedTask;
        },
        cancellationToken);

    /// <summary>What its devices show: the rows that are kept, and the latest windows without a class.</summary>
    public async Task<Dataset> WindowsAsync(CancellationToken cancellationToken)
    {
        IReadOnlyList<float[]> windows = [];
        await LockedAsync(
            () =>
            {
                windows = [.. numbers is null ? reservoir.Rows.Select(static row => row.Features) : [], .. intake.Latest()];
                return Task.CompletedTask;
            },
            cancellationToken);
        return new(settings.Name, [WindowFeatures.CountOf(settings)], Math.Max(1, settings.Classes.Count), windows.SelectMany(static window => window).ToArray(), new int[windows.Count]);
    }

    /// <summary>Hands the learner the answers that it lacks.</summary>
    public Task TellAnswersAsync(CancellationToken cancellationToken) => LockedAsync(() => intake.Learner is { } learner ? people.TellAsync(learner, intake.Observer, cancellationToken) : Task.CompletedTask, cancellationToken);

    /// <summary>A source that goes on with the rows an earlier run kept.</summary>
    public static async Task<TelemetrySource> OpenAsync(TelemetrySettings settings, IStateStore state, TimeProvider time, Action<string> tell, CancellationToken cancellationToken)
    {
        var source = new TelemetrySource(settings, state, time, tell);
        if (await source.store.LoadAsync(source.reservoir, source.intake.Taken, cancellationToken) is > 0 and var count)
        {
            tell($"telemetry '{settings.Name}': {count} rows of other settings were deleted; {(source.reservoir.Count == 0 ? "it starts afresh" : $"{source.reservoir.Count} are kept")}");
        }

        return source;
    }

    /// <summary>Collects until cancelled; the first fault ends it.</summary>
    public async Task RunAsync(ITopicFeed feed, CancellationToken cancellationToken)
    {
        using var together = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] parts = [CollectAsync(feed, together.Token), SaveAsync(together.Token)];
        var first = await Task.WhenAny(parts);
        await together.CancelAsync();
        await Task.WhenAll(parts).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first;
    }

    /// <summary>Writes what is not on disk yet. A job may still be loading: the gate stays.</summary>
    public async ValueTask DisposeAsync()
    {
        using var bound = new CancellationTokenSource(Farewell, time);
        await LockedAsync(() => WriteAsync(bound.Token), bound.Token);
    }

    /// <summary>The rows as they are now.</summary>
    /// <param name="isComplete">Leaves out rows that lack a value: without standardization no mean stands for it.</param>
    /// <param name="isInOrder">Puts the rows in the order in which they came, so that the newest can be held out; else they stand as they are kept.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task<Dataset> SnapshotAsync(bool isComplete, bool isInOrder, CancellationToken cancellationToken)
    {
        Dataset? dataset = null;
        await LockedAsync(async () =>
        {
            TelemetryRow[] kept = [.. isInOrder || numbers is not null ? reservoir.Rows.OrderBy(row => row.Number) : reservoir.Rows];
            var all = numbers is null ? await people.JoinAsync(kept, cancellationToken) : kept;
            TelemetryRow[] rows = [.. all.Where(row => !isComplete || !row.Features.Any(float.IsNaN))];
            if (rows.Length < all.Length)
            {
                intake.Drops.Warn("incomplete rows", $"{all.Length - rows.Length} of {all.Length} rows lack a value, and a job without 'standardize' leaves them out; with 'standardize: local' the mean stands for a missing value");
            }

            if (numbers is not null)
            {
                dataset = MeasuredTelemetry.DatasetOf(settings, rows);
                return;
            }

            float[] features = [.. rows.SelectMany(row => row.Features)];
            dataset = new(settings.Name, [WindowFeatures.CountOf(settings)], settings.Classes.Count, features, Array.ConvertAll(rows, row => row.Label));
        }, cancellationToken);
        return dataset!; // The lock was held, or it has thrown.
    }

    /// <summary>Its figures.</summary>
    public async Task<TelemetryStatus> StatusAsync(CancellationToken cancellationToken)
    {
        TelemetryStatus? status = null;
        await LockedAsync(async () =>
        {
            var answered = await people.CountAsync(intake.Observer, cancellationToken);
            var byClass = settings.Classes.Select((name, label) => (Name: name, Rows: reservoir.Counts[label] + answered[label])).Where(static one => one.Rows > 0).ToDictionary(one => one.Name, one => one.Rows, StringComparer.Ordinal);
            if (numbers is not null && reservoir.Count > 0)
            {
                byClass = new(StringComparer.Ordinal) { [string.Join(" and ", numbers.Labels.Select(static label => label.Column))] = reservoir.Count };
            }

            status = new(settings.Name, byClass.Values.Sum(), byClass, intake.Windows, intake.Messages, intake.Drops.ByReason, intake.Gaps) { DroppedByField = intake.Drops.ByField, IsLearnable = settings.Label.IsGiven || byClass.Count > 0 };
        }, cancellationToken);
        return status!; // The lock was held, or it has thrown.
    }

    // One stream for labels and readings: a label counts for what comes after it.
    private async Task CollectAsync(ITopicFeed feed, CancellationToken cancellationToken)
    {
        await foreach (var message in feed.WatchAsync(intake.Filters, cancellationToken))
        {
            await LockedAsync(() => KeepAsync(intake.Take(message), cancellationToken), cancellationToken);
        }
    }

    private async Task KeepAsync(IReadOnlyList<TelemetryRow> rows, CancellationToken cancellationToken)
    {
        foreach (var row in rows)
        {
            if (reservoir.Offer(row) is { } kept)
            {
                store.Put(kept.Place, kept.Row);
            }
        }

        if (store.UnsavedCount >= UnsavedAtMost)
        {
            await WriteAsync(cancellationToken);
        }
    }

    // Rows that trickle in are written by time.
    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(UnsavedFor, time, cancellationToken);
            await LockedAsync(() => time.GetElapsedTime(savedAt) >= UnsavedFor ? WriteAsync(cancellationToken) : Task.CompletedTask, cancellationToken);
        }
    }

    private async Task WriteAsync(CancellationToken cancellationToken)
    {
        await store.SaveAsync(reservoir.Seen, intake.Taken, cancellationToken);
        savedAt = time.GetTimestamp();
    }

    private async Task LockedAsync(Func<Task> work, CancellationToken cancellationToken)
    {
        await gate.WaitAsync(cancellationToken);
        try
        {
            await work();
        }
        finally
        {
            gate.Release();
        }
    }
}
