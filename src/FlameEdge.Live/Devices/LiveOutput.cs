using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The result of a monitor's turn.</summary>
/// <param name="Memories">Device states to store before publishing, by topic level; null for a forgotten device.</param>
/// <param name="Rows">Windows for the history.</param>
/// <param name="Posts">The messages to publish, in order.</param>
internal sealed record LiveOutput(
    IReadOnlyList<(string Level, DeviceMemory? Memory)> Memories,
    IReadOnlyList<(string Level, HistoryRow Row)> Rows,
    IReadOnlyList<LivePost> Posts
)
{
    /// <summary>The result of most turns.</summary>
    public static LiveOutput Nothing { get; } = new([], [], []);

    /// <summary>Changes of states for the history.</summary>
    public IReadOnlyList<(string Level, LiveStateChange Change)> Changes { get; init; } = [];

    /// <summary>The devices that have appeared for the first time, as topic levels.</summary>
    public IReadOnlyList<string> New { get; init; } = [];

    /// <summary>The question state to store before a question is published; null if unchanged.</summary>
    public QuestionMemory? Questions { get; init; }

    /// <summary>The state of the dataset as a whole; null if unchanged.</summary>
    public DatasetMemory? Dataset { get; init; }

    /// <summary>What the acknowledgements of readings wait for; null for nothing.</summary>
    public ReceiptStep? Receipts { get; init; }

    /// <summary>The classes of pictures and clips, in their order. They do not wait for the disk.</summary>
    public IReadOnlyList<LivePost> Classes { get; init; } = [];

    /// <summary>Entries to store together with the states.</summary>
    public IReadOnlyList<JournalEntry> Journal { get; init; } = [];

    /// <summary>The alarms that have changed, one for each device. Their sources do not name the agent.</summary>
    public IReadOnlyList<AlarmChange> Alarms { get; init; } = [];

    /// <summary>The questions that are published. Their sources do not name the agent.</summary>
    public IReadOnlyList<(AlarmSource Source, LiveQuestion Question)> Asked { get; init; } = [];

    /// <summary>Periods that have led to an alarm for a class. The history must not count them as usual.</summary>
    public IReadOnlyList<(string Level, DateTimeOffset From, DateTimeOffset To)> Causes { get; init; } = [];
}

/// <summary>A message to publish.</summary>
/// <param name="Level">The device's topic level.</param>
/// <param name="Kind">The kind of message.</param>
/// <param name="Payload">The JSON; null deletes the retained message.</param>
internal sealed record LivePost(string Level, LiveKind Kind, byte[]? Payload)
{
    // The texts of six causes fit a message at this length, also with six bytes for each character.
    private const int ShortText = 80;

    /// <summary>The state as an entry of the history; null if the message is not a device's state.</summary>
    public LiveEarlierState? Shown { get; init; }

    /// <summary>True for an announcement that removes entities. A later one cannot replace it.</summary>
    public bool IsRemoval { get; init; }

    /// <summary>Serializes a question. If it is too long, the reasons and then the last classes are left out.</summary>
    public static byte[] Of(LiveQuestion question)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(question, LiveJson.Default.LiveQuestion);
        return json.Length <= BulletinTopic.MaximumRetainedBytes
            ? json
            : Of(
                question.Because.Count > 0
                    ? question with
                    {
                        Because = [],
                    }
                    : question with
                    {
                        Classes = [.. question.Classes.Take(question.Classes.Count * 3 / 4)],
                    }
            );
    }

    /// <summary>
    /// Serializes a model's description. If it is too long, all of the dataset's settings are left out, and then the last classes.
    /// </summary>
    public static byte[] Of(LiveModel model)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(model, LiveJson.Default.LiveModel);
        return model switch
        {
            _ when json.Length <= BulletinTopic.MaximumRetainedBytes => json,
            { Fields: not null } => Of(
                model with
                {
                    Fields = null,
                    States = null,
                    Window = null,
                    RateHz = null,
                    Features = null,
                    DatasetClasses = null,
                }
            ),
            { Classes: { Count: > 0 } classes } when classes.Take(classes.Count * 3 / 4).ToList() is var fewer => Of(
                model with
                {
                    Classes = fewer,
                    Alarms = model.Alarms?.Intersect(fewer).ToList(),
                }
            ),
            _ => json,
        };
    }

    /// <summary>Serializes a state. Its note, its lists and then its text, are shortened until the message fits.</summary>
    public static byte[] Of(LiveState state)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(state, LiveJson.Default.LiveState);
        return state switch
        {
            _ when json.Length <= BulletinTopic.MaximumRetainedBytes => json,
            { Note: { Text.Length: > ShortText } note } => Of(state with { Note = note with { Text = Shorter(note.Text) } }),
            { Causes: { } causes } when causes.Any(static cause => cause.Timeless.Length > 2 * ShortText + 2) => Of(
                state with
                {
                    Causes = [.. causes.Select(Shorter)],
                }
            ),
            { Unchecked: [var first, _, ..] } => Of(state with { Unchecked = [first] }),
            { Shown: { Count: > 0 } shown } => Of(state with { Shown = Fewer(shown) }),
            { Values: { Count: > 0 } values } => Of(state with { Values = Fewer(values) }),
            { Numbers: { Count: > 0 } numbers } => Of(state with { Numbers = Fewer(numbers) }),
            { Limits: [_, ..] limits } => Of(
                state with
                {
                    Limits = [.. limits.Take(limits.Count / 2)],
                    Bounds = state.Bounds?.Take(limits.Count / 2).ToList(),
                }
            ),
            { States: { Count: > 0 } states } => Of(state with { States = Fewer(states) }),
            { Causes: not null } => Of(state with { Causes = null }),
            { Incident: { Headline.Length: > ShortText } incident } => Of(
                state with
                {
                    Incident = incident with { Headline = Shorter(incident.Headline) },
                }
            ),
            { Text.Length: > ShortText } => Of(state with { Text = Shorter(state.Text) }),
            _ => json,
        };
    }

    /// <summary>Serializes an alarm. Its reasons, its classes and then its texts are shortened until the message fits.</summary>
    /// <param name="published">The alarm as the message has it.</param>
    public static byte[] Of(LiveAlarm alarm, out LiveAlarm published)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(alarm, LiveJson.Default.LiveAlarm);
        published = alarm.InSeconds();
        return alarm switch
        {
            _ when json.Length <= BulletinTopic.MaximumRetainedBytes => json,
            { Because: [_, ..] because } => Of(alarm with { Because = [.. because.Take(because.Count * 3 / 4)] }, out published),
            { Classes: [_, ..] classes } => Of(alarm with { Classes = [.. classes.Take(classes.Count * 3 / 4)] }, out published),
            _ when alarm.Causes.Any(static cause => cause.Text.Length > ShortText) => Of(Shorter(alarm), out published),
            _ => json,
        };
    }

    private static Dictionary<string, T> Fewer<T>(IReadOnlyDictionary<string, T> all) =>
        all.SkipLast(1).ToDictionary(StringComparer.Ordinal);

    private static string Shorter(string text) => RetainedForm.Cut(text, Math.Max(ShortText - 1, text.Length / 2)) ?? string.Empty;

    private static LiveCause Shorter(LiveCause cause) =>
        cause with
        {
            What = Shorter(cause.What),
            Detail = cause.Detail is null ? null : Shorter(cause.Detail),
        };

    private static LiveAlarm Shorter(LiveAlarm alarm) =>
        alarm.WithPlain(Shorter(alarm.Text)) with
        {
            Others = alarm.Others?.Select(Shorter).ToList(),
        };
}
