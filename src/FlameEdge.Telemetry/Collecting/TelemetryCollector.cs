using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Telemetry.Payloads.Sparkplug;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting.Telemetry;

/// <summary>Builds datasets from sensor messages while the agent runs. New settings apply without a restart.</summary>
/// <remarks>
/// Thread-safe. Rows are written in batches of 256 or once a minute, to spare flash memory. A kill loses at most the open batch and its
/// counts.
/// </remarks>
/// <param name="feed">The sensors' messages.</param>
/// <param name="state">The store for the rows.</param>
/// <param name="tell">Receives one line for each kind of rejected or lost data, for logs and events.</param>
internal sealed class TelemetryCollector(IDatasetFeed feed, IStateStore state, TimeProvider time, Action<string> tell) : IAsyncDisposable
{
    /// <summary>
    /// The number of windows that a live site needs for the common scale. Fewer windows would describe only a short moment.
    /// </summary>
    internal const int EnoughForScale = 30;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);
    private readonly AsyncLock _gate = new();
    private readonly RebirthRequests? _rebirths = feed is ICommandSender sender ? new(sender, time) : null;
    private readonly DatasetLoader _loader = new();
    private readonly Dictionary<string, IWindowLearner> _learners = new(StringComparer.Ordinal);

    // A dataset keeps its object through changes of its settings, because its monitor shares it.
    private readonly ConcurrentDictionary<string, AddedClasses> _addedClasses = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, ReadingClock> _clocks = new(StringComparer.Ordinal);
    private Running[] _running = [];

    /// <summary>The present for the datasets that a program feeds. It is the monitors' clock; null for the collector's.</summary>
    internal TimeProvider? Present { get; init; }

    /// <summary>
    /// Returns the last messages of a search; null without one. New datasets then wait for <see cref="StartFoundAsync"/>.
    /// </summary>
    internal Func<IReadOnlyList<TopicMessage>>? Found { get; init; }

    /// <summary>True if monitors are attached after each change. New datasets then wait for them too, so that no alarm is lost.</summary>
    internal bool HasMonitors { get; init; }

    /// <summary>
    /// Applies new settings. Unchanged datasets continue without interruption. Removed datasets stop, and their rows stay on disk.
    /// </summary>
    /// <exception cref="StateException">The state cannot be read or written.</exception>
    /// <exception cref="ArgumentException">A dataset has no valid window. Nothing is changed then.</exception>
    public async Task ApplyAsync(IReadOnlyList<TelemetrySettings> settings, CancellationToken cancellationToken)
    {
        foreach (var dataset in settings)
        {
            if (WindowChecks.OfLength(dataset).Where(static check => !check.IsSound).ToList() is [var (key, _, why), ..])
            {
                throw new ArgumentException($"telemetry '{dataset.Name}' has no valid '{key}': {why}", nameof(settings));
            }
        }

        using (await _gate.EnterAsync(cancellationToken))
        {
            var wanted = settings.ToDictionary(TextOf, StringComparer.Ordinal);
            foreach (var ended in _running.Where(one => !wanted.ContainsKey(one.Text)))
            {
                await ended.Source.DisposeAsync();
            }

            feed.Plan([.. settings.Where(static one => !one.IsFedByProgram).Select(TelemetrySource.ReaderOf)]);
            var kept = _running.Where(one => wanted.ContainsKey(one.Text)).ToList();
            foreach (var (text, added) in wanted.Where(entry => kept.TrueForAll(one => one.Text != entry.Key)))
            {
                var classes = AddedTo(added.Name) ?? await AddedClasses.LoadAsync(state, added.Name, cancellationToken);
                _addedClasses[added.Name] = classes;
                var source = await TelemetrySource.OpenAsync(added, classes, state, ClockOf(added) ?? time, tell, cancellationToken);
                if (LearnerOf(added.Name) is { } learner)
                {
                    await source.FollowAsync(learner, withPast: false, cancellationToken);
                }

                var isWaiting = Found is not null || HasMonitors;
                if (!isWaiting)
                {
                    source.Start(feed, _rebirths);
                }

                kept.Add(new(text, source) { IsWaiting = isWaiting });
            }

            _running = [.. kept];
        }
    }

    /// <summary>Starts the waiting datasets with the messages of the search. Call it once their monitors are attached.</summary>
    internal async Task StartFoundAsync(CancellationToken cancellationToken)
    {
        foreach (var one in _running.Where(static one => one.IsWaiting))
        {
            await one.Source.BeginWithAsync(Found?.Invoke() ?? [], cancellationToken);
            one.Source.Start(feed, _rebirths);
            one.IsWaiting = false;
        }
    }

    /// <summary>Makes the sensors' messages wait until the result is disposed, so that none reaches a monitor that has ended.</summary>
    internal async Task<IDisposable> PauseAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var pause = new Pause();
        foreach (var one in _running)
        {
            await one.Source.PauseAsync(pause.End.Task, CancellationToken.None);
        }

        return pause;
    }

    /// <summary>Attaches the monitors to their datasets. The function finds a monitor by its dataset's name.</summary>
    internal async Task ObserveAsync(Func<string, IWindowObserver?> observers, CancellationToken cancellationToken)
    {
        foreach (var one in _running)
        {
            await one.Source.ObserveAsync(observers(one.Source.Settings.Name), cancellationToken);
        }
    }

    /// <summary>
    /// Sets the learner that receives a dataset's later windows, even after its settings change. Null removes the learner.
    /// </summary>
    internal async Task FollowAsync(DatasetId dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken)
    {
        using (await _gate.EnterAsync(cancellationToken))
        {
            lock (_learners)
            {
                _learners.Remove(dataset.Value);
                if (learner is not null)
                {
                    _learners[dataset.Value] = learner;
                }
            }

            await (Find(dataset)?.FollowAsync(learner, withPast, cancellationToken) ?? Task.CompletedTask);
        }
    }

    /// <summary>Returns a dataset's windows of any class. Waits up to the timeout until there are enough for a scale.</summary>
    /// <exception cref="DatasetException">No such dataset is collected here, or its devices have sent too little.</exception>
    internal async Task<(TelemetrySettings Settings, Dataset Windows)> WindowsAsync(
        DatasetSpec dataset,
        TimeSpan patience,
        CancellationToken cancellationToken
    )
    {
        var began = time.GetTimestamp();
        while (true)
        {
            var source = Fitting(dataset);
            var windows = await source.WindowsAsync(cancellationToken);
            if (windows.Count >= EnoughForScale)
            {
                return (source.WithAdded().OfLiveJob(), windows);
            }

            if (time.GetElapsedTime(began) >= patience)
            {
                throw new DatasetException(
                    $"dataset '{dataset.Id}' has {windows.Count} windows of telemetry after {patience.TotalSeconds:0} s, and a scale needs {EnoughForScale}; "
                        + $"{Advice(await source.StatusAsync(cancellationToken), source.Settings)}"
                );
            }

            await Task.Delay(s_pollInterval, time, cancellationToken);
        }
    }

    /// <summary>Passes people's answers to the dataset's learner.</summary>
    internal Task PassAnswersAsync(DatasetId dataset, CancellationToken cancellationToken) =>
        Find(dataset)?.PassAnswersAsync(cancellationToken) ?? Task.CompletedTask;

    /// <summary>The classes that were added to a dataset; null if it was never collected.</summary>
    internal AddedClasses? AddedTo(string dataset) => _addedClasses.GetValueOrDefault(dataset);

    /// <inheritdoc cref="IFollowedDatasets.AddClassAsync"/>
    internal async Task<string?> AddClassAsync(DatasetId dataset, string name, CancellationToken cancellationToken) =>
        Find(dataset) is { } source && AddedTo(dataset.Value) is { } added
            ? await added.AddAsync(name, source.Settings.Classes, cancellationToken)
            : $"dataset '{dataset}' is not collected here";

    /// <inheritdoc cref="IFollowedDatasets.ChangeClassesAsync"/>
    internal async Task ChangeClassesAsync(DatasetId dataset, ClassChanges changes, CancellationToken cancellationToken)
    {
        if (Find(dataset)?.Settings is not { } settings || AddedTo(dataset.Value) is not { } added)
        {
            return;
        }

        using var held = await added.Answers.EnterAsync(cancellationToken);
        var editor = new LabelEditor(new(state, settings.Name, RowForm.Of(settings)), added, settings.Classes, time);
        foreach (var change in changes.All)
        {
            await editor.ChangeAsync(change, cancellationToken);
        }
    }

    /// <summary>The source of a dataset that the hosting program feeds; null if there is no such dataset.</summary>
    internal TelemetrySource? FedByProgram(string dataset) =>
        Find(new(dataset)) is { Settings.IsFedByProgram: true } source ? source : null;

    /// <summary>The clock of a dataset that a program feeds; null for any other. It stays through changes of the settings.</summary>
    internal ReadingClock? ClockOf(TelemetrySettings? dataset) =>
        dataset is { IsFedByProgram: true } ? _clocks.GetOrAdd(dataset.Name, static (_, present) => new(present), Present ?? time) : null;

    /// <summary>The learner of a dataset; null for none.</summary>
    internal IWindowLearner? LearnerOf(string dataset)
    {
        lock (_learners)
        {
            return _learners.GetValueOrDefault(dataset);
        }
    }

    /// <summary>False while a dataset's subscription has failed. Missing messages then do not mean that its devices are silent.</summary>
    internal bool IsReading(string dataset) => Array.Find(_running, one => one.Source.Settings.Name == dataset)?.Source.IsReading != false;

    /// <summary>True if a dataset has rows that are set aside.</summary>
    internal bool HasRowsAside => Array.Exists(_running, static one => one.Source.SetAside > 0);

    /// <summary>Deletes the rows that a dataset has set aside. Returns why it cannot, or null.</summary>
    internal async Task<string?> DiscardAsync(string dataset, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        if (Find(new(dataset)) is not { SetAside: > 0 and var count } source)
        {
            return $"'{dataset}' has no rows that are set aside";
        }

        try
        {
            await source.DiscardAsync(cancellationToken);
            tell($"telemetry '{dataset}': the command 'discard' has deleted {count} rows that were set aside");
            return null;
        }
        catch (StateException error)
        {
            return error.Message;
        }
    }

    /// <summary>True if a dataset of this name is collected here.</summary>
    public bool Has(DatasetId dataset) => Find(dataset) is not null;

    /// <summary>Returns the collection statistics of all datasets.</summary>
    public async Task<IReadOnlyList<TelemetryStatus>> StatusAsync(CancellationToken cancellationToken) =>
        await Task.WhenAll(_running.Select(one => one.Source.StatusAsync(cancellationToken)));

    /// <summary>
    /// Loads the present rows of a dataset, standardized as the job asks. Waits up to <paramref name="patience"/> for
    /// <c>reservoir.least</c> rows.
    /// </summary>
    /// <exception cref="DatasetException">
    /// The dataset is not collected here, has too few rows in time, or the job asks for something that only files support.
    /// </exception>
    public async Task<Dataset> LoadAsync(DatasetSpec dataset, TimeSpan patience, CancellationToken cancellationToken)
    {
        var (settings, rows) = await RowsAsync(dataset, patience, isOfJob: null, hasScale: false, cancellationToken);
        return settings.IsMedia ? _loader.Load(dataset, MediaTable.Of(settings, rows), description: null).Rows
            : settings.LearnsNumbers ? _loader.Load(dataset, rows, TelemetryReports.DescriptionOf(dataset, settings, rows))
            : _loader.Load(dataset, rows);
    }

    /// <summary>The rows of a dataset without standardization, with the settings that made them.</summary>
    /// <remarks>
    /// Added classes are left out if <paramref name="isOfJob"/> rejects them. Rows that lack a value need a mean in its place. It comes
    /// from the dataset's standardization, or from the run if that <paramref name="hasScale"/>. Otherwise they are left out.
    /// </remarks>
    internal async Task<(TelemetrySettings Settings, Dataset Rows)> RowsAsync(
        DatasetSpec dataset,
        TimeSpan patience,
        Predicate<string>? isOfJob,
        bool hasScale,
        CancellationToken cancellationToken
    )
    {
        var source = Fitting(dataset);
        if (!source.Settings.Label.IsGiven && !(await source.StatusAsync(cancellationToken)).IsLearnable)
        {
            throw new DatasetException(
                $"dataset '{dataset.Id}' has no labels, so no job can learn from it; "
                    + "give it 'classes' and a 'label' in the section telemetry of the agent's configuration, or label windows with answers"
            );
        }

        var began = time.GetTimestamp();
        while (true)
        {
            var settings = source.WithAdded(isOfJob);
            var rows = await source.SnapshotAsync(
                settings.Classes,
                isComplete: dataset.Standardize.Kind == "none" && !hasScale,
                isInOrder: dataset.HoldOut > 0,
                cancellationToken
            );
            var least = Math.Max(source.Settings.Reservoir.Least, dataset.Floor.Rows);
            var isLate = time.GetElapsedTime(began) >= patience;

            // While all classes are below the floor, more labels may still come.
            if (
                rows.Count >= least
                && (
                    isLate
                    || !dataset.Floor.IsSet
                    || rows.Labels.ToArray().CountBy(static label => label).Any(one => dataset.Floor.Names(one.Value))
                )
            )
            {
                return (settings, rows);
            }

            if (isLate)
            {
                throw new DatasetException(
                    $"dataset '{dataset.Id}' has {rows.Count} rows of telemetry after {patience.TotalSeconds:0} s and needs {least}; "
                        + $"{Advice(await source.StatusAsync(cancellationToken), source.Settings)}"
                );
            }

            await Task.Delay(s_pollInterval, time, cancellationToken);
        }
    }

    /// <summary>Stops and writes what is not on disk yet.</summary>
    public async ValueTask DisposeAsync()
    {
        using (await _gate.EnterAsync(CancellationToken.None))
        {
            await Task.WhenAll(_running.Select(one => one.Source.DisposeAsync().AsTask()));
            _running = [];
        }
    }

    // A job that predicts classes cannot use measured labels, and vice versa.
    private TelemetrySource Fitting(DatasetSpec dataset)
    {
        var source = Find(dataset.Id) ?? throw Unknown(dataset);
        if (dataset.IsReadOnce && source.Settings.IsMedia)
        {
            throw new DatasetException(
                $"dataset '{dataset.Id}' comes from cameras or microphones, and the agent stores neither pictures nor sound. "
                    + $"So lastLayer: {LastLayers.Solved} cannot learn from it: name folders of such files under 'path', "
                    + $"or learn trees with 'flame-edge learn {dataset.Id} --shared'"
            );
        }

        if (dataset.PredictsNumbers == source.Settings.LearnsNumbers)
        {
            return source;
        }

        throw new DatasetException(
            dataset.PredictsNumbers
                ? $"dataset '{dataset.Id}' has classes as labels, and the job has 'predict: number': remove that, "
                    + "or give the dataset a measured 'label' without 'classes' in the section telemetry of the agent's configuration"
                : $"dataset '{dataset.Id}' has measured values as labels "
                    + $"({string.Join(", ", NumberLabelRules.Of(source.Settings)!.Labels.Select(static label => label.Column))})"
                    + (dataset.IsLive ? ", and a live job learns classes:" : ": add 'predict: number' to the job, or")
                    + " give the dataset 'classes' in the section telemetry of the agent's configuration"
        ); // The labels are measured values in this branch, so the rules are not null.
    }

    private static DatasetException Unknown(DatasetSpec dataset) =>
        new($"dataset '{dataset.Id}' is not collected here; name it in the section telemetry of the agent's configuration");

    private static string Advice(TelemetryStatus status, TelemetrySettings settings) =>
        status switch
        {
            { Messages: 0 } when settings.IsFedByProgram => "the program has written no reading: call FlameEdgeReadings.WriteAsync",
            { Messages: 0 } => "no message has come on "
                + $"{string.Join(", ", settings.Topics.Values.Prepend(settings.Filter).Where(static filter => filter.Length > 0))}: "
                + "check the topic, the rights at the broker, and that the sensors send",
            { Waiting: { } waiting, DroppedPercent: 0 } => $"{waiting}: wait longer ('rounds.patience')",
            { DroppedByField.Count: > 0 } => $"{status.Messages} messages have come, of which were dropped: "
                + $"{string.Join(", ", status.DroppedByField.Select(drop => $"{drop.Key} {drop.Value}"))}. The log explains each kind",
            _ => $"{status.Messages} messages have come: wait longer ('rounds.patience'), or lower 'reservoir.least'",
        };

    private static string TextOf(TelemetrySettings settings) => JsonSerializer.Serialize(settings, TelemetryJson.Default.TelemetrySettings);

    private TelemetrySource? Find(DatasetId dataset) => _running.FirstOrDefault(one => one.Source.Settings.Name == dataset.Value)?.Source;

    private sealed record Running(string Text, TelemetrySource Source)
    {
        public bool IsWaiting { get; set; }
    }

    private sealed class Pause : IDisposable
    {
        public TaskCompletionSource End { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose() => End.TrySetResult();
    }
}
