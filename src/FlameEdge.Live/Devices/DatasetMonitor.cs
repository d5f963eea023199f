using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Devices;

/// <summary>Watches all devices of a telemetry dataset and produces the messages to publish. Thread-safe; it never waits.</summary>
internal sealed partial class DatasetMonitor : IWindowObserver
{
    /// <summary>The longest interval between two turns. In a turn, the monitor evaluates the devices that are due.</summary>
    public static readonly TimeSpan Turn = TimeSpan.FromSeconds(1);

    // Up to this number, a whole turn costs little more than one of the devices with news.
    private const int FewDevices = 64;

    private readonly Lock _gate = new();
    private readonly MonitorRules _terms;
    private readonly TimeProvider _time;
    private readonly long _start;
    private readonly DevicePosts _posts;
    private readonly WatchedDevices _devices;
    private readonly DeviceTurns _turns;
    private readonly BlindSpots _blind;
    private readonly ClassPosts _classes;
    private readonly HeldReceipts _receipts = new();
    private readonly BacklogWait _backlog = new();
    private readonly BurstPlaces _bursts;
    private long _windows;
    private bool _isTurnWanted = true;
    private readonly ModelInUse _model = new();
    private readonly Questioner _questions;

    /// <param name="announcement">
    /// Builds a device's discovery message from its level, its name, the model's outputs and its captions; null for no discovery.
    /// </param>
    public DatasetMonitor(
        MonitorRules terms,
        TimeProvider time,
        Func<string, string, ModelOutputs, DeviceCaptions?, byte[]>? announcement = null
    )
    {
        _terms = terms;
        _time = time;
        _start = time.GetTimestamp();
        var journal = new DatasetJournal(terms.Dataset, time);
        _posts = new(terms, time.GetUtcNow(), new(terms.Dataset, journal.Of(LiveTopic.All, terms.Dataset))) { Announcement = announcement };
        Recent = new(terms.Values, terms.Raw?.Length ?? 0);
        _devices = new(terms, _posts, Recent, journal);
        _bursts = new(terms.Fields.Count);
        _questions = new(terms, _devices);
        _blind = new(terms, _devices, _posts);
        _classes = new(terms.Dataset, _blind.Lines);
        Model = new(_gate, _model, _devices, _posts, () => Now);
        Requests = new(_gate, terms, _model, _devices, _posts, _questions, () => (Now, time.GetUtcNow()), HurryAll);
        Overview = new(_gate, _devices, _blind);
        _turns = new(terms, _devices, _posts, _questions, Requests.Answers, _blind);
        Outlook = new(_gate, _devices, _turns, () => Now);
        Lessons = new(_gate, _devices, () => Now);
        Compared = new(_gate, _model, _devices, () => (Now, time.GetUtcNow()));
    }

    /// <summary>The monitor's rules.</summary>
    public MonitorRules Terms => _terms;

    /// <inheritdoc/>
    public long AnsweredAt => Requests.AnsweredAt;

    /// <inheritdoc/>
    public bool KnowsAny
    {
        get
        {
            lock (_gate)
            {
                return _devices.KnowsAny;
            }
        }
    }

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

    /// <summary>Called when a message must be published at once.</summary>
    public Action Hurry { get; set; } = static () => { };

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
    public RequestQueue<string> Lines => _blind.Lines;

    private TimeSpan Now => _time.GetElapsedTime(_start);

    /// <summary>The number of windows received since the monitor started.</summary>
    public long Windows => Interlocked.Read(ref _windows);

    /// <summary>Restores the devices from the state of an earlier run.</summary>
    public void Restore(IEnumerable<DeviceMemory> memories, DatasetMemory? dataset = null, ulong[]? marks = null)
    {
        lock (_gate)
        {
            _receipts.Restore(marks);
            _posts.Impaired.Restore(dataset);
            _devices.Restore(memories, Now, _time.GetUtcNow());
            if (_devices.All.Where(static device => device.Detectors.Checks.Daily?.IsDamaged == true).Select(static device => device.Shown).ToList() is [_, ..] lost)
            {
                Lines.TryAdd(
                    $"the stored checks of {AlarmWords.Some(lost)} in '{_terms.Dataset}' are damaged, or of a newer release. "
                        + "All checks but 'range' learn again from the start; check the disk"
                );
            }
        }
    }

    /// <inheritdoc/>
    public void Impair(string? why)
    {
        lock (_gate)
        {
            _blind.Impair(why);
        }

        HurryAll();
    }

