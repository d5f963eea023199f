using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Live.HomeAssistant;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Running;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting.Monitoring;

/// <summary>The monitors of an agent. They evaluate sensor data as it arrives, and publish states and alarms.</summary>
internal sealed class LiveMonitors : IAsyncDisposable
{
    // Gaps that wait for a turn.
    private const int MaxGaps = 100;

    // After a longer stall of this loop, missing messages do not count as silence.
    private static readonly TimeSpan s_longestStall = TimeSpan.FromSeconds(5);

    // The last turn needs a timeout, because it publishes and the broker may be offline.
    private static readonly TimeSpan s_longestLastTurn = TimeSpan.FromSeconds(5);

    private readonly TelemetryCollector _collector;
    private readonly MonitorHost _host;
    private readonly MonitorStore _store;
    private readonly HistoryBeforeRun? _history;
    private readonly RemovedMonitors _removed;
    private readonly JournalReplies _replies;
    private readonly TrackedBoard _board;
    private readonly RetainedKeeper _retained;
    private readonly RequestListener _requests;
    private readonly RequestQueue<JournalEntry> _gaps = new(MaxGaps);
    private readonly Signal _hurry = new();
    private readonly AsyncLock _gate = new();
    private readonly TaskCompletionSource _needed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _turned = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Dictionary<string, (string? Prefix, string? Id)> _discoveries = [];
    private volatile MonitorRun[] _monitors = [];
    private bool _isBegun;

    // When the running turn began; 0 between turns.
    private long _turnBegan;

    /// <summary>Creates monitors that watch nothing yet.</summary>
    /// <param name="collector">The collector of the watched datasets.</param>
    /// <param name="host">The agent that they run in.</param>
    public LiveMonitors(TelemetryCollector collector, MonitorHost host)
    {
        _collector = collector;
        _board = new(host.Board, host.Time);
        var journal = host.Journal ?? new AgentJournal(host.State, host.Time);
        _host = host with { Board = _board, Journal = journal };
        _history = host.Time is RunClock clock ? new(host.State, clock) : null;
        _store = new(host.State, journal);
        _removed = new(_host, _store, journal);
        _replies = new(journal, host);
        _retained = new(host, _board);
        _requests = new(host, () => _monitors.Select(static run => run.Monitor), _turned.Task, _replies)
        {
            DiscardAsync = collector.DiscardAsync,
        };
    }

    /// <summary>How long a turn has neither ended nor published anything. Waiting for a missing broker does not count.</summary>
    internal TimeSpan Stalled =>
        Volatile.Read(ref _turnBegan) is not 0 and var began && _host.IsListening()
            ? _host.Time.GetElapsedTime(Math.Max(began, _board.PostedAt))
            : TimeSpan.Zero;

    /// <summary>The current numbers for the agent's metrics; null without monitors. Thread-safe.</summary>
    public LiveFigures? Figures => LiveFigures.Of([.. _monitors.Select(static run => run.Monitor)]);

