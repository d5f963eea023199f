using System.Globalization;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Live;

namespace FlameEdge.Cli.Live;

/// <summary>Formats a device's state for display. Times are local.</summary>
internal sealed class DeviceText(TimeProvider time)
{
    /// <summary>A device in one line. The line has no figures, so it changes only when the device's state does.</summary>
    public string Line(DeviceReading device)
    {
        var name = device is { Condition: not DeviceCondition.Unknown, State.Value.Class: { } shown } ? PlainText.Of(shown) : string.Empty;
        string[] parts =
        [
            Word(device),
            name,
            States(device),
            Word(device) == LearningWords.Word && device.Question is null ? string.Empty : Why(device),
        ];
        var words = string.Join(", ", parts.Where(static part => part.Length > 0));
        return $"{device.Id.Agent} {device.Id.Dataset} {PlainText.Of(device.Name)}: {words}";
    }

    /// <summary>The device's condition in one word.</summary>
    public static string Word(DeviceReading device) =>
        device switch
        {
            { Condition: DeviceCondition.Ok or DeviceCondition.Alarm, State.Value.Incident.IsResting: true } => LiveIncident.Resting,
            { IsLearning: true } => LearningWords.Word,
            { Condition: DeviceCondition.Ok, State.Value.Unchecked: [_, ..] } => "partial",
            _ => Word(device.Condition),
        };

    /// <summary>The word of a condition.</summary>
    public static string Word(DeviceCondition condition) => condition.ToString().ToLowerInvariant();

    /// <summary>Details of the device's condition; empty if there are none.</summary>
    public string Why(DeviceReading device) =>
        device.Condition switch
        {
            DeviceCondition.Alarm when device.State?.Value.Acknowledged is not null => $"acknowledged: {PlainText.Of(device.Text)}",
            DeviceCondition.Alarm => PlainText.Of(device.Text),
            DeviceCondition.Unknown => $"{device.Id.Agent} {(device.IsLost ? "is lost" : SenderStates.IsUnknown)}",
            DeviceCondition.Paused when device.State?.Value.Paused is { } until => $"until {Clock(until)}",
            _ when device.State?.Value.Incident is { IsResting: true } incident => PlainText.Of(incident.Headline),
            _ when device.Question is { Value: var question } => PlainText.Of(question.Text ?? $"{question.Guess}?"),
            _ when device is { IsLearning: true, State.Value.LearningUntil: { } until } => LearningWords.Text(until, time.GetUtcNow()),
            _ when device.State?.Value.Unchecked is [_, ..] names => PlainText.Of($"not checked: no value of {string.Join(", ", names)}"),
            _ => string.Empty,
        };

    /// <summary><see cref="Why"/> with the durations of this moment. An alarm's own text has those of its start.</summary>
    public string WhyNow(DeviceReading device)
    {
        var why = Why(device);
        foreach (var cause in device.Alarm?.Value.Causes ?? [])
        {
            if (
                cause.TextOf(device.Name) is { Lasted: { } lasted } text
                && time.GetUtcNow() - (cause.Renewed ?? cause.Time) is { Ticks: > 0 } passed
            )
            {
                why = why.Replace(PlainText.Of(text.Words), PlainText.Of(text.After(lasted + passed).Words), StringComparison.Ordinal);
            }
        }

        return why;
    }

    /// <summary>The last value of each state; empty if there are none.</summary>
    public static string States(DeviceReading device) =>
        device is { Condition: not DeviceCondition.Unknown, State.Value.States: { } states }
            ? PlainText.Of(string.Join(", ", states.Select(static state => $"{state.Key} {state.Value}")))
            : string.Empty;

    /// <summary>The fixed limits; empty if there are none.</summary>
    public static string Limits(DeviceReading device) => PlainText.Of(string.Join(", ", device.State?.Value.Limits ?? []));

    /// <summary>The class that the model predicts, with its confidence; empty if there is none.</summary>
    public static string ClassOf(DeviceReading device) =>
        device is { Condition: not DeviceCondition.Unknown, State.Value.Class: { } name }
            ? $"{PlainText.Of(name)}"
                + $"{(device.State.Value.Confidence is { } share ? string.Create(CultureInfo.InvariantCulture, $" {share:0.00}") : string.Empty)}"
            : string.Empty;

    /// <summary>The measured values with their units, and the model's predictions for them; empty if there are none.</summary>
    public static string Numbers(DeviceReading device) =>
        device is { Condition: not DeviceCondition.Unknown, State.Value.Numbers: { } numbers }
            ? string.Join(
                "; ",
                numbers
                    .Where(static number => number.Value is not null)
                    .Select(static number => $"{PlainText.Of(number.Key)} {Number(number.Value)}")
            )
            : string.Empty;

