using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Detecting;
using FlameEdge.Live.History;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Devices;

/// <summary>Watches all devices of a telemetry dataset and says what is to be posted. Thread-safe; it waits for nothing.</summary>
internal sealed class DatasetMonitor : IWindowObserver
{
    private readonly Lock gate = new();
    private readonly MonitorTerms terms;
    private readonly TimeProvider time;
    private readonly long start;
    private readonly DevicePosts posts;
    private readonly WatchedDevices devices;
    private readonly DeviceCommands commands;
    private readonly AnswerReader answers;
    private readonly DeviceTurns turns;
    private readonly BlindSpots blind;
    private long windows;
    private readonly ModelInUse model = new();
    private readonly Questioner questions;

    /// <param name="terms">What is watched.</param>
    /// <param name="time">The clock.</param>
    /// <param name="announcement">Makes the message that announces a device, of its level, its name and what a model gives; null where none is wanted.</param>
    public DatasetMonitor(MonitorTerms terms, TimeProvider time, Func<string, string, ModelOutputs, byte[]>? announcement = null)
    {
        (this.terms, this.time, start) = (terms, time, time.GetTimestamp());
        posts = new(terms, time.GetUtcNow()) { Announcement = announcement };
        Recent = new(terms.Values.Count);
        devices = new(terms, posts, Recent);
        commands = new(devices, posts);
        answers = new(devices, terms);
        questions = new(terms, devices);
        blind = new(terms, devices, posts);
        turns = new(devices, posts, questions, answers.Given, blind);
        Lessons = new(gate, devices, () => Now);
        Compared = new(gate, model, devices, () => (Now, time.GetUtcNow()));
    }

    /// <summary>What is watched.</summary>
    public MonitorTerms Terms => terms;

    /// <inheritdoc/>
    public long AnsweredAt { get; private set; }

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

    /// <summary>Called when something is to be posted at once.</summary>
    public Action Hurry { get; set; } = static () => { };

    /// <summary>Every window of the last hours.</summary>
    public RecentWindows Recent { get; }

    /// <summary>Compares what devices have shown with what a model expects.</summary>
    public ComparedHistory Compared { get; }

    /// <summary>Lets devices learn what is usual.</summary>
    public UsualLessons Lessons { get; }

    /// <summary>Lines for the log.</summary>
    public RequestQueue<string> Lines => blind.Lines;

    /// <inheritdoc cref="BlindSpots.Summary"/>
    public string? Blind
    {
        get
        {
            lock (gate)
            {
                return blind.Summary;
            }
        }
    }

    /// <summary>Who waits for a device's history.</summary>
    public RequestQueue<HistoryRequest> HistoryRequests => commands.HistoryRequests;

    /// <summary>Answers that are to be kept.</summary>
    public RequestQueue<GivenAnswer> Answers => answers.Given;

    // A dataset without classes may have a model that knows some.
    private IReadOnlyList<string> Classes => terms.Classes.Count > 0 ? terms.Classes : model.Classes;

    /// <summary>The classes that answers can name.</summary>
    public IReadOnlyList<string> AnswerClasses
    {
        get
        {
            lock (gate)
            {
                return Classes;
            }
        }
    }

    private TimeSpan Now => time.GetElapsedTime(start);

    /// <summary>Windows of its devices since it began.</summary>
    public long Windows => Interlocked.Read(ref windows);

    /// <summary>How many devices are in which condition, and how many have which kind of alarm.</summary>
    public (IReadOnlyDictionary<string, int> Devices, IReadOnlyDictionary<string, int> Alarms) Count()
    {
        lock (gate)
        {
            return (
                devices.All.CountBy(static device => device.Condition).ToDictionary(StringComparer.Ordinal),
                devices.All.Select(static device => device.Alarm?.Kind).OfType<string>().CountBy(static kind => kind).ToDictionary(StringComparer.Ordinal));
        }
    }

