using System.Text;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Makes labelled rows of sensors' messages; what cannot be used is counted. Not thread-safe.</summary>
/// <remarks>
/// This class reads a message. <see cref="SensorMessages"/> finds its devices and orders their readings,
/// <see cref="DeviceReadings"/> makes windows of those, and <see cref="WindowRows"/> makes the rows.
/// </remarks>
internal sealed class TelemetryIntake
{
    private const int LongestLabel = 200;
    private const int Phases = 3;
    private readonly TelemetrySettings _settings;
    private readonly PayloadReader _reader;
    private readonly MediaPayload? _media;
    private readonly TopicRoutes _routes;
    private readonly DeviceNames _names;
    private readonly MessageAllowance _allowance;
    private readonly WindowRows _rows;
    private readonly DeviceReadings _readings;
    private readonly DevicePlaces _places;
    private readonly OfflineDevices _offline;
    private readonly SensorMessages _messages;
    private readonly MessageSigns _signs;
    private readonly DeviceStates _states;
    private readonly SenderReports _reports;

    // One for all messages, because a new one would be a large part of the garbage of a small message.
    private readonly PayloadFaults _faults = new();

    public TelemetryIntake(TelemetrySettings settings, TimeProvider time, Action<string> report)
    {
        _settings = settings;
        Clock = new(time);
        Taken = new(settings.MostNames);
        _reader = new(settings);
        _media = settings.Media is { } form ? new(settings, form) : null;
        _names = new(settings);
        _signs = new(settings);
        _routes = new(settings, _reader.Fields);
        _allowance = new(settings.MaximumRate);
        Drops = new(settings.Name, report);
        _rows = new(settings, _reader.Fields, Drops);
        _places = new(settings.Places, NewDevice, _rows.Forget);
        Health = new(Drops, _places);
        _readings = new(settings, _reader.Fields, _rows, Drops, Health.Recent);
        _offline = new(_places, settings.MostNames);
        _states = new(_reader, _places, _offline, settings.MostNames);
        _reports = new(settings, _reader, _states, _offline, Drops);
        _messages = new(settings, _places, _readings, _offline, Drops, Health);
        Devices = new(_places, NewDevice, _rows.Labels);
    }

    /// <summary>Sees all windows, labelled or not; null for none. A new one receives the present impairment and offline reports.</summary>
    public IWindowObserver? Observer
    {
        get => _rows.Observer;
        set
        {
            if (value != _rows.Observer)
            {
                _rows.Observer = _places.Observer = value;
                Health.Update();
                value?.Impair(Health.Impairment);
                _states.AnnounceAll();
                _offline.AnnounceAll();
            }
        }
    }

    /// <summary>Learns from the windows while they come; null for none.</summary>
    public IWindowLearner? Learner
    {
        get => _rows.Learner;
        set => _rows.Learner = value;
    }

    /// <summary>The counts of dropped messages and windows, by reason.</summary>
    public TelemetryDrops Drops { get; }

    /// <summary>Tracks whether most readings are used.</summary>
    public IntakeHealth Health { get; }

    /// <summary>Detects retained readings that the broker repeats.</summary>
    public TakenReadings Taken { get; }

    /// <summary>Reads the payloads.</summary>
    public PayloadReader Reader => _reader;

    /// <summary>The clock of arrivals.</summary>
    public ArrivalClock Clock { get; }

    /// <summary>Writes and restores the devices' state.</summary>
    public StoredDevices Devices { get; }

    /// <inheritdoc cref="DevicePlaces.HasAny"/>
    public bool HasAnyDevice => _places.HasAny;

    /// <summary>Grows whenever there may be something new to store.</summary>
    public long Changes { get; private set; }

    /// <summary>Messages of sensors so far.</summary>
    public long Messages { get; private set; }

    /// <summary>Windows so far, with a class or without.</summary>
    public long Windows => _rows.Count;

    /// <summary>The number of windows that were discarded because messages were missing.</summary>
    public long Gaps => _readings.Gaps;

    /// <summary>True while readings may wait for a missing one. <see cref="Tick"/> is then due each second.</summary>
    public bool IsHolding => _messages.IsHolding;

    /// <summary>Describes the progress towards the first window or row; null if the dataset is not waiting for time or samples.</summary>
    public string? Waiting =>
        Windows > 0 || _settings.HasOnlyStates
            ? _rows.Numbers?.Waiting
            : FirstWindow.Progress(_settings, _places.All.Select(static device => device.Windows.Filled).DefaultIfEmpty().Max());

    /// <inheritdoc cref="WindowRows.Latest"/>
    public IReadOnlyCollection<float[]> Latest() => _rows.Latest();