    /// <summary>Applies new settings. The retained messages of removed monitors are deleted, but their state stays on disk.</summary>
    /// <param name="settings">The settings of each monitor. Each names one of the datasets.</param>
    /// <param name="datasets">The collected datasets. The collector must already have these settings.</param>
    /// <param name="isMetered">Whether messages cost money.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="StateException">The state cannot be read or written.</exception>
    public async Task ApplyAsync(
        IReadOnlyList<MonitorSettings> settings,
        IReadOnlyList<TelemetrySettings> datasets,
        bool isMetered,
        CancellationToken cancellationToken
    )
    {
        var wanted = TermsOf(settings, datasets, isMetered);
        var announced = settings
            .DistinctBy(static monitor => monitor.Dataset)
            .ToDictionary(static one => one.Dataset, static one => (one.Discovery, one.DiscoveryId), StringComparer.Ordinal);
        using (await _gate.EnterAsync(cancellationToken))
        {
            var kept = _monitors
                .Where(monitor =>
                    wanted.Any(terms =>
                        terms.IsSame(monitor.Monitor.Terms) && _discoveries.GetValueOrDefault(terms.Dataset) == announced[terms.Dataset]
                    )
                )
                .ToList();
            var added = wanted.Where(terms => kept.TrueForAll(monitor => !terms.IsSame(monitor.Monitor.Terms))).ToList();
            if (_isBegun && added.Count == 0 && kept.Count == _monitors.Length)
            {
                ListenIfNeeded();

                // The datasets may have been opened again.
                await _collector.ObserveAsync(Of, cancellationToken);
                return;
            }

            _host.Models?.Use(
                wanted.Select(static terms => terms.Model).OfType<string>().Where(static model => LearnedModelName.Read(model) is not null)
            );

            if (!_isBegun)
            {
                await _retained.LoadAsync(cancellationToken);
            }

            using var pause = await _collector.PauseAsync(cancellationToken);
            foreach (var ended in _monitors.Except(kept))
            {
                await ended.EndAsync(cancellationToken);
                _board.Disown(ended.Monitor.Terms.Dataset);
                await _host.TryPostAsync(ended.ModelTopic, null, cancellationToken);
            }

            var known = await _store.LoadAsync(cancellationToken);
            var wholes = await _store.LoadDatasetsAsync(cancellationToken);
            var marks = await _store.LoadMarksAsync(cancellationToken);
            _discoveries = announced;
            var former = _monitors;
            _monitors = [.. kept, .. added.Select(terms => Start(terms, known, wholes, marks))];
            foreach (var ended in former.Except(kept))
            {
                Of(ended.Monitor.Terms.Dataset)?.Recent.Continue(ended.Monitor.Recent);
            }

            LiveMetrics.Watch(_host.Agent.Value, () => Figures?.Devices);
            _isBegun = true;

            // Each picture or clip needs its class, also the first one.
            foreach (var run in _monitors.Except(kept).Where(static run => run.Monitor.Terms.IsMedia))
            {
                await run.OpenModelAsync(cancellationToken);
            }

            await _collector.ObserveAsync(Of, cancellationToken);
            await _removed.ClearAsync(known, wholes, wanted.Select(static terms => terms.Dataset), cancellationToken);
            if (_monitors.Length == 0)
            {
                await _retained.TidyAsync(isUrgent: true, cancellationToken);
                _host.Published();
            }
        }

        ListenIfNeeded();

        _hurry.Send();
    }

    /// <summary>Publishes the monitors' results and handles people's answers and commands, until cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken) =>
        TaskGroup.RunAsync(cancellationToken, TurnAsync, ListenAsync, FindRetainedAsync, _replies.RunAsync);

    /// <summary>Notes in the journal that the sensors could not be heard. Thread-safe.</summary>
    /// <param name="length">For how long; null for the time since the agent's last run.</param>
    /// <param name="isKept">True if the broker has kept the agent's session.</param>
    public void NoteGap(TimeSpan? length, bool isKept)
    {
        var now = _host.Time.GetUtcNow();
        if ((now - length ?? _host.LastActive) is { } since)
        {
            var kept = isKept
                ? "readings with QoS 0, or beyond the broker's queue, may be missing"
                : "the broker has kept no readings of that time";
            var cause = length is null ? "the agent was not running" : "the agent could not hear its sensors";
            since = since < now ? since : now;
            var text = $"{cause} for up to {TimeWords.Of(now - since)}; {kept}";
            _gaps.TryAdd(
                new JournalEntry("gap", text)
                {
                    Time = now,
                    Since = since,
                    Until = now,
                }
            );
        }
    }

    /// <summary>Creates the turns for the backlogs of a dataset that a program feeds.</summary>
    internal BacklogTurns BacklogOf(string dataset, ReadingClock clock) =>
        new(clock, _gate, () => Array.Find(_monitors, run => run.Monitor.Terms.Dataset == dataset));

    /// <summary>Corrects the stored times of devices and their history, and starts each monitor again from that state.</summary>
    /// <param name="follow">Lets the clock follow its jump while no monitor runs. It gets the correction of the devices.</param>
    /// <exception cref="StateException">The state cannot be read or written. The monitors run nevertheless.</exception>
    internal async Task FollowClockAsync(Func<Func<ClockJump, Task>, Task> follow, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        using var pause = await _collector.PauseAsync(cancellationToken);
        try
        {
            foreach (var run in _monitors)
            {
                await run.TurnAsync(cancellationToken);
                await run.EndAsync(cancellationToken);
            }

            await follow(jump => CorrectAsync(jump, cancellationToken));
        }
        finally
        {
            var known = await _store.LoadAsync(cancellationToken);
            var wholes = await _store.LoadDatasetsAsync(cancellationToken);
            var marks = await _store.LoadMarksAsync(cancellationToken);
            _monitors = [.. _monitors.Select(run => Start(run.Monitor.Terms, known, wholes, marks))];
            await _collector.ObserveAsync(Of, cancellationToken);
            _hurry.Send();
        }
    }

