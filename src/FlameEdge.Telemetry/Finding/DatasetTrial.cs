using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Tries settings on surveyed messages, with the agent's own reader.</summary>
internal sealed class DatasetTrial
{
    // A wide filter also matches topics of other kinds of devices. A topic is skipped after this many messages without a value.
    private const int MaxFailures = 12;

    // With thousands of topics, fewer messages of each topic are tried.
    private const int MinFailures = 3;
    private const int FailuresOfAll = 6000;

    // Shared by all messages, because only the first fault of a field gets an explanation.
    private readonly PayloadFaults _faults = new();
    private readonly PayloadReader _reader;
    private readonly DeviceNames _devices;
    private readonly List<string> _states;
    private readonly Dictionary<TopicTrial, (string Device, SurveyedMessage Message)> _parts = new(ReferenceEqualityComparer.Instance);

    /// <summary>Reads the messages of all topics that the settings name.</summary>
    public DatasetTrial(TelemetrySettings settings, IEnumerable<SurveyedTopic> topics)
    {
        _reader = new(settings);
        _devices = new(settings);
        _states = settings.States ?? [];
        var routes = new TopicRoutes(settings, _reader.Fields);
        var matching = topics
            .Select(topic => (Trial: new TopicTrial(topic), Route: routes.Of(topic.Name)))
            .Where(static topic => topic.Route.HasReadings)
            .ToList();
        var messages = matching.SelectMany(static topic => topic.Trial.Topic.Messages.Select((message, at) => (topic, message, at)));

        // Sparkplug data can be read only after its birth message, which arrives on another topic.
        var isOrdered = settings.Format == "sparkplug";
        var isPatient = isOrdered || settings.DeviceFields.Count > 0;
        var failures = Math.Clamp(FailuresOfAll / (matching.Count + 1), MinFailures, MaxFailures);
        foreach (var ((trial, route), message, at) in isOrdered ? messages.OrderBy(static one => one.message.Number) : messages)
        {
            if (isPatient || at < failures || trial.Fields.Count > 0)
            {
                Read(trial, route, message);
            }
        }

        // A topic is read although none of its kept messages has completed a burst.
        foreach (var (trial, part) in _parts.Where(static one => one.Key.Readings.Count == 0))
        {
            trial.Readings.Add((part.Device, part.Message, null, settings.Window.Samples ?? 1));
        }

        Topics = [.. matching.Select(static topic => topic.Trial).Where(static trial => trial.Readings.Count > 0)];
    }

    /// <summary>The topics that gave values.</summary>
    public List<TopicTrial> Topics { get; }

    /// <summary>Why a message had no value; null if there was no such message.</summary>
    public string? Fault => _faults.All.Select(static fault => fault.Why).FirstOrDefault();

    private void Read(TopicTrial trial, TopicRoute route, SurveyedMessage message)
    {
        var topic = message.Topic ?? trial.Topic.Name;
        _reader.Bursts?.Begin(message.Seconds);
        foreach (var own in route.Own.Where(own => _reader.ReadValue(own, message.Payload.Span, _faults) is not (null or double.NaN)))
        {
            trial.HasNumbers = true;
            trial.Fields.Add(_reader.Fields[own]);
            trial.Readings.Add((_devices.Of(topic), message, null, 1));
        }

        foreach (var samples in route.IsShared ? _reader.Read(topic, message.Payload.Span, _faults) : [])
        {
            trial.HasNumbers = true;
            trial.Fields.UnionWith(_reader.Fields.Where((_, at) => !Array.TrueForAll(samples.Fields[at], double.IsNaN)));
            if (trial.Readings.Count < SeenValue.MaxCount)
            {
                trial.Readings.Add((samples.Device ?? _devices.Of(topic), message, samples.TimeSeconds, samples.Count));
            }
        }

        if (_reader.Bursts?.Taken is var (device, part))
        {
            trial.HasNumbers = true;
            trial.Fields.UnionWith(_reader.Fields.Where((_, at) => part.Values[at] is not null));
            _parts[trial] = (device, message);
        }

        ReadStates(trial, route, message);
        _faults.WithoutSamples.Clear();
        _faults.Warnings.Clear();
    }

    private void ReadStates(TopicTrial trial, TopicRoute route, SurveyedMessage message)
    {
        foreach (var state in route.OwnStates)
        {
            _reader.ReadState(state, trial.Topic.Name, message.Payload.Span, _faults);
        }

        var found = _reader.States.Found;
        trial.Fields.UnionWith(found.Select(one => _states[one.State]));
        foreach (var device in found.Select(static one => one.Device).Distinct().Take(SeenValue.MaxCount - trial.Readings.Count))
        {
            trial.Readings.Add((device, message, null, 1));
        }

        _reader.States.Clear();
    }
}
