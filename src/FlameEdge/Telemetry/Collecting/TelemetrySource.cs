using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Collects one dataset: messages become samples, samples windows, windows labelled rows, rows a reservoir.</summary>
internal sealed class TelemetrySource : IAsyncDisposable
{
    private const int UnsavedAtMost = 256;
    private static readonly TimeSpan UnsavedFor = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RestartAfter = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan HoldingLook = TimeSpan.FromSeconds(1);

    private readonly TelemetrySettings settings;
    private readonly AddedClasses added;
    private readonly NumberTerms? numbers;
    private readonly TelemetryReservoir reservoir;
    private readonly TelemetryStore store;
    private readonly TelemetryIntake intake;
    private readonly IntakeStore intakeStore;
    private readonly PeoplesTelemetry people;
    private readonly TimeProvider time;
    private readonly TelemetryFaults faults;
    private readonly TaskGroup tasks;
    private readonly AsyncLock gate = new();
    private readonly Signal holding = new();
    private long savedAt;

    private TelemetrySource(TelemetrySettings settings, AddedClasses added, IStateStore state, TimeProvider time, Action<string> tell)
    {
        this.settings = settings;
        this.added = added;
        this.time = time;
        numbers = NumberTerms.Of(settings);
        reservoir = new(settings.Reservoir, numbers is null ? settings.Classes.Count : 1);
        store = new(state, settings);
        intake = new(settings, time, tell);
        intakeStore = new(state, settings, intake, time);
        people = new(state, settings);
        faults = new(settings.Name, tell);
        tasks = new(faults.ReadingFailed);
        savedAt = time.GetTimestamp();
    }

    /// <summary>The settings it was made of.</summary>
    public TelemetrySettings Settings => settings;

    /// <summary>False while its subscription has failed.</summary>
    public bool IsReading => faults.IsReading;

    /// <summary>The settings with the added classes: all of them, or those that a job has.</summary>
    public TelemetrySettings WithAdded(Predicate<string>? isOfJob = null) =>
        settings.With(added.After(settings.Classes)
            .Where((name, label) => label < settings.Classes.Count || isOfJob?.Invoke(name) != false));

    /// <summary>Sets the observer of all later windows. Null removes it.</summary>
    public async Task ObserveAsync(IWindowObserver? observer, CancellationToken cancellationToken)
    {
        using var held = await gate.EnterAsync(cancellationToken);
        intake.Observer = observer;
    }

    /// <summary>Sets the learner of all later windows. Null removes it.</summary>
    /// <param name="learner">Who learns.</param>
    /// <param name="withPast">Whether he learns first what is kept.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task FollowAsync(IWindowLearner? learner, bool withPast, CancellationToken cancellationToken)
    {
        using var held = await gate.EnterAsync(cancellationToken);
        intake.Learner = learner;
        learner?.Begin(RowForm.Of(settings));
        learner?.AddClasses(added.After(settings.Classes));
        if (withPast && learner is not null && numbers is null)
        {
            foreach (var row in reservoir.Rows.OrderBy(static row => row.Number))
            {
                learner.Learn(null, row.Features, settings.Classes[row.Label]);
            }
        }
    }

    /// <summary>What its devices show: the rows that are kept, and the latest windows without a class.</summary>
    public async Task<Dataset> WindowsAsync(CancellationToken cancellationToken)
    {
        using var held = await gate.EnterAsync(cancellationToken);
        IReadOnlyList<float[]> windows = [.. numbers is null ? reservoir.Rows.Select(static row => row.Features) : [], .. intake.Latest()];
        return new(settings.Name, [WindowFeatures.CountOf(settings)], Math.Max(1, settings.Classes.Count),
            windows.SelectMany(static window => window).ToArray(), new int[windows.Count]);
    }

    /// <summary>Hands the learner the answers that it lacks.</summary>
    public async Task TellAnswersAsync(CancellationToken cancellationToken)
    {
        using var held = await gate.EnterAsync(cancellationToken);
        if (intake.Learner is { } learner)
        {
            await people.TellAsync(learner, added.After(settings.Classes), intake.Observer, cancellationToken);
        }
    }

    /// <summary>A source that goes on with the rows and the open windows of an earlier run.</summary>
    public static async Task<TelemetrySource> OpenAsync(
        TelemetrySettings settings,
        AddedClasses added,
        IStateStore state,
        TimeProvider time,
        Action<string> tell,
        CancellationToken cancellationToken)
    {
        var source = new TelemetrySource(settings, added, state, time, tell);
        if (await source.store.LoadAsync(source.reservoir, source.intake.Taken, cancellationToken) is > 0 and var count)
        {
            var rest = source.reservoir.Count == 0 ? "it starts afresh" : $"{source.reservoir.Count} are kept";
            tell($"telemetry '{settings.Name}': {count} rows of other settings were deleted; {rest}");
        }

        await source.intakeStore.LoadAsync(source.reservoir.Seen.Sum(), cancellationToken);
        return source;
    }

    /// <summary>Collects until it is disposed. A refused subscription may be allowed later, so it is tried again.</summary>
    public void Start(ITopicFeed feed) =>
        tasks.StartAndRestart(
            RestartAfter, time, token => TaskGroup.RunAsync(token, all => CollectAsync(feed, all), SaveAsync, ReleaseAsync));

    /// <summary>Stops, and writes what is not on disk yet. A job may still be loading, and a failed write can be tried again.</summary>
    public async ValueTask DisposeAsync()
    {
        await tasks.DisposeAsync();
        using var bound = new CancellationTokenSource(Farewell, time);
        using var held = await gate.EnterAsync(bound.Token);
        Keep(intake.Tick(isEnding: true));
        await store.SaveAsync(reservoir.Seen, intake.Taken, bound.Token);
        try
        {
            await intakeStore.SaveAsync(reservoir.Seen.Sum(), isEnding: true, bound.Token);
        }
        catch (StateException error)
        {
            intake.Drops.Report($"its open windows are not stored: {error.Message.TrimEnd('.')}");
        }
    }