    /// <summary>Stores the monitors' state. Their retained messages stay, because the agent is expected to start again.</summary>
    public async ValueTask DisposeAsync()
    {
        using var held = await _gate.EnterAsync(CancellationToken.None);
        var confirm = _requests.Confirm;
        foreach (var monitor in _monitors)
        {
            if (monitor.Monitor.Requests.Answers.HasMore)
            {
                await Deadline.TryAsync(s_longestLastTurn, _host.Time, monitor.TurnAsync, CancellationToken.None);
            }

            await monitor.EndAsync(CancellationToken.None);
        }

        ConfirmIfStored(confirm);
        if (_board.HasNews && _turned.Task.IsCompleted && !_board.HasLeftovers)
        {
            await _retained.SaveAsync(CancellationToken.None);
        }

        LiveMetrics.Unwatch(_host.Agent.Value);
    }

    private async Task CorrectAsync(ClockJump jump, CancellationToken cancellationToken)
    {
        await _store.CorrectAsync(jump, [.. _monitors.Select(static run => run.Monitor.Terms.Dataset)], cancellationToken);
        if (_history is not null)
        {
            foreach (var monitor in _monitors.Select(static run => run.Monitor))
            {
                var terms = monitor.Terms;
                await HistoryShift.MoveAsync(_history, terms.Dataset, terms.Values, monitor.Overview.Levels(), jump, cancellationToken);
            }
        }
    }

    private MonitorRun Start(
        MonitorRules terms,
        IReadOnlyList<DeviceMemory> known,
        Dictionary<string, DatasetMemory> wholes,
        Dictionary<string, ulong[]> marks
    )
    {
        DeviceAnnouncement? announcement = null;
        if (_discoveries[terms.Dataset] is ({ } prefix, var id))
        {
            _board.DiscoveryPrefixes[terms.Dataset] = prefix;
            announcement = new(_host.Board, _host.Agent, terms)
            {
                Id = id,
                Entities = _retained.EntitiesOf(terms.Dataset),
                Warn = _host.Tell,
            };
        }

        DeviceMemory[] own = [.. known.Where(memory => memory.Dataset == terms.Dataset)];
        var clock = ClockOf(terms.Dataset);
        clock?.Earliest = own.Max(static memory => memory.Heard) ?? default;
        var time = clock ?? _host.Time;
        var monitor = new DatasetMonitor(terms, time, announcement is null ? null : announcement.Of);
        monitor.Restore(own, wholes.GetValueOrDefault(terms.Dataset), marks.GetValueOrDefault(terms.Dataset));
        var run = new MonitorRun(monitor, _host with { LearnerOf = _collector.LearnerOf, Time = time }, history: _history);
        monitor.Turns.Hurry = () =>
        {
            if (!run.Pace.IsPolled)
            {
                _hurry.Send();
            }
        };
        return run;
    }

    private ReadingClock? ClockOf(string dataset) => _collector.ClockOf(_collector.FedByProgram(dataset)?.Settings);

    private DatasetMonitor? Of(string dataset) => Array.Find(_monitors, run => run.Monitor.Terms.Dataset == dataset)?.Monitor;

    // A device is silent only if its messages could have come.
    private void ExcuseIfNotListening(DatasetMonitor monitor, bool hasStalled)
    {
        if (monitor.Terms.Filter == ProgramKeys.Topic)
        {
            // A program's readings need no broker, and the clock of a backlog jumps without any stall.
            if (hasStalled && ClockOf(monitor.Terms.Dataset) is { IsBehind: false })
            {
                monitor.Turns.Excuse();
            }
        }
        else if (!_host.IsListening())
        {
            monitor.Turns.Excuse(_host.BrokerQuiet());
        }
        else if (hasStalled || !_collector.IsReading(monitor.Terms.Dataset))
        {
            monitor.Turns.Excuse();
        }
        else if (monitor.Turns.WaitsForBroker(_host.BrokerQuiet()))
        {
            _host.Ping();
        }
    }

    private async Task TurnAsync(CancellationToken cancellationToken)
    {
        // A client may answer as soon as it receives a device's first state.
        await _requests.Listening.WaitAsync(cancellationToken);
        var hurried = Task.CompletedTask;
        var pause = MonitorTurns.Interval;
        while (true)
        {
            // Without monitors, the loop needs no timer.
            await Deadline.TryAsync(
                _monitors.Length == 0 ? Timeout.InfiniteTimeSpan : pause,
                _host.Time,
                hurried.WaitAsync,
                cancellationToken
            );
            while (_monitors.Select(static run => run.Monitor.Turns.UntilSettled).DefaultIfEmpty().Max() is { Ticks: > 0 } unsettled)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(Math.Ceiling(unsettled.TotalMilliseconds)), _host.Time, cancellationToken);
            }

