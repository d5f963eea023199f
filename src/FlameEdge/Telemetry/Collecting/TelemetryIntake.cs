using System.Text;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Makes labelled rows of sensors' messages; what cannot be used is counted. Not thread-safe.</summary>
internal sealed class TelemetryIntake
{
    /// <summary>Devices of one dataset; further ones are dropped.</summary>
    public const int MostDevices = 256;

    private const int LongestLabel = 200;
    private const int Phases = 3;
    private const int MostLatest = 100;
    private readonly TelemetrySettings settings;
    private readonly PayloadReader reader;
    private readonly TopicRoutes routes;
    private readonly DeviceNames names;
    private readonly WindowLabels labels;
    private readonly MessageAllowance allowance;
    private readonly WindowNumbers? numbers;
    private readonly Dictionary<string, TelemetryDevice> devices = new(StringComparer.Ordinal);
    private readonly bool[] isOwn;
    private readonly Queue<float[]> latest = [];
    private bool remembersLatest;

    public TelemetryIntake(TelemetrySettings settings, TimeProvider time, Action<string> tell)
    {
        this.settings = settings;
        reader = new(settings);
        names = new(settings);
        routes = new(settings, reader.Fields);
        Drops = new(settings.Name, tell);
        labels = new(settings, reader.Fields, Drops);
        allowance = new(settings.MaximumRate, time);
        numbers = settings.LearnsNumbers ? new(settings, reader.Fields, time, Drops) : null;
        isOwn = [.. reader.Fields.Select(settings.Topics.ContainsKey)];
    }

    /// <summary>What to subscribe to.</summary>
    public IReadOnlyList<string> Filters => routes.Filters;

    /// <summary>Who sees all windows, labelled or not; null for nobody.</summary>
    public IWindowObserver? Observer { get; set; }

    /// <summary>Who learns from them while they come; null for nobody.</summary>
    public IWindowLearner? Learner { get; set; }

    /// <summary>The latest windows, whatever they show. Without a monitor they are remembered from the first call on.</summary>
    public IReadOnlyCollection<float[]> Latest()
    {
        remembersLatest = true;
        return latest;
    }

    /// <summary>What was not used, and why.</summary>
    public TelemetryDrops Drops { get; }

    /// <summary>Readings that a broker may repeat.</summary>
    public TakenReadings Taken { get; } = new();

    /// <summary>Messages of sensors so far.</summary>
    public long Messages { get; private set; }

    /// <summary>Windows so far, with a class or without.</summary>
    public long Windows { get; private set; }

    /// <summary>Windows that were given up because messages were missing.</summary>
    public long Gaps => devices.Values.Sum(device => device.Windows.GapCount);

    /// <summary>Takes a message in; the rows that it completes.</summary>
    public IReadOnlyList<TelemetryRow> Take(TopicMessage message)
    {
        var route = routes.Of(message.Topic);
        if (route.IsLabel)
        {
            TakeLabel(message);
            return [];
        }

        var isRepeated = Taken.IsRepeated(message);
        Messages += isRepeated ? 0 : 1;
        if (!isRepeated && !allowance.TryTake())
        {
            Drops.Add("too many", string.Empty, $"more than {settings.MaximumRate} messages a second have come; raise 'maximumRate' where the device can keep up");
            return [];
        }

        var faults = new PayloadFaults();
        var samples = route.IsShared && !isRepeated ? reader.Read(message.Topic, message.Payload.Span, faults) : [];
        var values = route.Own.Select(field => (Field: field, Value: reader.ReadValue(field, message.Payload.Span, faults))).Where(own => own.Value is not null).ToList();
        foreach (var (field, count, why) in isRepeated ? [] : faults.All)
        {
            Drops.Add("malformed", field, $"{why}{numbers?.Hint(field)} (on {ReceivedText.Quote(message.Topic)})", count);
        }

        if (samples.Count + values.Count == 0)
        {
            // What cannot be used shows all the same that the device sends.
            if (!isRepeated && devices.ContainsKey(NameOf(message.Topic)))
            {
                Observer?.Hear(NameOf(message.Topic), FieldSigns.All);
            }

            return [];
        }

        if (DeviceOf(message.Topic) is not { } device)
        {
            Drops.Add("too many devices", string.Empty, $"more than {MostDevices} devices send; share them among several datasets");
            return [];
        }

        if (!isRepeated)
        {
            Observer?.Hear(device.Name, FieldSigns.All);
        }

        NotePhases(samples, message.Topic);

        // With a filter, its messages make the samples, and the other topics only the last values beside them.
        var completed = values.Select(own => device.Latest.Take(own.Field, own.Value!.Value, !isRepeated)).OfType<double[][]>().ToList(); // not null: those were left out
        foreach (var found in samples)
        {
            device.Latest.Fill(found);
        }

        return [.. (settings.Filter.Length > 0 ? samples : completed.ConvertAll(sample => new TelemetrySamples(null, sample))).SelectMany(found => RowsOf(device, found, message.Topic))];
    }

