using FlameEdge.Diagnostics;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Watches all devices of a telemetry dataset and says what is to be posted. Thread-safe; it waits for nothing.</summary>
internal sealed class DatasetMonitor : IWindowObserver
{
    /// <summary>All devices take a turn at least so often.</summary>
    public static readonly TimeSpan Turn = TimeSpan.FromSeconds(1);

    // Up to here a turn of all devices costs little more than a turn of one.
    private const int FewDevices = 64;

    private readonly Lock gate = new();
    private readonly MonitorTerms terms;
    private readonly TimeProvider time;
    private readonly long start;
    private readonly DevicePosts posts;
    private readonly WatchedDevices devices;
    private readonly DeviceTurns turns;
    private readonly BlindSpots blind;
    private long windows;
    private bool isTurnWanted = true;
    private readonly ModelInUse model = new();
    private readonly Questioner questions;

    /// <param name="terms">What is watched.</param>
    /// <param name="time">The clock.</param>
    /// <param name="announcement">Makes the message that announces a device, of its level, its name and what a model gives; null where none is wanted.</param>
    public DatasetMonitor(MonitorTerms terms, TimeProvider time, Func<string, string, ModelOutputs, byte[]>? announcement = null)
    {
        this.terms = terms;
this.time = time;
start = time.GetTimestamp();
        posts = new(terms, time.GetUtcNow()) { Announcement = announcement };
        Recent = new(terms.Values.Count);
        devices = new(terms, posts, Recent);
        questions = new(terms, devices);
        blind = new(terms, devices, posts);
        Model = new(gate, model, devices, posts, () => Now);
        Requests = new(gate, terms, model, devices, posts, questions, () => (Now, time.GetUtcNow()), HurryAll);
        Overview = new(gate, devices, blind);
        turns = new(devices, posts, questions, Requests.Answers, blind) { IsReplayed = terms.IsReplayed };
        Lessons = new(gate, devices, () => Now);
        Compared = new(gate, model, devices, () => (Now, time.GetUtcNow()));
    }

    /// <summary>What is watched.</summary>
    public MonitorTerms Terms => terms;

    /// <inheritdoc/>
    public long AnsweredAt => Requests.AnsweredAt;

    /// <inheritdoc/>
    public bool KnowsAny
    {
        get
        {
            lock (gate)
            {
                return devices.All.Count > 0;
            }
        }
    }

    /// <summary>How many devices it watches.</summary>
    public int Count
    {
        get
        {
            lock (gate)
            {
                return devices.All.Count;
            }
        }
    }

    /// <summary>For how long <see cref="TakeFresh"/> is enough; zero if all devices need a turn.</summary>
    public TimeSpan UntilTurn
    {
        get
        {
            lock (gate)
            {
                var left = turns.TakenAt + Turn - Now;
                return isTurnWanted || devices.All.Count <= FewDevices || left < TimeSpan.Zero ? TimeSpan.Zero : left;
            }
        }
    }

    /// <summary>Called when something is to be posted at once.</summary>
    public Action Hurry { get; set; } = static () => { };

    /// <summary>Every window of the last hours.</summary>
    public RecentWindows Recent { get; }

    /// <summary>The model that it uses.</summary>
    public ModelSlot Model { get; }

    /// <summary>People's answers and commands.</summary>
    public PeoplesRequests Requests { get; }

    /// <summary>What its devices show at present.</summary>
    public DeviceOverview Overview { get; }

    /// <summary>Compares what devices have shown with what a model expects.</summary>
    public ComparedHistory Compared { get; }

    /// <summary>Lets devices learn what is usual.</summary>
    public UsualLessons Lessons { get; }

    /// <summary>Lines for the log.</summary>
    public RequestQueue<string> Lines => blind.Lines;

    private TimeSpan Now => time.GetElapsedTime(start);

    /// <summary>Windows of its devices since it began.</summary>
    public long Windows => Interlocked.Read(ref windows);

    /// <summary>Goes on with what an earlier run knew.</summary>
    public void Restore(IEnumerable<DeviceMemory> memories)
    {
        lock (gate)
        {
            devices.Restore(memories, Now, time.GetUtcNow());
        }
    }

    /// <summary>A device has sent a value of every field.</summary>
    public void Hear(string device) => Hear(device, FieldSigns.All);

    /// <inheritdoc/>
    public void Impair(string? why)
    {
        lock (gate)
        {
            blind.Impair(why);
        }

        HurryAll();
    }

