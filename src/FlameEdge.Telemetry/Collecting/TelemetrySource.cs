using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry.Payloads.Sparkplug;
using FlameEdge.Waiting;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Collects one dataset. It turns messages into samples, windows and labelled rows, and keeps the rows in a reservoir.</summary>
internal sealed class TelemetrySource : IAsyncDisposable
{
    private const int UnsavedAtMost = 256;
    private const double BurstHz = 10;
    private static readonly TimeSpan s_unsavedFor = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_restartAfter = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_holdingInterval = TimeSpan.FromSeconds(1);

    private readonly TelemetrySettings _settings;
    private readonly AddedClasses _added;
    private readonly NumberLabelRules? _numbers;
    private readonly TelemetryReservoir _reservoir;
    private readonly TelemetryStore _store;
    private readonly TelemetryIntake _intake;
    private readonly IntakeStore _intakeStore;
    private readonly AnswerTelemetry _people;
    private readonly TimeProvider _time;
    private readonly TelemetryFaults _faults;
    private readonly TaskGroup _tasks;
    private readonly AsyncLock _gate = new();
    private readonly Signal _holding = new();
    private Task? _pause;
    private long _savedAt;

    private TelemetrySource(TelemetrySettings settings, AddedClasses added, IStateStore state, TimeProvider time, Action<string> report)
    {
        _settings = settings;
        _added = added;
        _time = time;
        _numbers = NumberLabelRules.Of(settings);
        _reservoir = new(settings.Reservoir, _numbers is null ? settings.Classes.Count : 1);
        _store = new(state, settings);
        _intake = new(settings, time, report);
        _intakeStore = new(state, settings, _intake, time);
        _people = new(state, settings);
        _faults = new(settings.Name, report);
        _tasks = new(_faults.ReadingFailed);
        _savedAt = time.GetTimestamp();
    }

    /// <summary>The settings that the source was opened with.</summary>
    public TelemetrySettings Settings => _settings;

    /// <summary>False while its subscription has failed.</summary>
    public bool IsReading => _faults.IsReading;

    /// <inheritdoc cref="TelemetryStore.AsideCount"/>
    public int SetAside => _store.AsideCount;

    /// <inheritdoc cref="TelemetryStore.DiscardAsync"/>
    public async Task DiscardAsync(CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        await _store.SaveAsync(_reservoir, _intake.Taken, cancellationToken);
        await _store.DiscardAsync(_reservoir, _intake.Taken, cancellationToken);
    }

    /// <summary>The settings with the added classes: all of them, or those that a job has.</summary>
    public TelemetrySettings WithAdded(Predicate<string>? isOfJob = null) =>
        _settings.With(
            _added.After(_settings.Classes).Where((name, label) => label < _settings.Classes.Count || isOfJob?.Invoke(name) != false)
        );

    /// <summary>What a dataset asks of its feed. One with states counts as readings, because a state may raise an alarm.</summary>
    public static FeedReader ReaderOf(TelemetrySettings settings) =>
        new(
            settings.Name,
            TopicRoutes.FiltersOf(settings),
            settings switch
            {
                { IsMedia: true } => FeedKind.Media,
                { States.Count: > 0 } => FeedKind.Readings,
                { RateHz: >= BurstHz } or { IsRaw: true } or { Burst: not null } => FeedKind.Bursts,
                _ => settings.Features.Contains(RawFeatures.Spectrum) ? FeedKind.Bursts : FeedKind.Readings,
            }
        );

    /// <inheritdoc cref="TelemetryCollector.PauseAsync"/>
    public async Task PauseAsync(Task end, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        _pause = end;
    }

    /// <summary>Sets the observer of all later windows. Null removes it.</summary>
    public async Task ObserveAsync(IWindowObserver? observer, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        _intake.Observer = observer;
    }