    /// <summary>Processes a message and returns the rows that it completes. An error drops only this message.</summary>
    public IReadOnlyList<TelemetryRow> Take(TopicMessage message)
    {
        var now = Clock.Now;
        Changes++;
        Health.Recent.Advance(now);
        if (message.LostBefore > 0)
        {
            Lose(DropReason.TooSlow, string.Empty, "messages have come faster than the agent could read them", message.LostBefore);
        }

        var keeper = message.Receipt is not null || message.IsBacklog ? Observer : null;
        try
        {
            if (keeper?.TryBegin(message) == false)
            {
                Drops.Count(DropReason.Repeated);
            }
            else
            {
                Route(message, now);
            }
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            Lose(DropReason.Failed, error.GetType().Name, $"a message on {ReceivedText.Quote(message.Topic)} has caused {error}");
        }

        keeper?.End(message);
        return Finish();
    }

    /// <summary>
    /// Chooses the messages of a search that a new dataset begins with: the last reading of each topic, and reports of availability.
    /// </summary>
    public IEnumerable<TopicMessage> FirstOf(IReadOnlyList<TopicMessage> found) =>
        found
            .Index()
            .Reverse()
            .Where(one =>
                _routes.Of(one.Item.Topic) is { HasReadings: true } or { IsOffline: true } or { IsAlarm: true } or { HasOfflineRules: true }
            )
            .DistinctBy(one => (one.Item.Topic, _routes.Of(one.Item.Topic).HasReadings ? 0 : one.Index))
            .Reverse()
            .Select(static one => one.Item);

    /// <summary>Handles timeouts, and returns the rows that they complete.</summary>
    /// <param name="isEnding">True to use all readings that wait for a missing one.</param>
    public IReadOnlyList<TelemetryRow> Tick(bool isEnding = false)
    {
        _places.Expire(Clock.Now);
        Changes += IsHolding ? 1 : 0;
        _reader.Bursts?.Begin(Clock.Now);
        CountLostBursts();
        try
        {
            var now = Clock.Now;
            _messages.Release(isEnding ? double.PositiveInfinity : now);
            foreach (var device in _places.All.Where(device => isEnding || device.Open?.IsSilent(now) == true))
            {
                _rows.TakeUnfinished(device, now);
            }
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            Lose(DropReason.Failed, error.GetType().Name, $"a reading has caused {error}");
        }

        return Finish();
    }

    private TelemetryDevice NewDevice(string name) => _readings.Create(name);

    private IReadOnlyList<TelemetryRow> Finish()
    {
        if (Health.Update())
        {
            Observer?.Impair(Health.Impairment);
        }

        return _rows.TakeRows();
    }

    private void Route(TopicMessage message, double now)
    {
        var route = _routes.Of(message.Topic);
        var arrived = new ArrivedMessage(message.Topic, _names.Of(message.Topic), now, message.IsRetained)
        {
            IsBacklog = message.IsBacklog,
        };
        var payload = message.Payload.Span;
        _reader.States.Clear();
        if (route.IsLabel)
        {
            TakeLabel(arrived, payload);
        }
        else if (!_reports.TryTake(arrived, route, payload) && route.HasReadings)
        {
            if (Taken.IsRepeated(message))
            {
                TakeRepeated(arrived, route, payload);
            }
            else
            {
                TakeReadings(arrived, route, message.Payload);
            }
        }
    }

    private void TakeLabel(ArrivedMessage message, ReadOnlySpan<byte> payload)
    {
        var text = payload.Length <= LongestLabel ? Encoding.UTF8.GetString(payload) : string.Empty;

        // An empty message clears the retained label, so the class becomes unknown.
        var label = payload.IsEmpty ? null : _rows.Labels.Read(text, string.Empty, message.Topic);
        if ((payload.IsEmpty || label is not null) && _rows.Labels.Set(message.Name, label))
        {
            foreach (var device in _places.Under(message.Name))
            {
                _readings.Cut(device);
            }
        }
    }

    // A repeated message is not a new measurement. It still supplies the last value of a field that has its own topic.
    private void TakeRepeated(ArrivedMessage message, TopicRoute route, ReadOnlySpan<byte> payload)
    {
        Drops.Count(DropReason.Repeated);
        if (route.IsShared && _settings is { States.Count: > 0, Format: not "sparkplug" })
        {
            _reader.Read(message.Topic, payload, new());
        }

        _states.Take(message, route, payload, new(), isNews: false);
        foreach (var field in route.Own)
        {
            if (
                _reader.ReadValue(field, payload, new()) is { } value
                && _places.Admit(message.Name, message.Arrival) is { } device
                && device.Counters[field] is null
            )
            {
                device.Latest.Take(field, value, isReading: false);
            }
        }
    }