    /// <inheritdoc/>
    public void Hear(string device, FieldSigns fields)
    {
        lock (gate)
        {
            // What has never sent a value is another kind of device, such as a lamp among thermometers.
            var now = Now;
            var heard = devices.Named(device) ?? (fields.Valued == 0 ? null : Meet(device, now));
            var wasBlind = heard?.IsBlind == true;
            heard?.Hear(fields, now);
            if (!wasBlind || heard is not { IsBlind: false })
            {
                return;
            }

            turns.Note(heard);
        }

        Hurry();
    }

    /// <inheritdoc/>
    public bool Preview(string device, int field, double value)
    {
        lock (gate)
        {
            return devices.Named(device)?.Preview(field, value, Now) ?? true;
        }
    }

    /// <inheritdoc/>
    public void HearOffline(string device)
    {
        lock (gate)
        {
            if (devices.Named(device) is { } gone)
            {
                gone.HearOffline();
                turns.Note(gone);
            }
        }

        Hurry();
    }

    /// <inheritdoc/>
    public bool Knows(string device)
    {
        lock (gate)
        {
            return devices.Named(device) is not null;
        }
    }

    /// <inheritdoc/>
    public string LevelOf(string device)
    {
        lock (gate)
        {
            return devices.Named(device)?.Level ?? devices.FreeLevel(device);
        }
    }

    /// <inheritdoc/>
    public void Take(string device, float[] features) => Take(device, features, []);

    /// <inheritdoc/>
    public void Take(string device, float[] features, double[] values)
    {
        Interlocked.Increment(ref windows);
        LiveMetrics.AddWindows(terms.Dataset, 1);
        features = terms.Join(features, values);
        lock (gate)
        {
            var utc = time.GetUtcNow();
            if (Meet(device, Now) is { } sender && sender.Visible(features) is { } window)
            {
                var named = model.ClassOf(window, sender.Level);
                sender.Use(model.Numbers, Now);
                if (sender.Take(window, named, model.SureAbove, Now, utc) is { } row)
                {
                    Recent.Add(sender.Level, row, Now);
                }

                questions.Offer(sender, window, named, model.AnswerClasses(terms), utc);
                turns.Note(sender);
            }
        }

        Hurry();
    }

    /// <summary>Announces all devices again: who was told may have forgotten.</summary>
    public void AnnounceAgain()
    {
        lock (gate)
        {
            posts.AnnounceAgain(devices.All);
        }

        HurryAll();
    }

    /// <summary>The agent could not listen after the last turn, so this time does not count as silence.</summary>
    /// <param name="quiet">Time since the last byte of a connection that has ended. It does not count either.</param>
    public void Excuse(TimeSpan quiet = default)
    {
        lock (gate)
        {
            turns.ExcuseSince(Now - quiet);
            turns.Excuse(Now);
        }
    }

    /// <inheritdoc cref="DeviceTurns.WaitsForBroker"/>
    /// <param name="quiet">Time since the broker's last byte.</param>
    public bool WaitsForBroker(TimeSpan quiet)
    {
        lock (gate)
        {
            var now = Now;
            return turns.WaitsForBroker(now, now - quiet);
        }
    }

    /// <summary>What is to be kept, and then what is to be posted, as of now.</summary>
    /// <param name="isEnding">Keeps what is known of all devices, and posts nothing more.</param>
    public LiveOutput TakeDue(bool isEnding = false)
    {
        lock (gate)
        {
            isTurnWanted = false;
            return turns.Take(Now, time.GetUtcNow(), isEnding);
        }
    }

    /// <inheritdoc cref="DeviceTurns.TakeFresh"/>
    public LiveOutput TakeFresh()
    {
        lock (gate)
        {
            return turns.TakeFresh(Now, time.GetUtcNow());
        }
    }

    /// <summary>What a device shows at present; null for an unknown one.</summary>
    public DeviceGlance? Glance(string device)
    {
        lock (gate)
        {
            return devices.Named(device) is { } one ? new(one.State(Now, time.GetUtcNow()).Unusual, one.Alarm, one.UntilDue(Now)) : null;
        }
    }

    private void HurryAll()
    {
        lock (gate)
        {
            isTurnWanted = true;
        }

        Hurry();
    }

    private WatchedDevice? Meet(string name, TimeSpan now)
    {
        var device = devices.Meet(name, now, time.GetUtcNow());
        if (device is null)
        {
            blind.Refuse(name, now);
        }

        return device;
    }
}