    // Three values without a rate may as well be the phases or axes of one moment.
    private void NotePhases(IReadOnlyList<TelemetrySamples> samples, string topic)
    {
        if (settings is not { Format: "json", RateHz: null } || samples.FirstOrDefault(static found => found.Count == Phases) is not { } three)
        {
            return;
        }

        var field = Array.FindIndex(three.Fields, static values => values.Distinct().Count() > 1);
        if (field >= 0 && reader.Fields[field] is var name)
        {
            Drops.Warn("three values", $"'{name}' holds three values on {topic}, which count as samples taken one after the other. If they are phases or axes of one moment, name '{name}.0', '{name}.1' and '{name}.2' in 'fields'");
        }
    }

    private void TakeLabel(TopicMessage message)
    {
        var text = message.Payload.Length <= LongestLabel ? Encoding.UTF8.GetString(message.Payload.Span) : string.Empty;
        var device = NameOf(message.Topic);

        // An empty message takes back the retained one: from here on nobody knows.
        var label = message.Payload.IsEmpty ? null : labels.Read(text, string.Empty, message.Topic);
        if ((message.Payload.IsEmpty || label is not null) && labels.Set(device, label))
        {
            // A window that shows both would be of neither class.
            devices.GetValueOrDefault(device)?.Cut();
        }
    }

    private IEnumerable<TelemetryRow> RowsOf(TelemetryDevice device, TelemetrySamples samples, string topic)
    {
        if (settings.ClassField is { } field)
        {
            var label = samples.Label is { } text ? labels.Read(text, field, topic) : null;
            if (labels.Set(device.Name, label))
            {
                device.Cut();
            }

            if (samples.Label is not null && label is null)
            {
                yield break;
            }
        }

        foreach (var window in device.Windows.Add(samples))
        {
            Windows++;
            if (!HasValues(window) || (labels.Of(window, device.Name) is var label && label is null && numbers is null && Observer is null && Learner is null && !remembersLatest))
            {
                continue;
            }

            var features = WindowFeatures.Of(settings, window);

            // A live job then finds the windows for its scale at once.
            if (remembersLatest || (Observer is not null && settings.Classes.Count > 0))
            {
                latest.Enqueue(features);
                if (latest.Count > MostLatest)
                {
                    latest.Dequeue();
                }
            }

            var measured = numbers?.Take(device, samples, window, features);

            // First: the monitor asks it what it makes of the window.
            Learner?.See(device.Level, features);
            Observer?.Take(device.Name, features, measured?.Values ?? []);
            if (label is { } known)
            {
                Learner?.Learn(device.Level, features, settings.Classes[known]);
                yield return new(features, known);
            }

            foreach (var row in measured?.Labelled ?? [])
            {
                yield return row;
            }
        }
    }

    // A field that never comes is most likely misspelled, or its topic is.
    private bool HasValues(double[][] window)
    {
        var isEmpty = settings.Fields.Select((_, index) => window[index].All(double.IsNaN)).ToList();
        foreach (var field in settings.Fields.Where((_, index) => isEmpty[index]))
        {
            Drops.Warn($"empty {field}", $"field '{field}' has had no value for a whole window and counts as missing there; check that {settings.Topics.GetValueOrDefault(field, settings.Filter)} brings it");
        }

        return isEmpty.Contains(false);
    }

    private TelemetryDevice? DeviceOf(string topic)
    {
        var name = NameOf(topic);
        if (!devices.TryGetValue(name, out var device) && devices.Count < MostDevices)
        {
            devices[name] = device = new(name, new(settings, reader.Fields.Count), new(isOwn));
        }

        return device;
    }

    private string NameOf(string topic) => names.Of(topic);
}