    private static string Number(LiveNumber number)
    {
        string[] shown =
        [
            .. new[] { (Word: "", number.Value), (Word: "expected ", Value: number.Expected), (Word: "forecast ", Value: number.Forecast) }
                .Where(static one => one.Value is not null)
                .Select(static one => $"{one.Word}{Digits(one.Value!.Value)}"),
        ]; // Null values were filtered out above.
        return shown is [var first, ..]
            ? string.Join(", ", [$"{first}{(number.Unit is { } unit ? $" {PlainText.Of(unit)}" : string.Empty)}", .. shown[1..]])
            : "-";
    }

    // Four significant digits, but a large meter reading keeps all its whole digits.
    private static string Digits(double value) => value.ToString(Math.Abs(value) < 1000 ? "G4" : "0", CultureInfo.InvariantCulture);

    /// <summary>The device's score for unusual behaviour. The limit for an alarm is 1.</summary>
    public static string Unusual(DeviceReading device) =>
        device is { Condition: not DeviceCondition.Unknown, State.Value.Unusual: { } share }
            ? share.ToString("0.00", CultureInfo.InvariantCulture)
            : "-";

    /// <summary>The time at which the open incident began, or else the current condition.</summary>
    public string Since(DeviceReading device) =>
        device.State?.Value is { Incident: { IsOpen: true } incident } ? Clock(incident.Since)
        : (device.State?.Value.Since ?? device.Alarm?.Value.Time) is { } since ? Clock(since)
        : "-";

    /// <summary>The text of a question to the user.</summary>
    public string Question(LiveQuestion question) =>
        question.Text is { } change
            ? $"{PlainText.Of(change)}. What is it?"
            : string.Create(
                CultureInfo.InvariantCulture,
                $"What was it at {Clock(question.Time)}? The model's guess is {PlainText.Of(question.Guess)}, "
                    + $"{question.Confidence * 100:0} % sure."
            );

    /// <summary>The text that confirms the last answer.</summary>
    public string Answer(LiveAnswer answer) =>
        answer.Undone == true
            ? $"Taken back at {Clock(answer.Time)}: {PlainText.Of(answer.Class)}."
            : $"Kept at {Clock(answer.Time)}: {answer.Rows} {(answer.Rows == 1 ? "row" : "rows")} of {PlainText.Of(answer.Class)}"
                + (answer is { Before: { } before, BeforeRows: { } rows } ? $", {rows} of {PlainText.Of(before)}." : ".")
                + (answer.Hint is { } hint ? $" Note: {PlainText.Of(hint)}" : string.Empty);

    /// <summary>A person's note with its time.</summary>
    public string Note(LiveNote note) => $"Note of {Clock(note.Time)}: {PlainText.Of(note.Text)}";

    /// <summary>The text that explains why a request was refused.</summary>
    public string Refusal(LiveRefusal refusal) =>
        PlainText.Of($"Refused at {Clock(refusal.Time)}, {(refusal.Command is { } command ? $"'{command}'" : "an answer")}: {refusal.Why}");

    /// <summary>The checks that a test alarm lists.</summary>
    public static string Ready(IReadOnlyList<string> checks) =>
        checks.Count == 0 ? "No check for unusual behaviour is ready yet." : PlainText.Of($"Ready checks: {string.Join(", ", checks)}.");

    /// <summary>A value that led to an alarm.</summary>
    public static string Reason(LiveReason reason) =>
        reason.Text is { } text
            ? PlainText.Of(text)
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{PlainText.Of(reason.Value)} {(reason.Is is { } value ? $"is {value:0.####}" : "is missing")}"
                    + $"{(reason.Usual is [var from, var to] ? $", usual is {from:0.####} to {to:0.####}" : string.Empty)}"
                    + $"{Limit("below", reason.AlarmBelow)}{Limit("above", reason.AlarmAbove)}"
            );

    private static string Limit(string side, double? limit) =>
        limit is { } value ? string.Create(CultureInfo.InvariantCulture, $", alarm {side} {value:0.####}") : string.Empty;

    private string Clock(DateTimeOffset moment)
    {
        var local = TimeZoneInfo.ConvertTime(moment, time.LocalTimeZone);
        return local.ToString(local.Date == time.GetLocalNow().Date ? "HH:mm" : "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
    }
}
