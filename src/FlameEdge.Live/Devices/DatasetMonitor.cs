using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Devices;

/// <summary>Joins the parts that watch all devices of a telemetry dataset, and passes each input to its part.</summary>
/// <remarks>Thread-safe; it never waits. <see cref="Turns"/> produces the messages to publish.</remarks>
internal sealed class DatasetMonitor : IWindowObserver
{
    private readonly Lock _gate = new();
    private readonly MonitorClock _clock;
    private readonly DevicePosts _posts;
    private readonly WatchedDevices _devices;
    private readonly PresenceIntake _presence;
    private readonly RuleIntake _rules;
    private readonly WindowIntake _windows;
    private readonly MediaIntake _media;
    private long _windowCount;

    /// <param name="announcement">
    /// Builds a device's discovery message from its level, its name, the model's outputs and its captions; null for no discovery.
    /// </param>
    public DatasetMonitor(
        MonitorRules terms,
        TimeProvider time,
        Func<string, string, ModelOutputs, DeviceCaptions?, byte[]>? announcement = null
    )
    {
        Terms = terms;
        var clock = new MonitorClock(time);
        _clock = clock;
        var journal = new DatasetJournal(terms.Dataset, time);
        _posts = new(terms, clock.Utc, new(terms.Dataset, journal.Of(LiveTopic.All, terms.Dataset))) { Announcement = announcement };
        Recent = new(terms.Values, terms.Raw?.Length ?? 0);
        _devices = new(terms, _posts, Recent, journal);
        var model = new ModelInUse();
        var questions = new Questioner(terms, _devices);
        var blind = new BlindSpots(terms, _devices, _posts);
        var classPosts = new ClassPosts(terms.Dataset, blind.Lines);
        Lines = blind.Lines;
        Model = new(_gate, model, _devices, _posts, () => clock.Now);
        Requests = new(_gate, terms, model, _devices, _posts, questions, () => (clock.Now, clock.Utc), HurryAll);
        Overview = new(_gate, _devices, blind);
        var deviceTurns = new DeviceTurns(terms, _devices, _posts, questions, Requests.Answers, blind);
        Turns = new(_gate, clock, _devices, _posts, classPosts, deviceTurns);
        Outlook = new(_gate, _devices, deviceTurns, () => clock.Now);
        Lessons = new(_gate, _devices, () => clock.Now);
        Compared = new(_gate, model, _devices, () => (clock.Now, clock.Utc));
        _presence = new(_gate, clock, _devices, blind, deviceTurns, Turns);
        _rules = new(_gate, terms, clock, _devices, blind, deviceTurns, Turns);
        _windows = new(_gate, terms, clock, _devices, blind, deviceTurns, Turns, _rules, model, questions, Recent);
        _media = new(_gate, terms, clock, blind, deviceTurns, Turns, model, Model, classPosts, Recent);
    }

    /// <summary>The monitor's rules.</summary>
    public MonitorRules Terms { get; }

    /// <summary>Evaluates the devices that are due, and returns what must be stored and published.</summary>
    public MonitorTurns Turns { get; }

    /// <summary>Every window of the last hours.</summary>
    public RecentWindows Recent { get; }

    /// <summary>The model that the monitor uses.</summary>
    public ModelSlot Model { get; }

    /// <summary>People's answers and commands.</summary>
    public OperatorRequests Requests { get; }

    /// <summary>The present state of the devices.</summary>
    public DeviceOverview Overview { get; }

    /// <summary>What a replay or a backlog reads after a turn.</summary>
    public TurnOutlook Outlook { get; }

    /// <summary>Compares the devices' history with the values that a model expects.</summary>
    public ComparedHistory Compared { get; }

    /// <summary>Passes history and answers to the devices, which learn their usual behaviour from them.</summary>
    public UsualLessons Lessons { get; }

    /// <summary>Lines for the log.</summary>
    public RequestQueue<string> Lines { get; }

    /// <summary>The number of watched devices.</summary>
    public int Count
    {
        get
        {
            lock (_gate)
            {
                return _devices.All.Count;
            }
        }
    }

    /// <summary>The number of windows received since the monitor started.</summary>
    public long Windows => Interlocked.Read(ref _windowCount);

    public long AnsweredAt => Requests.AnsweredAt;

    public bool KnowsAny => _presence.KnowsAny;

    /// <summary>Restores the devices from the state of an earlier run.</summary>
    public void Restore(IEnumerable<DeviceMemory> memories, DatasetMemory? dataset = null, ulong[]? marks = null)
    {
        lock (_gate)
        {
            Turns.Receipts.Restore(marks);
            _posts.Impaired.Restore(dataset);
            _devices.Restore(memories, _clock.Now, _clock.Utc);
            var damaged = _devices.All.Where(static device => device.Detectors.Checks.Daily?.IsDamaged == true);
            if (damaged.Select(static device => device.Shown).ToList() is [_, ..] lost)
            {
                Lines.TryAdd(
                    $"the stored checks of {AlarmWords.Some(lost)} in '{Terms.Dataset}' are damaged, or of a newer release. "
                        + "All checks but 'range' learn again from the start; check the disk"
                );
            }
        }
    }

    public bool Knows(string device) => _presence.Knows(device);

    public string LevelOf(string device) => _presence.LevelOf(device);

    public void Impair(string? why) => _presence.Impair(why);

    public void NoteMessage(string device, FieldSigns fields) => _presence.NoteMessage(device, fields);

    public void NoteAvailability(string device, Availability state) => _presence.NoteAvailability(device, state);

    public bool Preview(string device, int field, double value) => _presence.Preview(device, field, value);

    public bool TryBegin(TopicMessage message) => _rules.TryBegin(message);

    public void End(TopicMessage message) => _rules.End(message);

    public void NoteState(string device, int state, string text, bool isNews) => _rules.NoteState(device, state, text, isNews);

    public void NoteSamples(string device, int field, ReadOnlySpan<double> samples) => _rules.NoteSamples(device, field, samples);

    public bool BreaksLimit(string device, int field, double value) => _rules.BreaksLimit(device, field, value);

    public void NoteBurst(string device, double[][] window) => _windows.NoteBurst(device, window);

    public void TakeUnfinished(string device, UnfinishedWindow window) => _windows.TakeUnfinished(device, window);

    public void TakeEarlier(string device, float[] features, double[] values, WindowOrigin origin)
    {
        CountWindows(1);
        _windows.TakeEarlier(device, features, values, origin);
    }

    public void Take(string device, float[] features) => Take(device, features, []);

    public void Take(string device, float[] features, double[] values) => Take(device, features, values, []);

    public void Take(string device, float[] features, double[] values, float[] samples) => Take(device, features, values, samples, default);

    public void Take(string device, float[] features, double[] values, float[] samples, WindowOrigin origin)
    {
        CountWindows(1);
        _windows.Take(device, features, values, samples, origin);
    }

    public void Take(string device, MediaMessage media)
    {
        CountWindows(media.Rows.Count);
        _media.Take(device, LevelOf(device), media);
    }

    private void HurryAll() => Turns.HurryAll();

    private void CountWindows(int count)
    {
        Interlocked.Add(ref _windowCount, count);
        LiveMetrics.AddWindows(Terms.Dataset, count);
    }
}