    private void TakeReadings(ArrivedMessage message, TopicRoute route, ReadOnlyMemory<byte> content)
    {
        var payload = content.Span;
        Messages++;

        // A program waits for each reading, so it cannot send too many. A backlog waits too.
        if (!_settings.IsFedByProgram && !message.IsBacklog && !_allowance.TryTake(message.Arrival))
        {
            Lose(
                DropReason.TooMany,
                string.Empty,
                $"more than {_settings.MaximumRate} messages a second have come; raise 'maximumRate' where the gateway can keep up"
            );
            return;
        }

        var faults = _faults.Reset();
        _reader.Bursts?.Begin(message.Arrival);
        var samples = route.IsShared ? _media?.Read(message.Topic, content, faults) ?? _reader.Read(message.Topic, payload, faults) : [];
        message = message with { HoldsValues = faults.HoldsValues || (_settings.OnlyChanges && !faults.HasAny) };
        var hasStates = _states.Take(message, route, payload, faults, isNews: true);
        var isUsed = hasStates || samples.Count > 0 || _reader.Bursts?.Taken is not null;
        CountLostBursts();
        Health.Recent.Use(hasStates && samples.Count == 0 ? 1 : 0);
        var unreadable = default(FieldSigns);
        foreach (var field in route.Own)
        {
            // A message with a state need not have the numbers too.
            if (_reader.ReadValue(field, payload, hasStates ? new() : faults) is { } value)
            {
                isUsed = true;
                _messages.TakeValue(message, field, value);
            }
            else if (!payload.StartsWith("{"u8))
            {
                // An object may simply lack the field.
                unreadable = MessageSigns.Join(unreadable, _signs.Of(field, hasValue: false));
            }
        }

        if (samples.Count > 0)
        {
            NotePhases(samples, message.Topic);
            _messages.Take(message, samples);
        }

        if (isUsed)
        {
            _reports.NoteReading(message);
        }

        foreach (var (kind, text) in faults.Warnings)
        {
            Drops.Warn(kind, text);
        }

        if (!isUsed && faults.Reason.Kind == DropKind.Harmless)
        {
            Drops.Count(faults.Reason);
            foreach (var (device, signs) in faults.WithoutSamples)
            {
                _messages.TakeWithoutSample(message, device, signs, MessageDamage.None, faults.Reason);
            }

            return;
        }

        if (!isUsed && faults.WithoutSamples.Count == 0 && faults.Offline.Count == 0)
        {
            faults.WithoutSamples.Add((message.Name, unreadable));
        }

        if (faults.WithoutSamples.Count + faults.Offline.Count > 0 || faults.HasAny)
        {
            TakeFaults(message, faults, isUsed);
        }
    }

    private void TakeFaults(ArrivedMessage message, PayloadFaults faults, bool isUsed)
    {
        var found = faults.All.ToList();
        var damage =
            found.Exists(static fault => fault.Field.Length == 0) ? MessageDamage.Unreadable
            : found.Exists(fault => fault.Field == _settings.TimeField) ? MessageDamage.Time
            : MessageDamage.None;
        var isOfDataset = isUsed || faults.Offline.Count > 0;
        foreach (var (device, signs) in faults.WithoutSamples)
        {
            var name = device.Length > 0 ? device : message.Name;
            isOfDataset |= _messages.TakeWithoutSample(message, name, signs, damage, faults.Reason);
        }

        faults.Offline.ForEach(device => _offline.Take(device, isOffline: true, message, maySleep: false));
        if (!isOfDataset)
        {
            Health.CountForeignMessage(faults.Reason);
        }

        // Without its birth, the kind of device is unknown. A warning has named the node.
        if (faults.Reason == DropReason.UnknownAlias)
        {
            Drops.Count(faults.Reason);
            return;
        }

        if (!isOfDataset && _settings.Mixed && damage == MessageDamage.None)
        {
            Drops.Count(DropReason.OtherDevice);
            return;
        }

        if (!isOfDataset && _places.HasAny)
        {
            Drops.Add(
                DropReason.OtherDevice,
                string.Empty,
                $"{ReceivedText.Quote(message.Topic)} has never brought any of the fields, so it counts as another kind of device"
                    + (found.Count > 0 ? $" ({found[0].Why})" : string.Empty)
            );
            return;
        }

        foreach (var (field, count, why) in found)
        {
            Drops.Add(faults.Reason, field, $"{why}{_rows.Numbers?.Hint(field)} (on {ReceivedText.Quote(message.Topic)})", count);
        }

        Drops.Count(DropReason.NoValues, !isUsed && found.Count == 0 && faults.Offline.Count == 0 ? 1 : 0);
    }

    // Without a rate, three values may be the phases or axes of one moment instead of three samples.
    private void NotePhases(IReadOnlyList<TelemetrySamples> samples, string topic)
    {
        if (
            samples is [{ Count: not Phases }]
            || _settings is not { Format: "json", RateHz: null }
            || samples.FirstOrDefault(static one => one.Count == Phases) is not { } three
        )
        {
            return;
        }

        var field = Array.FindIndex(three.Fields, static values => values.Distinct().Count() > 1);
        if (field >= 0 && _reader.Fields[field] is var name)
        {
            Drops.Warn(
                "three values",
                $"'{name}' holds three values on {topic}, which count as samples taken one after the other. "
                    + $"If they are phases or axes of one moment, name '{name}.0', '{name}.1' and '{name}.2' in 'fields'"
            );
        }
    }

    private void CountLostBursts()
    {
        if (_reader.Bursts?.Lost is (var count, { } why))
        {
            Lose(DropReason.IncompleteBurst, string.Empty, why, count);
        }
    }

    private void Lose(DropReason reason, string field, string why, long count = 1)
    {
        Drops.Add(reason, field, why, count);
        Health.Recent.Lose(reason, count);
    }
}
