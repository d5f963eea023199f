using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Handles what senders report about themselves: that they are offline, and their own alarms. Not thread-safe.</summary>
/// <param name="drops">Counts the reports that cannot be read.</param>
internal sealed class SenderReports(
    TelemetrySettings settings,
    PayloadReader reader,
    DeviceStates states,
    OfflineDevices offline,
    TelemetryDrops drops
)
{
    private readonly OfflineRules _rules = new(settings);
    private readonly OpenAlarms? _alarms = settings.AlarmTopic is null ? null : new(settings.MostNames);
    private readonly int _alarmState = settings.States?.IndexOf(OpenAlarms.State) ?? -1;

    /// <summary>Takes the reports in a message. Returns false if it may hold readings too.</summary>
    public bool TryTake(ArrivedMessage message, TopicRoute route, ReadOnlySpan<byte> payload)
    {
        if (route.HasOfflineRules)
        {
            foreach (var report in _rules.Read(message.Topic, payload))
            {
                offline.TakeOfGateway(report.Device, report.IsOffline, message);
            }
        }

        if (route.IsAlarm && _alarms is not null)
        {
            PassAlarms(message, _alarms.Take(message.Name, message.Topic, isOpen: !payload.IsEmpty));
            return true;
        }

        if (!route.IsOffline || (OfflineText.IsOffline(payload) is var isOffline && isOffline is null && route.HasReadings))
        {
            return false;
        }

        // A topic such as Homie's $state is a state too, whose fault this report ends.
        states.Take(message, route, payload, new(), isNews: !message.IsRetained || isOffline == false);
        if (isOffline is not null || payload.IsEmpty)
        {
            offline.Take(message.Name, isOffline == true, message);
        }
        else if (!route.HasOfflineRules)
        {
            var text = $"{ReceivedText.Quote(payload)} on {ReceivedText.Quote(message.Topic)}";
            drops.Add(DropReason.Malformed, "offlineTopic", $"{text} means neither offline nor online; check 'offlineTopic'");
        }

        return true;
    }

    /// <summary>Notes that a device has sent values.</summary>
    public void NoteReading(ArrivedMessage message)
    {
        if (_alarms?.IsFoundClear(message.Name, message.Arrival) == true)
        {
            PassAlarms(message, OpenAlarms.None);
        }
    }

    private void PassAlarms(ArrivedMessage message, string text)
    {
        reader.States.Clear();
        reader.States.Found.Add((message.Name, _alarmState, text));
        states.Take(message, TopicRoute.Excepted, [], new(), isNews: true);
    }
}