    /// <summary>The rows as they are now.</summary>
    /// <param name="classes">Those of the settings, and after them added ones.</param>
    /// <param name="isComplete">Leaves out rows that lack a value: without standardization no mean stands for it.</param>
    /// <param name="isInOrder">Puts the rows in the order in which they came, so that the newest can be held out; else they stand as they are kept.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task<Dataset> SnapshotAsync(
        IReadOnlyList<string> classes, bool isComplete, bool isInOrder, CancellationToken cancellationToken)
    {
        using var held = await gate.EnterAsync(cancellationToken);
        TelemetryRow[] kept = [.. isInOrder || numbers is not null ? reservoir.Rows.OrderBy(row => row.Number) : reservoir.Rows];
        var all = numbers is null ? await people.JoinAsync(kept, classes, cancellationToken) : kept;
        foreach (var name in added.After(settings.Classes).Except(classes, StringComparer.Ordinal))
        {
            intake.Drops.Warn(
                $"added {name}", $"the class '{name}' was added after a job began; its rows count from the job's next run on");
        }

        TelemetryRow[] rows = [.. all.Where(row => !isComplete || !row.Features.Any(float.IsNaN))];
        if (rows.Length < all.Length)
        {
            intake.Drops.Warn("incomplete rows",
                $"{all.Length - rows.Length} of {all.Length} rows lack a value, and a job without 'standardize' leaves them out; "
                + "with 'standardize: local' the mean stands for a missing value");
        }

        if (numbers is not null)
        {
            return MeasuredTelemetry.DatasetOf(settings, rows);
        }

        float[] features = [.. rows.SelectMany(row => row.Features)];
        return new(
            settings.Name, [WindowFeatures.CountOf(settings)], classes.Count, features, Array.ConvertAll(rows, row => row.Label));
    }

    /// <summary>Its figures.</summary>
    public async Task<TelemetryStatus> StatusAsync(CancellationToken cancellationToken)
    {
        using var held = await gate.EnterAsync(cancellationToken);
        var classes = added.After(settings.Classes);
        var answered = await people.CountAsync(classes, intake.Observer, cancellationToken);
        var byClass = classes
            .Select((name, label) => (Name: name, Rows: reservoir.Counts.ElementAtOrDefault(label) + answered.ElementAtOrDefault(label)))
            .Where(static one => one.Rows > 0)
            .ToDictionary(one => one.Name, one => one.Rows, StringComparer.Ordinal);
        if (numbers is not null && reservoir.Count > 0)
        {
            byClass = new(StringComparer.Ordinal)
                { [string.Join(" and ", numbers.Labels.Select(static label => label.Column))] = reservoir.Count };
        }

        return new(settings.Name, byClass.Values.Sum(), byClass, intake.Windows, intake.Messages, intake.Drops.ByReason, intake.Gaps)
        {
            DroppedByField = intake.Drops.ByField,
            IsLearnable = settings.Label.IsGiven || byClass.Count > 0,
            Fault = faults.Text ?? intake.Health.Impairment,
            Overflow = intake.Health.Overflow,
            DroppedPercent = intake.Health.DroppedPercent,
            Waiting = intake.Waiting,
        };
    }

    // One stream for labels and readings: a label counts for what comes after it.
    private async Task CollectAsync(ITopicFeed feed, CancellationToken cancellationToken)
    {
        await foreach (var message in feed.WatchAsync(intake.Filters, cancellationToken))
        {
            using var held = await gate.EnterAsync(cancellationToken);
            faults.ReadingWorks();
            var wasHolding = intake.IsHolding;
            Keep(intake.Take(message));
            if (intake.IsHolding && !wasHolding)
            {
                holding.Send();
            }

            if (store.UnsavedCount >= UnsavedAtMost && faults.IsStoring)
            {
                await WriteAsync(cancellationToken);
            }
        }
    }

    private void Keep(IReadOnlyList<TelemetryRow> rows)
    {
        foreach (var row in rows)
        {
            if (reservoir.Offer(row) is { } kept)
            {
                store.Put(kept.Place, kept.Row);
            }
        }
    }

    // A reading that waits for a missing one is used in time, also if no further message comes.
    private async Task ReleaseAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var next = holding.Next;
            bool isHolding;
            using (await gate.EnterAsync(cancellationToken))
            {
                Keep(intake.Tick());
                isHolding = intake.IsHolding;
            }

            await (isHolding ? Task.Delay(HoldingLook, time, cancellationToken) : next.WaitAsync(cancellationToken));
        }
    }

    // Rows that trickle in are written by time, and so are those of a failed write.
    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(UnsavedFor, time, cancellationToken);
            using var held = await gate.EnterAsync(cancellationToken);

            // A subscription that has lasted so long works, also if no device sends.
            faults.ReadingWorks();
            Keep(intake.Tick());
            if (time.GetElapsedTime(savedAt) >= UnsavedFor || !faults.IsStoring)
            {
                await WriteAsync(cancellationToken);
            }
        }
    }

    // Unsaved rows are places of the reservoir, so they need no more memory than it has.
    private async Task WriteAsync(CancellationToken cancellationToken)
    {
        try
        {
            await store.SaveAsync(reservoir.Seen, intake.Taken, cancellationToken);
            await intakeStore.SaveAsync(reservoir.Seen.Sum(), isEnding: false, cancellationToken);
            savedAt = time.GetTimestamp();
            faults.StoringWorks();
        }
        catch (StateException error)
        {
            faults.StoringFailed(error);
        }
    }
}
