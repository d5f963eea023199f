using FlameEdge.Live.History;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Applies people's answers and commands to the devices of a monitor. Thread-safe.</summary>
/// <param name="gate">Guards the model and the devices.</param>
/// <param name="posts">Queues the devices' messages.</param>
/// <param name="clock">Returns the time on the devices' clock and the date.</param>
/// <param name="hurry">Asks for the monitor's next turn.</param>
internal sealed class OperatorRequests(
    Lock gate,
    MonitorRules terms,
    ModelInUse model,
    WatchedDevices devices,
    DevicePosts posts,
    Questioner questions,
    Func<(TimeSpan Now, DateTimeOffset Utc)> clock,
    Action hurry
)
{
    private readonly DeviceCommands _commands = new(devices, posts, terms);
    private readonly AnswerReader _answers = new(devices, terms);

    /// <inheritdoc cref="IWindowObserver.AnsweredAt"/>
    public long AnsweredAt { get; private set; }

    /// <summary>The pending requests for a device's history.</summary>
    public RequestQueue<HistoryRequest> HistoryRequests => _commands.HistoryRequests;

    /// <summary>Answers that wait to be stored.</summary>
    public RequestQueue<LabelOrder> Answers => _answers.Given;

    /// <summary>The classes that answers can name.</summary>
    public IReadOnlyList<string> AnswerClasses
    {
        get
        {
            lock (gate)
            {
                return model.AnswerClasses(terms);
            }
        }
    }

    /// <summary>Enables questions, starting from the state of an earlier run.</summary>
    public void BeginToAsk(QuestionMemory known)
    {
        lock (gate)
        {
            questions.Begin(known);
        }
    }

    /// <summary>Applies a stored answer to its device.</summary>
    /// <param name="windows">The device's windows in the answer's period.</param>
    /// <param name="isFitDue">True if the usual behaviour must be learned again.</param>
    /// <param name="rows">The number of rows stored for the answer.</param>
    /// <param name="beforeRows">The number of rows stored for the preceding period; null if the answer names no class for it.</param>
    /// <param name="hint">What people should know about the stored rows; null for nothing.</param>
    public void Judge(
        GivenAnswer answer,
        IReadOnlyList<float[]> windows,
        bool isFitDue,
        int rows = 0,
        int? beforeRows = null,
        string? hint = null
    )
    {
        lock (gate)
        {
            var utc = clock().Utc;
            AnsweredAt = Math.Max(utc.Ticks, AnsweredAt + 1);
            model.IsUnjudged = true;
            if (devices.At(answer.Level) is { } device)
            {
                using var signing = devices.Journal.Sign(answer.By);
                devices.Mark(device, answer.From, answer.To, isUnusual: answer.IsUsual == false);
                var name = WordOf(answer);
                if (!answer.IsByTime)
                {
                    device.Journal.Answer(name, answer.From, answer.To);
                }

                device.Lessons.Judge(answer, windows, isFitDue, utc);
                device.Bearing?.Periods.Label(answer);
                device.Status.Answer = new(name, rows, utc)
                {
                    From = answer.From,
                    To = answer.To,
                    Before = answer.Before,
                    BeforeRows = beforeRows,
                    Hint =
                        answer.AddsClass && AddedClasses.Alike(name, terms.AllClasses) is { } alike
                            ? $"did you mean '{alike}'? {(hint is null ? null : $"Also, {hint}")}".TrimEnd()
                            : hint,
                };
                devices.Note(device);
            }
        }
    }

    /// <summary>Takes back an answer at its device.</summary>
    /// <param name="unusual">The periods that were unusual before the answer.</param>
    /// <param name="windows">Their windows.</param>
    public void Undo(GivenAnswer answer, IReadOnlyList<(DateTimeOffset From, DateTimeOffset To)> unusual, IReadOnlyList<float[]> windows)
    {
        lock (gate)
        {
            var utc = clock().Utc;
            AnsweredAt = Math.Max(utc.Ticks, AnsweredAt + 1);
            model.IsUnjudged = true;
            if (devices.At(answer.Level) is not { } device)
            {
                return;
            }

            using var signing = devices.Journal.Sign(answer.By);
            devices.Mark(device, answer.From, answer.To, isUnusual: false);
            foreach (var (from, to) in unusual)
            {
                devices.Mark(device, from, to, isUnusual: true);
            }

            device.Lessons.Undo(answer, windows);
            device.Bearing?.Periods.Unlabel(answer);
            device.Journal.Undo(WordOf(answer), answer.From, answer.To);
            device.Status.Answer = new(WordOf(answer), 0, utc)
            {
                From = answer.From,
                To = answer.To,
                Undone = true,
            };
            devices.Note(device);
        }
    }

    /// <summary>The number of these windows of a device that the model gives this class.</summary>
    public int CountNamed(string level, string name, IEnumerable<HistoryRow> windows)
    {
        lock (gate)
        {
            return windows.Count(row => model.ClassOf(row.Values, level, row.Samples) is { } named && terms.NameOf(named.Class) == name);
        }
    }

    /// <summary>Writes a renamed or removed class to the journal.</summary>
    public void NoteChange(string from, string? to, string? by)
    {
        lock (gate)
        {
            using var signing = devices.Journal.Sign(by);
            posts.Impaired.Journal.ChangeClass(from, to);
        }
    }

    /// <inheritdoc cref="DeviceLessons.TryAccept"/>
    public bool TryAccept(string level, IReadOnlyList<HistoryRow> rows)
    {
        lock (gate)
        {
            return devices.At(level)?.Lessons.TryAccept(rows, clock().Utc) == true;
        }
    }

    /// <summary>Accepts an answer about a device. Returns null, or the reason why it is rejected.</summary>
    public string? Answer(string level, string text)
    {
        lock (gate)
        {
            if (_answers.Take(level, text, model.AnswerClasses(terms), clock().Utc) is { } why)
            {
                return why;
            }

            questions.NoteAnswer();
        }

        hurry();
        return null;
    }

    /// <summary>Executes a command for one device or all. Returns null, or the reason why it is rejected.</summary>
    /// <param name="by">The name of the sender, for the journal; null for none.</param>
    /// <param name="sent">The earliest time at which a command that has waited may have been sent; null for a fresh one.</param>
    public string? Command(string level, string text, string? by = null, DateTimeOffset? sent = null)
    {
        lock (gate)
        {
            var (now, utc) = clock();
            using var signing = devices.Journal.Sign(by);
            var why = AnswerReader.IsCorrection(text) ? _answers.Correct(level, text, by) : _commands.Do(level, text, by, sent, now, utc);
            if (why is not null)
            {
                return why;
            }
        }

        hurry();
        return null;
    }

    private static string WordOf(GivenAnswer answer) => answer.Class ?? (answer.IsUsual == true ? "usual" : "unusual");
}
