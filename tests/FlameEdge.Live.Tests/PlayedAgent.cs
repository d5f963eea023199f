using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.Live.Running;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Live;

/// <summary>The way of a sensor's message through intake, monitor and store to the broker, on a test clock and in one thread.</summary>
internal sealed class PlayedAgent
{
    private TelemetrySettings _dataset;
    private readonly MonitorSettings _settings;
    private TelemetryIntake _intake;
    private IntakeStore _store;
    private MonitorRun _run;
    private (string? Json, LiveAlarm? Alarm) _lastRead;

    public PlayedAgent(
        TelemetrySettings dataset,
        MonitorSettings settings,
        Func<IWindowClassifier>? model = null,
        IStateStore? state = null
    )
    {
        State = state ?? new MemoryStateStore();
        _dataset = dataset;
        _settings = settings;
        Model = model;
        Board = new() { Check = static (topic, payload) => topic.RequirePostable(payload), Posted = Note };
        (_intake, _run) = Begin([]);
        _store = new(State, _dataset, _intake, Time);
    }

    public TestClock Time { get; } = new(new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero));

    public IStateStore State { get; }

    public TestBoard Board { get; }

    public List<string> Log { get; } = [];

    /// <summary>Each alarm that was raised, once, with the time of its message.</summary>
    public List<(TimeSpan At, string Level, LiveAlarm Alarm)> Raised { get; } = [];

    /// <summary>When an alarm was taken down.</summary>
    public List<(TimeSpan At, string Level)> Ended { get; } = [];

    /// <summary>False while the connection is down.</summary>
    public bool IsListening { get; set; } = true;

    /// <summary>The number of the connection to the broker.</summary>
    public int Connection { get; set; }

    /// <summary>Gets the alarms from the next start on.</summary>
    public Notifier? Notifier { get; set; }

    public DatasetMonitor Monitor => _run.Monitor;

    public AgentJournal Journal => _run.Journal;

    private Func<IWindowClassifier>? Model { get; }

    public LiveAlarm? Alarm(string level) => Board.Retained.TryGetValue((level, LiveKind.Alarm), out var json) ? AlarmOf(json) : null;

    public LiveState? Shown(string level) =>
        Board.Retained.TryGetValue((level, LiveKind.State), out var json)
            ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveState)
            : null;

    public void Send(string topic, string text, bool isRetained = false) => Send(topic, Encoding.UTF8.GetBytes(text), isRetained);

    /// <summary>Delivers a message, if the dataset has subscribed to its topic.</summary>
    public void Send(string topic, byte[] payload, bool isRetained = false)
    {
        if (TopicRoutes.FiltersOf(_dataset).Any(filter => TopicFilter.Matches(filter, topic)))
        {
            _intake.Take(new(topic, payload) { IsRetained = isRetained });
        }
    }

    /// <summary>Delivers a message as it is.</summary>
    public void Send(TopicMessage message) => _intake.Take(message);

    /// <summary>Lets the monitor take a turn.</summary>
    public Task TurnAsync()
    {
        if (!IsListening)
        {
            Monitor.Turns.Excuse();
        }

        _intake.Tick();
        return _run.TurnAsync(CancellationToken.None);
    }

    /// <summary>Lets the devices with a new window take a turn, as the agent does between two whole turns.</summary>
    public Task TurnFreshAsync() => _run.TurnFreshAsync(CancellationToken.None);

    /// <summary>Lets time pass in steps. After each step the sensors send, and the monitor takes a turn.</summary>
    public async Task PlayAsync(TimeSpan length, TimeSpan step, Action? send = null)
    {
        for (var passed = TimeSpan.Zero; passed < length; passed += step)
        {
            Time.Advance(step);
            send?.Invoke();
            await TurnAsync();
        }
    }

    /// <summary>Stores the open windows, as the agent does once a minute.</summary>
    public Task SaveAsync() => _store.SaveAsync(0, isEnding: false, CancellationToken.None);

    /// <summary>Stops in order. Without this call, the next start is one after a kill.</summary>
    public async Task StopAsync()
    {
        _intake.Tick(isEnding: true);
        await _store.SaveAsync(0, isEnding: true, CancellationToken.None);
        await _run.EndAsync(CancellationToken.None);
    }

    /// <summary>Applies other settings of the dataset, as the running agent does.</summary>
    public async Task ChangeAsync(TelemetrySettings dataset)
    {
        var former = Monitor;
        await StopAsync();
        _dataset = dataset;
        await StartAsync();
        Monitor.Recent.Continue(former.Recent);
    }

    /// <summary>Starts again with what is on disk.</summary>
    public async Task StartAsync()
    {
        var store = new MonitorStore(State);
        var datasets = await store.LoadDatasetsAsync(CancellationToken.None);
        var marks = (await store.LoadMarksAsync(CancellationToken.None)).GetValueOrDefault(_dataset.Name);
        (_intake, _run) = Begin(await store.LoadAsync(CancellationToken.None), datasets.GetValueOrDefault(_dataset.Name), marks);
        _store = new(State, _dataset, _intake, Time);
        await _store.LoadAsync(0, CancellationToken.None);
        await TurnAsync();
    }

    private (TelemetryIntake Intake, MonitorRun Run) Begin(
        IReadOnlyList<DeviceMemory> memories,
        DatasetMemory? dataset = null,
        ulong[]? marks = null
    )
    {
        var monitor = new DatasetMonitor(MonitorRules.Of(_settings, _dataset), Time);
        monitor.Restore(memories, dataset, marks);
        monitor.Model.Use(Model?.Invoke());
        var host = new MonitorHost
        {
            Agent = new("line-3"),
            Board = Board,
            State = State,
            DataFolder = AppContext.BaseDirectory,
            Open = static (_, _, _, _) => throw new InvalidOperationException("the test has no model files"),
            IsListening = () => IsListening,
            Connection = () => Connection,
            Refuse = static (_, _, _) => Task.CompletedTask,
            Tell = Log.Add,
            Notifier = Notifier,
            Time = Time,
        };
        return (new(_dataset, Time, Log.Add) { Observer = monitor }, new(monitor, host));
    }

    // Tests ask for the alarm after every row, and it seldom changes.
    private LiveAlarm? AlarmOf(string json)
    {
        if (!ReferenceEquals(json, _lastRead.Json))
        {
            _lastRead = (json, JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm));
        }

        return _lastRead.Alarm;
    }

    private void Note(LiveTopic topic, string? json)
    {
        if (topic.Kind != LiveKind.Alarm)
        {
            return;
        }

        var raised = Raised.FindAll(one => one.Level == topic.Device);
        var isOn = raised.Count > 0 && !Ended.Exists(one => one.Level == topic.Device && one.At >= raised[^1].At);
        if (json is null && isOn)
        {
            Ended.Add((Time.Elapsed, topic.Device));
        }
        else if (json is not null && AlarmOf(json) is { } alarm && (!isOn || raised[^1].Alarm.Time != alarm.Time))
        {
            Raised.Add((Time.Elapsed, topic.Device, alarm));
        }
    }
}