    /// <summary>Classifies windows by this model from now on; null for none. The one before is closed.</summary>
    public void Use(IWindowClassifier? classifier)
    {
        lock (gate)
        {
            model.Use(classifier);
            if (classifier is not null && posts.Learn(ModelOutputs.Of(classifier)))
            {
                posts.AnnounceAgain(devices.All);
            }

            foreach (var device in devices.All)
            {
                device.Use(model.Numbers, Now);
                device.NameLast(model);
            }
        }
    }

    /// <summary>True where the model is new, or rows may have been held aside since it was judged.</summary>
    public bool HasUnjudgedModel
    {
        get
        {
            lock (gate)
            {
                return model.IsUnjudged;
            }
        }
    }

    /// <summary>Compares the model with rows that it never learned: they show how sure it must be.</summary>
    public void JudgeModel(IReadOnlyList<LabelledRow> heldAside)
    {
        lock (gate)
        {
            model.Judge(heldAside);
        }
    }

    /// <summary>Asks people from now on, where an earlier run stopped.</summary>
    public void BeginToAsk(QuestionMemory known)
    {
        lock (gate)
        {
            questions.Begin(known);
        }
    }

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

        Hurry();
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
            if (!wasBlind || heard?.IsBlind == true)
            {
                return;
            }
        }

        Hurry();
    }

    /// <inheritdoc/>
    public void HearOffline(string device)
    {
        lock (gate)
        {
            devices.Named(device)?.HearOffline();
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

                questions.Offer(sender, window, named, Classes, utc);
            }
        }

        Hurry();
    }

    /// <summary>All devices, as topics' levels.</summary>
    public IReadOnlyList<string> Levels()
    {
        lock (gate)
        {
            return [.. devices.All.Select(static device => device.Level)];
        }
    }

    /// <summary>What is usual for a device, value by value; nothing while that is not known.</summary>
    public IReadOnlyList<UsualRange> UsualOf(string level)
    {
        lock (gate)
        {
            return devices.At(level)?.Usual ?? [];
        }
    }

    /// <summary>Learns from an answer that is kept.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="windows">What the device showed at that time.</param>
    /// <param name="isFitDue">Whether what is usual must be learned anew.</param>
    /// <param name="rows">How many rows were kept for the answer.</param>
    public void Judge(GivenAnswer answer, IReadOnlyList<float[]> windows, bool isFitDue, int rows = 0)
    {
        lock (gate)
        {
            (AnsweredAt, model.IsUnjudged) = (time.GetUtcNow().Ticks, true);
            if (devices.At(answer.Level) is { } device)
            {
                devices.Mark(device, answer.From, answer.To, isUnusual: answer.IsUsual == false);
                device.Judge(answer, windows, isFitDue);
                device.Answer = new(answer.Class ?? (answer.IsUsual == true ? "usual" : "unusual"), rows, time.GetUtcNow());
                devices.Note(device);
            }
        }
    }

    /// <summary>Takes what people say a device shows; why not, or null.</summary>
    public string? Answer(string level, string text)
    {
        lock (gate)
        {
            if (answers.Take(level, text, Classes, time.GetUtcNow()) is { } why)
            {
                return why;
            }

            questions.NoteAnswer();
        }

        Hurry();
        return null;
    }

    /// <summary>Announces all devices again: who was told may have forgotten.</summary>
    public void AnnounceAgain()
    {
        lock (gate)
        {
            posts.AnnounceAgain(devices.All);
        }

        Hurry();
    }

    /// <summary>The agent could not listen after the last turn, so this time does not count as silence.</summary>
    public void Excuse()
    {
        lock (gate)
        {
            turns.Excuse(Now);
        }
    }

    /// <summary>Does what people want of a device, or of all; why not, or null.</summary>
    public string? Command(string level, string text)
    {
        lock (gate)
        {
            if (commands.Do(level, text, Now) is { } why)
            {
                return why;
            }
        }

        Hurry();
        return null;
    }

    /// <summary>What is to be kept, and then what is to be posted, as of now.</summary>
    /// <param name="isEnding">Keeps what is known of all devices, and posts nothing more.</param>
    public LiveOutput TakeDue(bool isEnding = false)
    {
        lock (gate)
        {
            return turns.Take(Now, time.GetUtcNow(), isEnding);
        }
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
