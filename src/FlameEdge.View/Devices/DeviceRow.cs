using FlameEdge.Live;

namespace FlameEdge.View.Devices;

/// <summary>What the page receives about a device. Its texts come from the broker and can contain anything.</summary>
internal sealed record DeviceRow
{
    public required string Id { get; init; }

    public required string Agent { get; init; }

    public required string Dataset { get; init; }

    public required string Name { get; init; }

    public string? Place { get; init; }

    /// <summary>The names and units of its fields, by field.</summary>
    public IReadOnlyDictionary<string, LiveField>? Shown { get; init; }

    /// <summary>A new device that may be sending in its place.</summary>
    public string? Successor { get; init; }

    public string? Class { get; init; }

    public double? Confidence { get; init; }

    /// <summary>The neighbour whose model has named the class.</summary>
    public string? From { get; init; }

    public double? Unusual { get; init; }

    public DateTimeOffset? LearningUntil { get; init; }

    public DateTimeOffset? Heard { get; init; }

    public DateTimeOffset? Paused { get; init; }

    /// <summary>The values, most unusual first. This is a list because JavaScript reorders numeric object keys.</summary>
    public IReadOnlyList<NamedValue> Values { get; init; } = [];

    /// <summary>
    /// <c>ok</c>, <c>alarm</c>, <c>silent</c>, <c>paused</c>, <c>lost</c>, or <c>gone</c> for a row that is to be removed.
    /// </summary>
    public required string Condition { get; init; }

    public required string Text { get; init; }

    public IReadOnlyList<LiveCause>? Causes { get; init; }

    /// <summary>True if it sends no values, also during an alarm.</summary>
    public bool? Silent { get; init; }

    /// <summary>True if the alarm of all devices replaces its own.</summary>
    public bool? Covered { get; init; }

    public DateTimeOffset Since { get; init; }

    public DateTimeOffset Time { get; init; }

    public IReadOnlyDictionary<string, LiveNumber>? Numbers { get; init; }

    public IReadOnlyDictionary<string, string>? States { get; init; }

    public IReadOnlyList<string>? Limits { get; init; }

    public IReadOnlyList<LiveLimit>? Bounds { get; init; }

    /// <inheritdoc cref="LiveState.Bearing"/>
    public LiveBearing? Bearing { get; init; }

    public IReadOnlyList<string>? Unchecked { get; init; }

    public DateTimeOffset? Acknowledged { get; init; }

    /// <summary>The name that came with the acknowledgement.</summary>
    public string? AcknowledgedBy { get; init; }

    public LiveIncident? Incident { get; init; }

    public LiveNote? Note { get; init; }

    public LiveAlarmEnd? Ended { get; init; }

    public LiveAlarm? Alarm { get; init; }

    public LiveQuestion? Question { get; init; }

    public LiveAnswer? Answer { get; init; }

    public LiveRefusal? Refusal { get; init; }

    /// <summary>True if the condition is <c>lost</c> only because the agent has not reported since a reconnect.</summary>
    public bool? IsInDoubt { get; init; }

    /// <summary>The id of a device's row, which stays the same while the device exists.</summary>
    public static string IdOf(LiveDevice device) => $"{device.Agent}/{device.Dataset}/{device.Id}";

    /// <summary>The row of a device.</summary>
    public static DeviceRow Of(LiveDevice device, bool isGone = false) =>
        new()
        {
            Id = IdOf(device),
            Agent = device.Agent,
            Dataset = device.Dataset,
            Name = device.Name,
            Place = device.State.Place,
            Shown = device.State.Shown,
            Successor = device.State.Successor,
            Class = device.State.Class,
            Confidence = device.State.Confidence,
            From = device.State.From,
            Unusual = device.State.Unusual,
            LearningUntil = device.State.LearningUntil,
            Heard = device.State.Heard,
            Paused = device.State.Paused,
            Values = [.. device.State.Values?.Select(static value => new NamedValue(value.Key, value.Value)) ?? []],
            Condition = isGone ? "gone" : ConditionOf(device),
            Text = TextOf(device),
            Causes = device.State.Causes,
            Silent = device.State.Silent ? true : null,
            Covered = device.State.Covered,
            Since = device.State.Since,
            Time = device.State.Time,
            Numbers = device.State.Numbers,
            Bounds = device.State.Bounds,
            States = device.State.States,
            Limits = device.State.Limits,
            Bearing = device.State.Bearing,
            Unchecked = device.State.Unchecked,
            Acknowledged = device.State.Acknowledged,
            AcknowledgedBy = device.State.AcknowledgedBy,
            Incident = device.State.Incident,
            Note = device.State.Note,
            Ended = device.State.Ended,
            Alarm = device.Alarm,

            // Alarm and question are separate messages, so the alarm can arrive before the question is cleared.
            Question = device.Alarm is { Kind: "class" or "unusual" } ? null : device.Question,
            Answer = device.State.Answer,
            Refusal = device.Refusal,
            IsInDoubt = device.IsInDoubt ? true : null,
        };

    private static string ConditionOf(LiveDevice device) =>
        device switch
        {
            { IsLost: true } or { IsInDoubt: true } => "lost",
            { Alarm: not null } or { State.Alarm: true } => "alarm",
            { State.Paused: not null } => "paused",
            { State.Silent: true } => "silent",
            _ => "ok",
        };

    // Removes the device's name from the start of an alarm's text, because the row already shows the name.
    private static string TextOf(LiveDevice device)
    {
        var text = device.State.Text is { Length: > 0 } reported ? reported : device.Alarm?.Text ?? string.Empty;
        return text.StartsWith($"{device.Name}: ", StringComparison.Ordinal) ? text[(device.Name.Length + 2)..] : text;
    }
}