    public bool TryBegin(TopicMessage message)
    {
        lock (_gate)
        {
            if (message.IsBacklog)
            {
                _backlog.Begin(Now);
            }

            return message.Receipt is not { } receipt || !_receipts.IsKnown(receipt);
        }
    }

    public void End(TopicMessage message)
    {
        lock (_gate)
        {
            _backlog.End();
            if (message.Receipt is { } receipt)
            {
                _receipts.Add(receipt);
            }
        }
    }

    /// <summary>Acknowledges the readings whose alarms a turn has stored.</summary>
    public void Acknowledge(ReceiptStep step)
    {
        List<Receipt> released;
        lock (_gate)
        {
            released = _receipts.Release(step);
        }

        released.ForEach(static receipt => receipt.Send());
    }

    public void TakeUnfinished(string device, UnfinishedWindow window)
    {
        lock (_gate)
        {
            if (!_terms.IsReplayed && Knows(device) && GetOrAdd(device, Now) is { IsPaused: false } sender)
            {
                sender.Record.TakeUnfinished(window, _terms.Values.Count, _time.GetUtcNow(), Recent, Now);
            }
        }
    }

    public void TakeEarlier(string device, float[] features, double[] values, WindowOrigin origin)
    {
        Interlocked.Increment(ref _windows);
        LiveMetrics.AddWindows(_terms.Dataset, 1);
        lock (_gate)
        {
            if (GetOrAdd(device, Now) is not { } sender)
            {
                return;
            }

            if (!origin.IsLate)
            {
                CheckLimits(sender, features);
            }

            if (sender.Windows.TakeEarlier(_terms.Join(features, values), _time.GetUtcNow()) is { } row)
            {
                sender.Record.TakeLate(row, origin, Recent, Now);
            }
        }
    }

    /// <inheritdoc/>
    public void NoteMessage(string device, FieldSigns fields)
    {
        lock (_gate)
        {
            // A sender that has never sent a value is another kind of device, such as a lamp among thermometers.
            var now = Now;
            var sender = _devices.Named(device) ?? (fields.Valued == 0 ? null : GetOrAdd(device, now));
            var wasBlind = sender?.IsBlind == true;
            sender?.NoteMessage(fields, now);
            if (!wasBlind || sender is not { IsBlind: false })
            {
                return;
            }

            _turns.Note(sender);
        }

        Hurry();
    }

    /// <inheritdoc/>
    public bool Preview(string device, int field, double value)
    {
        lock (_gate)
        {
            return _devices.Named(device)?.Status.Preview(field, value, Now) ?? true;
        }
    }

    /// <inheritdoc/>
    public void NoteAvailability(string device, Availability state)
    {
        lock (_gate)
        {
            var sender = _devices.Named(device);
            sender?.Silence.NoteAvailability(state, Now);
            if (sender is null || state is Availability.Online or Availability.Reachable)
            {
                return;
            }

            _turns.Note(sender);
        }

        Hurry();
    }

    /// <inheritdoc/>
    public void NoteState(string device, int state, string text, bool isNews)
    {
        lock (_gate)
        {
            var isValue = isNews && !StateText.IsMissing(text);
            var sender = _devices.Named(device) ?? (isValue ? GetOrAdd(device, Now) : null);
            if (isValue)
            {
                sender?.NoteState(Now);
            }

            // A new fault must not replace one that the journal does not have yet, or hide its end.
            for (var step = 0; step < 2 && sender?.States.WouldHide(_terms.States[state], text) == true; step++)
            {
                _turns.TickAtOnce(sender, Now, _time.GetUtcNow());
            }

            if (sender?.States.Take(_terms.States[state], text, isNews) != true)
            {
                return;
            }

            sender.Record.Follow(sender.States.Values, _time.GetUtcNow());

            // A fault during a pause changes no alarm, and the device may not send it again.
            if (sender.States.Faults.IsChanged)
            {
                NoteFault(sender);
            }

            _turns.Note(sender);
        }

        Hurry();
    }

    /// <inheritdoc/>
    public bool BreaksLimit(string device, int field, double value)
    {
        lock (_gate)
        {
            return _devices.Named(device)?.Limits.IsBrokenBy(field, value) == true;
        }
    }

    /// <inheritdoc/>
    public void NoteSamples(string device, int field, ReadOnlySpan<double> samples)
    {
        if (!_devices.HasLimits)
        {
            return;
        }

        lock (_gate)
        {
            var sender = _devices.Named(device);
            sender?.Limits.Take(field, samples, Now, _backlog.IsReading);
            if (sender is not { Limits.Faults.IsChanged: true })
            {
                return;
            }

            NoteFault(sender);
            _turns.Note(sender);
        }

        Hurry();
    }

