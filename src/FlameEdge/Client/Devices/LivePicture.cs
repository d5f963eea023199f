using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Live;
using FlameEdge.Live.Journal;
using FlameEdge.Topology;

namespace FlameEdge.Client.Devices;

/// <summary>Combines the messages about live data into the current reading of each device.</summary>
internal sealed class LivePicture
{
    private readonly Dictionary<DeviceId, DeviceReading> _devices = [];
    private readonly Dictionary<AgentId, SenderState> _away = [];

    /// <summary>All devices that are watched.</summary>
    public IReadOnlyCollection<DeviceReading> Devices => _devices.Values;

    /// <summary>Applies a state, an alarm, a question or a refusal. Returns the updated device, or null if nothing has changed.</summary>
    public DeviceReading? Take(LiveMessage message)
    {
        var id = DeviceId.Of(message.Topic);
        var known = _devices.GetValueOrDefault(id);
        var device = known ?? new(id) { AgentState = _away.GetValueOrDefault(id.Agent) };
        device = message.Topic.Kind switch
        {
            // An alarm that the state has ended stays ended.
            LiveKind.State when message.Payload.IsEmpty => device with { State = null, Alarm = device.Alarm },
            LiveKind.State when Posted<LiveState>.Read(message.Payload, LiveJson.Default.LiveState) is { Value.Device: not null } state =>
                device with
                {
                    State = state,
                    Refusal = HasObeyed(device.State?.Value, state.Value) ? null : device.Refusal,
                },
            LiveKind.Refusal
                when Posted<LiveRefusal>.Read(message.Payload, LiveJson.Default.LiveRefusal) is { } refusal
                    && !IsOfJournal(refusal.Value) => device with
            {
                Refusal = refusal,
            },
            LiveKind.Alarm when message.Payload.IsEmpty => device with { Alarm = null },
            LiveKind.Alarm
                when Posted<LiveAlarm>.Read(message.Payload, LiveJson.Default.LiveAlarm) is { Value: { Text: not null } } alarm
                    && AreWhole(alarm.Value.Because) => device with
            {
                Alarm = alarm,
            },
            LiveKind.Question when message.Payload.IsEmpty => device with { Question = null },
            LiveKind.Question
                when Posted<LiveQuestion>.Read(message.Payload, LiveJson.Default.LiveQuestion)
                    is { Value: { Id: not null, Guess: not null } } question
                    && AreWhole(question.Value) => device with
            {
                Question = question,
            },
            _ => device,
        };
        if (device == known || (known is null && device.Condition == DeviceCondition.Gone))
        {
            return null;
        }

        if (device.Condition == DeviceCondition.Gone)
        {
            _devices.Remove(id);
        }
        else
        {
            _devices[id] = device;
        }

        return device;
    }

    /// <summary>Records whether an agent is connected. Returns the devices that change.</summary>
    public IReadOnlyList<DeviceReading> Take(AgentId agent, SenderState state)
    {
        _away.Remove(agent, out var before);
        if (state != SenderState.Online)
        {
            _away[agent] = state;
        }

        if (state == before)
        {
            return [];
        }

        List<DeviceReading> changed =
        [
            .. _devices.Values.Where(device => device.Id.Agent == agent).Select(device => device with { AgentState = state }),
        ];
        changed.ForEach(device => _devices[device.Id] = device);
        return changed;
    }

    private static bool HasObeyed(LiveState? before, LiveState now) =>
        before?.Answer != now.Answer
        || (before?.Paused is null) != (now.Paused is null)
        || before?.Incident?.Id != now.Incident?.Id
        || (before?.Incident?.IsOpen == true && now.Incident?.IsOpen == false)
        || before?.Note != now.Note
        || before?.Acknowledged != now.Acknowledged
        || !(before?.Limits ?? []).SequenceEqual(now.Limits ?? []);

    // A chart asks for the journal by itself, also an agent that keeps none.
    private static bool IsOfJournal(LiveRefusal refusal) =>
        refusal.Command?.StartsWith($"{JournalRequest.Word} ", StringComparison.Ordinal) == true;

    // A list from JSON may contain nulls, although its type allows none.
    private static bool AreWhole(IReadOnlyList<LiveReason>? reasons) =>
        reasons?.All(static reason => reason is { Value: not null }) == true;

    private static bool AreWhole(LiveQuestion question) =>
        question.Classes?.All(static name => name is not null) == true && AreWhole(question.Because);
}
