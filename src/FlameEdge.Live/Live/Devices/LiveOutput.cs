using System.Text.Json;
using FlameEdge.Channels;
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
    /// <summary>The question state to store before a question is published; null if unchanged.</summary>
    public QuestionMemory? Questions { get; init; }

    /// <summary>Periods that have led to an alarm for a class. The history must not count them as usual.</summary>
    public IReadOnlyList<(string Level, DateTimeOffset From, DateTimeOffset To)> Causes { get; init; } = [];
}

/// <summary>A message to publish.</summary>
/// <param name="Level">The device's topic level.</param>
/// <param name="Kind">The kind of message.</param>
/// <param name="Payload">The JSON; null deletes the retained message.</param>
internal sealed record LivePost(string Level, LiveKind Kind, byte[]? Payload)
{
    /// <summary>The state as an entry of the history; null if the message is not a device's state.</summary>
    public LiveEarlierState? Shown { get; init; }

    /// <summary>For a device's alarm or its end, the device's state at that moment. The state's own message may come later.</summary>
    public LiveState? State { get; init; }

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
            { Fields: not null } => Of(model with { Fields = null, Window = null, Features = null, DatasetClasses = null }),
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

    /// <summary>Serializes a state. Values, and then measured values, are left out from the end until the message fits.</summary>
    public static byte[] Of(LiveState state)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(state, LiveJson.Default.LiveState);
        if (json.Length > BulletinTopic.MaximumRetainedBytes && state.Values is { Count: > 0 } values)
        {
            return Of(state with { Values = values.Take(values.Count - 1).ToDictionary(StringComparer.Ordinal) });
        }

        return json.Length <= BulletinTopic.MaximumRetainedBytes || state.Numbers is not { Count: > 0 } numbers
            ? json
            : Of(state with { Numbers = numbers.Take(numbers.Count - 1).ToDictionary(StringComparer.Ordinal) });
    }

    /// <summary>Serializes an alarm. Reasons, and then classes, are left out from the end until the message fits.</summary>
    public static byte[] Of(LiveAlarm alarm)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(alarm, LiveJson.Default.LiveAlarm);
        if (json.Length <= BulletinTopic.MaximumRetainedBytes)
        {
            return json;
        }

        if (alarm.Because.Count > 0)
        {
            return Of(alarm with { Because = [.. alarm.Because.Take(alarm.Because.Count * 3 / 4)] });
        }

        return alarm.Classes is { Count: > 0 } classes ? Of(alarm with { Classes = [.. classes.Take(classes.Count * 3 / 4)] }) : json;
    }
}