    /// <inheritdoc/>
    public void NoteBurst(string device, double[][] window)
    {
        if (_terms.Vibration is not null)
        {
            lock (_gate)
            {
                _devices.Named(device)?.Bearing?.Take(window, _bursts, _time.GetUtcNow());
            }
        }
    }

    /// <inheritdoc/>
    public bool Knows(string device)
    {
        lock (_gate)
        {
            return _devices.Named(device) is not null;
        }
    }

    /// <inheritdoc/>
    public string LevelOf(string device)
    {
        lock (_gate)
        {
            return _devices.Named(device)?.Level ?? _devices.FreeLevel(device);
        }
    }

    /// <inheritdoc/>
    public void Take(string device, float[] features) => Take(device, features, []);

    /// <inheritdoc/>
    public void Take(string device, float[] features, double[] values) => Take(device, features, values, []);

    /// <inheritdoc/>
    public void Take(string device, float[] features, double[] values, float[] samples) => Take(device, features, values, samples, default);

    /// <inheritdoc/>
    public void Take(string device, float[] features, double[] values, float[] samples, WindowOrigin origin)
    {
        Interlocked.Increment(ref _windows);
        LiveMetrics.AddWindows(_terms.Dataset, 1);
        features = _terms.Join(features, values);
        lock (_gate)
        {
            var utc = _time.GetUtcNow();
            var now = Now;
            if (GetOrAdd(device, now) is { } sender && sender.Windows.Visible(features) is { } window)
            {
                var raw = _terms.Raw is { } inputs ? RawOf(inputs, samples, values, window) : null;
                var named = _model.ClassOf(window, sender.Level, raw);
                named = sender.Bearing is { } bearing ? bearing.Checked(named) : named;
                CheckLimits(sender, window);
                sender.Windows.Use(_model.Numbers, now);
                if (sender.Windows.Take(window, named, _model, now, utc, raw) is { } row)
                {
                    // The clock of a replay follows its rows.
                    sender.Record.Take(row, _terms.IsReplayed ? origin with { Seconds = null } : origin, Recent, now);
                }

                _questions.Offer(sender, window, named, _model.AnswerClasses(_terms), utc);
                _turns.Note(sender);
            }
        }

        Hurry();
    }

    /// <inheritdoc/>
    public void Take(string device, MediaMessage media)
    {
        Interlocked.Add(ref _windows, media.Rows.Count);
        LiveMetrics.AddWindows(_terms.Dataset, media.Rows.Count);

        // A network may take long, and the alarms of all datasets wait while a turn waits for the lock.
        var (named, why) = _model.ClassOf(media, LevelOf(device));
        (string Level, HistoryRow Row)? taken = null;
        lock (_gate)
        {
            var utc = _time.GetUtcNow();
            if (GetOrAdd(device, Now) is not { } sender)
            {
                return;
            }

            if (sender.Windows.Take(media.Summary, named, _model, Now, utc) is { } row)
            {
                taken = (sender.Level, row);
                sender.Record.TakeSummary(row);
                foreach (var values in media.Rows)
                {
                    Recent.Add(sender.Level, row with { Values = values }, Now);
                }
            }

            if (_terms.Model is not null)
            {
                _classes.Add(sender.Level, media, named, why, utc);
            }

            _turns.TickAtOnce(sender, Now, utc);
        }

        Hurry();
        if (named is { Class: var old } && taken is { } kept)
        {
            Model.Trial?.Take(kept.Level, kept.Row, media, old);
        }
    }

    private float[]? RawOf(RawInputs inputs, float[] samples, double[] values, float[] window) =>
        inputs.Join(samples, values, field => samples.Length > 0 && !float.IsNaN(window[field * _terms.ValuesOfField]));

    private void CheckLimits(WatchedDevice device, float[] window)
    {
        if (device.Limits.TakeWindow(window, Now, _backlog.IsReading))
        {
            NoteFault(device);
        }
    }

    private void NoteFault(WatchedDevice device)
    {
        _devices.Note(device);
        _receipts.NoteChange();
        _backlog.NoteChange(Now);
    }

    private WatchedDevice? GetOrAdd(string name, TimeSpan now)
    {
        var device = _devices.GetOrAdd(name, now, _time.GetUtcNow());
        if (device is null)
        {
            _blind.Refuse(name, now);
        }

        return device;
    }
}
