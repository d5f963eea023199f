using FlameEdge.Client.Devices;
using FlameEdge.Live;

namespace FlameEdge.Cli.Watching;

/// <summary>Turns the changes of devices into lines: alarms, their ends, questions and confirmed answers.</summary>
internal sealed class DeviceNews
{
    private readonly Dictionary<DeviceId, DeviceReading> _last = [];

    /// <summary>
    /// Returns a line for each change of a device. An alarm does not count as changed if only the duration in its text has grown.
    /// </summary>
    public IEnumerable<string> Of(DeviceReading device)
    {
        var isKnown = _last.Remove(device.Id, out var before);
        if (device.Condition != DeviceCondition.Gone)
        {
            _last[device.Id] = device;
        }

        var name = device.Name == "all" ? device.Id.Dataset : device.Name;
        List<string> lines = [];
        var known = before?.Alarm?.Value.Causes.Select(MarkOf).ToList() ?? [];
        var causes = device.Alarm?.Value.Causes ?? [];
        lines.AddRange(causes.Where(cause => !known.Contains(MarkOf(cause))).Select(static cause => $"ALARM  {cause.Text}"));

        // The state tells why an alarm has ended, and whether that of all devices has replaced it. It may come a second later.
        if (HasAlarm(before) && !HasAlarm(device) && before?.State?.Value.Covered != true)
        {
            var end = device.Condition == DeviceCondition.Gone ? LiveAlarmEnd.Unwatched : device.State?.Value.Ended;
            lines.Add($"{name}: {end?.Text ?? "the alarm is over"}");
        }

        if (
            before is { Alarm: null, State.Value: { Alarm: false, Incident.IsOpen: true } }
            && device.State?.Value is { Incident.IsOpen: false } closed
        )
        {
            lines.Add($"{name}: {closed.Ended?.Text ?? "the incident is over"}");
        }

        if (device.Question is { Value: var question } && question.Id != before?.Question?.Value.Id)
        {
            lines.Add($"{name}: {question.Text ?? $"it may have shown {question.Guess}"}. What is it? Answer on the dashboard.");
        }

        if (isKnown && device.State?.Value.Answer is { } answer && answer != before?.State?.Value.Answer)
        {
            lines.Add($"{name}: {device.Id.Agent} has kept {answer.Rows} {(answer.Rows == 1 ? "row" : "rows")} of {answer.Class}");
        }

        return lines;
    }

    private static bool HasAlarm(DeviceReading? device) => device is { Alarm: not null } or { State.Value.Alarm: true };

    private static (DateTimeOffset?, DateTimeOffset?, string?, string?) MarkOf(LiveAlarm? alarm) =>
        (alarm?.Time, alarm?.Renewed, alarm?.Kind, alarm?.Severity);
}