    /// <summary>Sets the learner of all later windows. Null removes it.</summary>
    /// <param name="withPast">True to pass the stored rows to the learner first.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public async Task FollowAsync(IWindowLearner? learner, bool withPast, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        _intake.Learner = learner;
        var watched = RowForm.Of(_settings.Watched());
        learner?.Begin(watched);
        learner?.AddClasses(_added.After(_settings.Classes));
        if (withPast && learner is not null && _numbers is null)
        {
            foreach (var row in RowsAs(watched, _reservoir.Rows.OrderBy(static row => row.Number)))
            {
                learner.Learn(null, row.Features, _settings.Classes[row.Label]);
            }
        }
    }

    /// <summary>The stored rows and the latest windows with the features of a live job, without their classes.</summary>
    public async Task<Dataset> WindowsAsync(CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var form = RowForm.Of(_settings.OfLiveJob());
        var watched = RowForm.Of(_settings.Watched());
        IReadOnlyList<float[]> windows =
        [
            .. _numbers is null ? RowsAs(form, _reservoir.Rows).Select(static row => row.Features) : [],
            .. _intake.Latest().Select(window => form.Read(window, watched)).OfType<float[]>(),
        ];
        return new(
            _settings.Name,
            [form.Length],
            Math.Max(1, _settings.Classes.Count),
            windows.SelectMany(static window => window).ToArray(),
            new int[windows.Count]
        );
    }

    /// <summary>Passes new answers to the learner.</summary>
    public async Task PassAnswersAsync(CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        if (_intake.Learner is { } learner)
        {
            await _people.PassAnswersAsync(learner, _added, _intake.Observer, cancellationToken);
        }
    }

    /// <summary>Opens a source with the rows and the open windows of an earlier run.</summary>
    public static async Task<TelemetrySource> OpenAsync(
        TelemetrySettings settings,
        AddedClasses added,
        IStateStore state,
        TimeProvider time,
        Action<string> report,
        CancellationToken cancellationToken
    )
    {
        var source = new TelemetrySource(settings, added, state, time, report);
        if (await source._store.LoadAsync(source._reservoir, source._intake.Taken, cancellationToken) is { } change)
        {
            report($"telemetry '{settings.Name}': {change}");
        }

        await source._intakeStore.LoadAsync(source._reservoir.Seen.Sum(), cancellationToken);
        return source;
    }

    /// <summary>Begins a dataset that has never had a device with the messages by which a search has found it.</summary>
    public async Task BeginWithAsync(IReadOnlyList<TopicMessage> found, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var first = _intake.Taken.IsEmpty && !_intake.HasAnyDevice ? _intake.FirstOf(found) : [];
        foreach (var message in _intake.Reader.Senders is { } senders ? FoundMessages.For(senders, first) : first)
        {
            Keep(_intake.Take(message));
        }
    }

    /// <summary>Takes a reading of the hosting program. A program loses none, so no reading waits for a missing one.</summary>
    /// <param name="cancellationToken">Cancels only the wait before the reading is taken.</param>
    public async Task TakeAsync(TopicMessage message, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        Keep(_intake.Take(message));
        if (_intake.IsHolding)
        {
            Keep(_intake.Tick(isEnding: true));
        }

        if (_store.UnsavedCount >= UnsavedAtMost && _faults.IsStoring)
        {
            await WriteAsync(CancellationToken.None);
        }
    }

    /// <summary>Collects until it is disposed. A refused subscription may be allowed later, so it is tried again.</summary>
    /// <param name="rebirths">Asks Sparkplug nodes for births; null if the feed cannot send.</param>
    public void Start(IDatasetFeed feed, RebirthRequests? rebirths = null)
    {
        if (_settings.IsFedByProgram)
        {
            _tasks.StartAndRestart(s_restartAfter, _time, SaveAsync);
            return;
        }

        var allowed = _settings.Rebirth ? rebirths : null;
        if (allowed is not null)
        {
            _tasks.StartAndRestart(s_restartAfter, _time, token => AskForBirthsAsync(allowed, token));
        }
        else if (_settings.Rebirth)
        {
            _intake.Drops.Report("'rebirth' has no effect, because this program's feed cannot send commands");
        }

        _tasks.StartAndRestart(s_restartAfter, _time, token =>
            TaskGroup.RunAsync(token, all => CollectAsync(feed, allowed, all), SaveAsync, ReleaseAsync)
        );
    }

    /// <summary>Stops, and writes what is not on disk yet. A job may still be loading, and a failed write can be tried again.</summary>
    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        using var bound = new CancellationTokenSource(s_stopTimeout, _time);
        using var held = await _gate.EnterAsync(bound.Token);
        Keep(_intake.Tick(isEnding: true));
        await _store.SaveAsync(_reservoir, _intake.Taken, bound.Token);
        try
        {
            await _intakeStore.SaveAsync(_reservoir.Seen.Sum(), isEnding: true, bound.Token);
        }
        catch (StateException error)
        {
            _intake.Drops.Report($"its open windows are not stored: {error.Message.TrimEnd('.')}");
        }
    }

    /// <summary>Returns a snapshot of the current rows.</summary>
    /// <param name="classes">The classes of the settings, followed by the added ones.</param>
    /// <param name="isComplete">True to leave out rows that lack a value. Without standardization, no mean can replace it.</param>
    /// <param name="isInOrder">
    /// True to order the rows by arrival, so that the newest can be held out; false for the reservoir's order.
    /// </param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public async Task<Dataset> SnapshotAsync(
        IReadOnlyList<string> classes,
        bool isComplete,
        bool isInOrder,
        CancellationToken cancellationToken
    )
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        TelemetryRow[] kept = [.. isInOrder || _numbers is not null ? _reservoir.Rows.OrderBy(row => row.Number) : _reservoir.Rows];
        var all = _numbers is null ? await _people.JoinAsync(kept, classes, cancellationToken) : kept;
        foreach (var name in _added.After(_settings.Classes).Except(classes, StringComparer.Ordinal))
        {
            _intake.Drops.Warn(
                $"added {name}",
                $"the class '{name}' was added after a job began; its rows count from the job's next run on"
            );
        }

        if (_settings.IsMedia)
        {
            return MediaTable.Join(_settings, all, classes.Count, text => _intake.Drops.Warn("other rates", text));
        }

        TelemetryRow[] rows = [.. all.Where(row => !isComplete || !row.Features.Any(float.IsNaN))];
        if (rows.Length < all.Length)
        {
            _intake.Drops.Warn(
                "incomplete rows",
                $"{all.Length - rows.Length} of {all.Length} rows lack a value, and a job without a scale leaves them out; "
                    + "with 'standardize: local' the mean replaces a missing value"
            );
        }

        if (_numbers is not null)
        {
            return MeasuredTelemetry.DatasetOf(_settings, rows);
        }

        float[] features = [.. rows.SelectMany(row => row.Features)];
        return WindowFeatures.DatasetOf(
            _settings,
            WindowFeatures.ColumnsOf(_settings).Length,
            classes.Count,
            features,
            Array.ConvertAll(rows, row => row.Label)
        );
    }

    /// <summary>Returns the dataset's collection statistics.</summary>
    public async Task<TelemetryStatus> StatusAsync(CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var classes = _added.After(_settings.Classes);
        var answered = await _people.CountAsync(classes, _intake.Observer, cancellationToken);
        var byClass = classes
            .Select((name, label) => (Name: name, Rows: _reservoir.Counts.ElementAtOrDefault(label) + answered.ElementAtOrDefault(label)))
            .Where(static one => one.Rows > 0)
            .ToDictionary(one => one.Name, one => one.Rows, StringComparer.Ordinal);
        if (_numbers is not null && _reservoir.Count > 0)
        {
            byClass = new(StringComparer.Ordinal)
            {
                [string.Join(" and ", _numbers.Labels.Select(static label => label.Column))] = _reservoir.Count,
            };
        }

        var births = _intake.Reader.Senders is { } senders ? MissedBirths.FaultOf(senders, _settings.Rebirth) : null;
        return new(_settings.Name, byClass.Values.Sum(), byClass, _intake.Windows, _intake.Messages, _intake.Drops.ByReason, _intake.Gaps)
        {
            DroppedByField = _intake.Drops.ByField,
            IsLearnable = _settings.Label.IsGiven || byClass.Count > 0,
            Fault = _faults.Text ?? _intake.Health.Overflow ?? births ?? _intake.Health.Impairment,
            Overflow = _intake.Health.Overflow,
            DroppedPercent = _intake.Health.DroppedPercent,
            Waiting = _intake.Waiting,
            SetAside = SetAside,
            IsRaw = _settings.IsRaw,
            Format = _settings.IsMedia ? _settings.Format : null,
        };
    }

    // Labels and readings share one stream, because a label applies to the readings after it.
    private async Task CollectAsync(IDatasetFeed feed, RebirthRequests? rebirths, CancellationToken cancellationToken)
    {
        await foreach (var message in feed.WatchAsync(ReaderOf(_settings), cancellationToken))
        {
            if (_settings.IsMedia)
            {
                // A camera can keep its queue full. Other datasets need the thread between two frames.
                await Task.Yield();
            }

            // These waits are not cancelled, because the feed acknowledges a message that it has handed over.
            var entered = await _gate.EnterAsync(CancellationToken.None);
            while (_pause is { IsCompleted: false } pause)
            {
                entered.Dispose();
                await pause;
                entered = await _gate.EnterAsync(CancellationToken.None);
            }

            using var held = entered;
            _faults.ReadingWorks();
            rebirths?.NoteMessage(message.Topic);
            var wasHolding = _intake.IsHolding;
            Keep(_intake.Take(message));
            if (_intake.IsHolding && !wasHolding)
            {
                _holding.Send();
            }

            if (_store.UnsavedCount >= UnsavedAtMost && _faults.IsStoring)
            {
                await WriteAsync(cancellationToken);
            }

            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private async Task AskForBirthsAsync(RebirthRequests rebirths, CancellationToken cancellationToken)
    {
        while (_intake.Reader.Senders is { } senders)
        {
            await Task.Delay(RebirthRequests.Interval, _time, cancellationToken);
            List<SparkplugTopic> nodes;
            using (await _gate.EnterAsync(cancellationToken))
            {
                nodes = [.. senders.InNeed.Select(static sender => sender.Topic)];
            }

            await rebirths.AskAsync(nodes, cancellationToken);
        }
    }

    // The reservoir's rows as features. Only raw samples need to be converted.
    private IEnumerable<TelemetryRow> RowsAs(RowForm form, IEnumerable<TelemetryRow> rows)
    {
        var own = RowForm.Of(_settings);
        return _settings.IsRaw
            ? rows.Select(row => form.Read(row.Features, own) is { } features ? row with { Features = features } : null)
                .OfType<TelemetryRow>()
            : rows;
    }

    private void Keep(IReadOnlyList<TelemetryRow> rows)
    {
        foreach (var row in rows)
        {
            if (_reservoir.Offer(row) is { } kept)
            {
                _store.Put(kept.Place, kept.Row);
            }
        }
    }

    // Releases readings that wait for a missing one after their timeout, even if no further message arrives.
    private async Task ReleaseAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var next = _holding.Next;
            bool isHolding;
            using (await _gate.EnterAsync(cancellationToken))
            {
                Keep(_intake.Tick());
                isHolding = _intake.IsHolding;
            }

            await (isHolding ? Task.Delay(s_holdingInterval, _time, cancellationToken) : next.WaitAsync(cancellationToken));
        }
    }

    // A timer saves rows that arrive slowly, and retries a failed write.
    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(s_unsavedFor, _time, cancellationToken);
            using var held = await _gate.EnterAsync(cancellationToken);

            // A subscription that has lasted this long counts as working, even if no device sends.
            _faults.ReadingWorks();
            Keep(_intake.Tick());
            if (_time.GetElapsedTime(_savedAt) >= s_unsavedFor || !_faults.IsStoring)
            {
                await WriteAsync(cancellationToken);
            }
        }
    }

    // Each unsaved row occupies a place in the reservoir, so the reservoir's capacity also limits their memory.
    private async Task WriteAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _store.SaveAsync(_reservoir, _intake.Taken, cancellationToken);
            await _intakeStore.SaveAsync(_reservoir.Seen.Sum(), isEnding: false, cancellationToken);
            _savedAt = _time.GetTimestamp();
            _faults.StoringWorks();
        }
        catch (StateException error)
        {
            _faults.StoringFailed(error);
        }
    }
}