            hurried = _hurry.Next;
            using (await _gate.EnterAsync(cancellationToken))
            {
                Volatile.Write(ref _turnBegan, _host.Time.GetTimestamp());
                var confirm = _requests.Confirm;
                pause = MonitorTurns.Interval;
                while (_gaps.TryTake(out var gap))
                {
                    _host.Journal?.Add(_monitors.Length > 0 ? [gap] : []);
                }

                foreach (var monitor in _monitors)
                {
                    // A timer counts whole milliseconds, and must not end before the turn is due.
                    var left = await TurnAsync(monitor, cancellationToken);
                    pause = TimeSpan.FromMilliseconds(Math.Ceiling(Soonest.Of(pause, left).TotalMilliseconds));
                }

                ConfirmIfStored(confirm);
                await _retained.TidyAsync(isUrgent: _monitors.Length == 0, cancellationToken);
            }

            Volatile.Write(ref _turnBegan, 0);
            _turned.TrySetResult();
            _host.Published();
        }
    }

    // Returns the time until the loop must come again.
    private async ValueTask<TimeSpan> TurnAsync(MonitorRun run, CancellationToken cancellationToken)
    {
        var monitor = run.Monitor;
        var isBehind = run.Clock is { IsBehind: true };
        var untilLook = run.Pace.Look(isBehind, monitor.Windows);
        var untilStored = MonitorTurns.Interval - _host.Time.GetElapsedTime(run.Pace.WholeTurnAt);
        if (isBehind && untilStored > TimeSpan.Zero)
        {
            await run.BacklogTurnAsync(cancellationToken);
            return Soonest.Of(untilStored, untilLook);
        }

        if (
            monitor.Turns.UntilTurn is { Ticks: > 0 } left
            && !monitor.Requests.Answers.HasMore
            && (run.Clock is null || untilStored > TimeSpan.Zero)
        )
        {
            await run.TurnFreshAsync(cancellationToken);
            return Soonest.Of(left, untilLook);
        }

        // A turn may wait in a publish for as long as the broker is away, so the time counts from its start.
        ExcuseIfNotListening(monitor, hasStalled: monitor.Turns.SinceTurn > s_longestStall);
        run.Pace.WholeTurnAt = _host.Time.GetTimestamp();
        await run.TurnAsync(cancellationToken);
        return Soonest.Of(MonitorTurns.Interval, untilLook);
    }

    // A turn stores the effect of all earlier requests, unless it has left answers for the next one.
    private void ConfirmIfStored(Action? confirm)
    {
        if (!Array.Exists(_monitors, static run => run.Monitor.Requests.Answers.HasMore))
        {
            confirm?.Invoke();
        }
    }

    // Only monitors and rows that are set aside take commands, so other agents need no rights for these topics.
    private void ListenIfNeeded()
    {
        if (_monitors.Length > 0 || _collector.HasRowsAside)
        {
            _needed.TrySetResult();
        }
    }

    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        await _needed.Task.WaitAsync(cancellationToken);
        await _requests.RunAsync(cancellationToken);
    }

    // The state may be older than what the broker retains: it was lost, or restored from a backup.
    private async Task FindRetainedAsync(CancellationToken cancellationToken)
    {
        await _turned.Task.WaitAsync(cancellationToken);
        IReadOnlyCollection<string> prefixes;
        using (await _gate.EnterAsync(cancellationToken))
        {
            prefixes = _retained.DiscoveryPrefixes;
        }

        var found = await _host.FindRetained(prefixes, cancellationToken);
        using (await _gate.EnterAsync(cancellationToken))
        {
            _retained.Take(found);
        }

        if (found.Count > 0)
        {
            _hurry.Send();
        }

        // This loop must not return, because that would end the other loops.
        await Task.Delay(Timeout.InfiniteTimeSpan, _host.Time, cancellationToken);
    }

    private List<MonitorRules> TermsOf(
        IReadOnlyList<MonitorSettings> settings,
        IReadOnlyList<TelemetrySettings> datasets,
        bool isMetered
    ) =>
        (
            from monitor in settings
            from dataset in datasets
            where dataset.Name == monitor.Dataset
            select MonitorRules.Of(monitor, dataset) with
            {
                IsMetered = isMetered,
                SendsHistory = _host.SendsHistory,
                IsCluster = _host.IsCluster,
                Zone = _host.Time.LocalTimeZone,
                Added = _collector.AddedTo(dataset.Name),
            }
        ).ToList();
}
