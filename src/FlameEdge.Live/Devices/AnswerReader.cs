using System.Globalization;
using FlameEdge.Live.Answers;
using FlameEdge.Live.History;
using FlameEdge.Live.People;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Finds the devices, the period and the class that an answer refers to. Not thread-safe.</summary>
internal sealed class AnswerReader(WatchedDevices devices, MonitorRules terms)
{
    /// <summary>Answers that wait to be stored. The queue has room for two answers per device.</summary>
    public RequestQueue<LabelOrder> Given { get; } = new(2 * Math.Max(DeviceLimit.Few, terms.MaxDevices));

    /// <summary>Accepts an answer. Returns null, or the reason why it is rejected.</summary>
    /// <param name="level">The device's topic level, or <c>all</c>.</param>
    /// <param name="text">The answer as it was written.</param>
    /// <param name="classes">The classes that the answer may name.</param>
    public string? Take(string level, string text, IReadOnlyList<string> classes, DateTimeOffset utc)
    {
        var meant = devices.MeantBy(level);
        if (meant.Count == 0)
        {
            return devices.Unknown(level);
        }

        if (AnswerText.Read(text) is not { } written)
        {
            return AnswerText.Form;
        }

        if (written.By is { } by && !PersonName.IsValid(by))
        {
            return PersonName.Form;
        }

        var (meaning, problem) = AnswerMeaning.Of(written, classes, terms);
        if (meaning is null)
        {
            return problem;
        }

        if (written.Given(utc) is not { } given)
        {
            return "'at' must be a time with Z or an offset, such as 2026-11-23T14:00:00Z";
        }

        var (answers, why) = About(meant, level, written, meaning.IsUsual == true, given);
        return answers.Count == 0 ? why
            : Given.TryAdd([.. answers.Select(answer => meaning.AddTo(answer) with { ReceivedAt = utc, By = written.By })]) ? null
            : "too many answers came at once; answer again in a moment";
    }

    /// <summary>True for <c>undo</c>, and for a command in JSON.</summary>
    public static bool IsCorrection(string command) => CommandText.WordsOf(command) is ["undo", ..] or [['{', ..], ..];

    /// <summary>Accepts a correction. Returns null, or the reason why it is rejected.</summary>
    public string? Correct(string level, string command, string? by)
    {
        var ofClass = ClassCommand.Read(command);
        var words = CommandText.WordsOf(command);
        DateTimeOffset? meant =
            words is ["undo", var text]
            && DateTimeOffset.TryParseExact(
                text,
                "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK",
                CultureInfo.InvariantCulture,
                DateTimeStyles.AssumeUniversal,
                out var time
            )
                ? time
                : null;
        return (ofClass, words) switch
        {
            (null, not ["undo", ..]) => ClassCommand.Form,
            (null, [_, _, ..]) when meant is null => "write undo, or undo with the time of the answer, such as undo 2026-11-23T14:00:00Z",
            (null, _) when devices.MeantBy(level).Count == 0 => devices.Unknown(level),
            _ => Given.TryAdd(new Correction(level, command, ofClass) { By = by, Meant = meant })
                ? null
                : "too many answers came at once; send it again in a moment",
        };
    }

    private static (IReadOnlyList<GivenAnswer> Answers, string Why) About(
        List<WatchedDevice> meant,
        string level,
        AnswerText written,
        bool isUsual,
        DateTimeOffset utc
    )
    {
        if (written.Id is { } id)
        {
            return (
                [.. meant.Select(device => device.Targets.Asked(id, isUsual, utc)).OfType<GivenAnswer>()],
                $"no question {ReceivedText.Quote(id)} is open, and the last alarm has another id; name a time with 'from' and 'to'"
            );
        }

        if (written.HasPeriod)
        {
            return written.Period(utc) is { } period
                ? (meant.ConvertAll(device => new GivenAnswer(device.Level, period.From, period.To, [])), string.Empty)
                : (
                    [],
                    "'from' must be a time in the past and before 'to', both with Z or an offset, such as 2026-11-23T14:00:00Z or 2026-11-23T15:00:00+01:00"
                );
        }

        // An answer for all devices applies only to those that have an alarm.
        var answered = meant.Where(device => device.Level == level || device.HasBehaviourAlarm);
        return (
            [.. answered.Select(device => written.At is null ? device.Targets.Present(isUsual, utc) : Earlier(device, isUsual, utc))],
            "no device has an alarm for its behaviour; answer under one device, or name a time with 'from' and 'to'"
        );
    }

    // An answer cannot refer to an alarm or question that began after the answer was given.
    private static GivenAnswer Earlier(WatchedDevice device, bool isUsual, DateTimeOffset given)
    {
        var asked = (device.Causes[CauseKind.Class] ?? device.Causes[CauseKind.Behaviour])?.Time ?? device.Question?.Text.Time;
        return asked <= given
            ? device.Targets.Present(isUsual, given)
            : new(device.Level, given - LiveHistory.Remembered, given, []) { IsAboutLast = true };
    }
}
