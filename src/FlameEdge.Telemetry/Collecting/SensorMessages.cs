using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Passes the content of a message to its devices and to the monitor, and counts what is not used. Not thread-safe.</summary>
/// <param name="readings">Takes the ordered readings.</param>
/// <param name="offline">The devices' reports that they are offline.</param>
/// <param name="drops">Counts what is not used.</param>
/// <param name="health">Counts the recent readings.</param>
internal sealed class SensorMessages(
    TelemetrySettings settings,
    DevicePlaces places,
    DeviceReadings readings,
    OfflineDevices offline,
    TelemetryDrops drops,
    IntakeHealth health
)
{
    // Many devices send other things between their readings. Only a longer run of such messages is a fault.
    private const int MaxWithoutFields = 10;

    private readonly MessageSigns _signs = new(settings);
    private readonly List<TimedReading> _due = [];

    /// <summary>True if a device may have readings that wait for a missing one.</summary>
    public bool IsHolding { get; private set; }

    /// <summary>Takes the value on a field's own topic; NaN for a missing one.</summary>
    public void TakeValue(ArrivedMessage message, int field, double value)
    {
        if (Admit(message.Name, message) is not { } device)
        {
            return;
        }

        value = readings.Checked(device, field, value, message.Arrival);
        if (!NoteMessage(device, _signs.Of(field, !double.IsNaN(value)), message))
        {
            return;
        }

        health.Recent.Use(1);
        health.Recent.TakeBack(DropReason.NoValues, double.IsNaN(value) ? 1 : 0);
        Preview(device, field, value);
        readings.TakeValue(device, field, value, message);
    }

    /// <summary>Takes the samples of a message on the shared topics.</summary>
    public void Take(ArrivedMessage message, IReadOnlyList<TelemetrySamples> samples)
    {
        if (samples is [var only])
        {
            TakeOf(only.Device ?? message.Name, samples, message);
            return;
        }

        TakeOfEach(samples, message);
    }

    /// <summary>Handles a message that names a device but has no sample. Returns false if the sender is another kind of device.</summary>
    /// <param name="name">The device's name.</param>
    /// <param name="signs">The fields that the message contained.</param>
    /// <param name="damage">Any other defect of the message.</param>
    /// <param name="reason">Why the message is lost, if it is.</param>
    public bool TakeWithoutSample(ArrivedMessage message, string name, FieldSigns signs, MessageDamage damage, DropReason reason)
    {
        if (!places.Knows(name))
        {
            // If messages name their devices, an unreadable one has only its topic.
            var hasFields =
                damage == MessageDamage.Unreadable ? places.Under(name).Any() : damage == MessageDamage.Time || signs != default;
            health.Recent.Lose(reason, hasFields ? 1 : 0);
            return hasFields;
        }

        if (!settings.HasOnlyStates && Admit(name, message) is { } device && NoteMessage(device, signs, message))
        {
            device.Latest.Forget(signs.Missing);
            var isFault = damage != MessageDamage.None || signs.Missing != 0 || device.WithoutFields > MaxWithoutFields;
            health.Recent.Lose(reason, isFault && reason.Kind != DropKind.Harmless ? 1 : 0);
        }

        return true;
    }

    /// <summary>Uses the readings that have waited long enough for a missing one.</summary>
    /// <param name="now">Seconds on the clock of arrivals. Infinity uses all.</param>
    public void Release(double now)
    {
        IsHolding = false;
        foreach (var device in places.All)
        {
            _due.Clear();
            device.Order?.Release(now, _due);
            UseDue(device);
        }
    }

    // A method of its own, because its closure would otherwise be made for each message.
    private void TakeOfEach(IReadOnlyList<TelemetrySamples> samples, ArrivedMessage message)
    {
        foreach (var device in samples.GroupBy(one => one.Device ?? message.Name, StringComparer.Ordinal))
        {
            var isNewestFirst = device.Zip(device.Skip(1)).All(static pair => pair.First.TimeSeconds > pair.Second.TimeSeconds);
            TakeOf(device.Key, [.. isNewestFirst ? device.Reverse() : device], message);
        }
    }

    private void TakeOf(string name, IReadOnlyList<TelemetrySamples> samples, ArrivedMessage message)
    {
        if (Admit(name, message) is not { } device)
        {
            return;
        }

        _due.Clear();
        FieldSigns? signs = null;
        for (var at = 0; at < samples.Count; at++)
        {
            readings.Check(device, samples[at], message.Arrival);
            var reading = new TimedReading(samples[at], message.Topic, message.Arrival) { IsBacklog = message.IsBacklog };
            if (samples[at].IsHistorical)
            {
                reading.Behind = 1;
                health.Recent.Use(1);
                readings.Take(device, reading);
                continue;
            }

            if (device.Order is null)
            {
                _due.Add(reading);
            }
            else if (!device.Order.TryAdd(reading, _due))
            {
                // A repeated reading does not show that the device is alive: a sender may repeat the last reading of a dead sensor.
                drops.Count(DropReason.Repeated);
                continue;
            }

            signs = MessageSigns.Join(signs ?? default, _signs.Of(samples[at]));
            health.Recent.Use(1);
        }

        if (signs is { } received && NoteMessage(device, received, message))
        {
            UseDue(device);
        }
    }

    private void UseDue(TelemetryDevice device)
    {
        IsHolding |= device.Order?.IsHolding == true;
        foreach (var reading in _due)
        {
            if (Array.TrueForAll(reading.Samples.Fields, static values => Array.TrueForAll(values, double.IsNaN)))
            {
                health.Recent.TakeBack(DropReason.NoValues);
            }

            for (var field = 0; field < reading.Samples.Fields.Length && device.Previewed != places.Observer; field++)
            {
                Preview(device, field, reading.Samples.Fields[field] is [.., var last] ? last : double.NaN);
            }

            readings.Take(device, reading);
        }

        // A reading may hold a large picture.
        _due.Clear();
    }

    private void Preview(TelemetryDevice device, int field, double value)
    {
        if (device.Previewed != places.Observer && places.Observer?.Preview(device.Name, field, value) != true)
        {
            device.Previewed = places.Observer;
        }
    }

    private TelemetryDevice? Admit(string name, ArrivedMessage message)
    {
        var device = places.Admit(name, message.Arrival);
        if (device is null)
        {
            DropDevice(name);
            return null;
        }

        places.NoteTopic(device, message.Name);
        return device;
    }

    // After a restart the monitor may be full of devices that have not sent yet.
    private bool NoteMessage(TelemetryDevice device, FieldSigns signs, ArrivedMessage message)
    {
        if (message.HoldsValues)
        {
            signs = signs with { Valued = signs.Valued | (device.Latest.Held(settings.Fields.Count) & ~signs.Missing) };
        }

        device.WithoutFields = signs == default ? device.WithoutFields + 1 : 0;
        if (places.Observer is { } observer)
        {
            observer.NoteMessage(device.Name, signs);
            if (signs.Valued != 0 && !observer.Knows(device.Name))
            {
                places.Refuse(device.Name, message.Arrival);
                DropDevice(device.Name);
                return false;
            }
        }

        if (signs.Valued != 0)
        {
            offline.NoteMessage(device.Name, message);
        }

        return true;
    }

    private void DropDevice(string name) =>
        drops.Add(
            DropReason.TooManyDevices,
            string.Empty,
            $"more than {places.Capacity} devices send, so {ReceivedText.Quote(name)} is not read; raise 'maxDevices'"
        );
}
