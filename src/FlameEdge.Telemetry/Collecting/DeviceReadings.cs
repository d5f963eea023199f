using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Makes windows of each device's ordered readings, and passes them on. Not thread-safe.</summary>
/// <param name="fields">The fields of a sample.</param>
/// <param name="rows">Takes the windows.</param>
/// <param name="drops">Counts what is not used.</param>
/// <param name="recent">Counts readings that are lost after they were accepted.</param>
internal sealed class DeviceReadings(
    TelemetrySettings settings,
    IReadOnlyList<string> fields,
    WindowRows rows,
    TelemetryDrops drops,
    RecentLosses recent
)
{
    // Late readings form one backlog if they are at most BacklogSteps steps apart and arrive within BacklogSeconds.
    private const int BacklogSteps = 4;
    private const double BacklogSeconds = 60;

    private readonly bool[] _isOwn = [.. fields.Select(settings.Topics.ContainsKey)];
    private readonly List<SampleWindow> _complete = [];
    private readonly OlderReadings _older = new(drops);

    /// <summary>The number of windows that were discarded because messages were missing.</summary>
    public long Gaps { get; private set; }

    /// <summary>Creates the state of a new device.</summary>
    public TelemetryDevice Create(string name) =>
        new(name)
        {
            Order = settings.HasTimes ? NewOrder(name) : null,
            Latest = new(_isOwn),
            Counters = [.. fields.Select(field => settings.Counters.Contains(field) ? new CounterRate() : null)],
            Rising =
            [
                .. fields.Select(name => settings.Fields.Contains(name) && !settings.Counters.Contains(name) ? new RisingField() : null),
            ],
            Failed = new FailedReads[fields.Count],
            Windows = NewWindows(),
        };

    /// <summary>Returns NaN for a failed read, and counts it. Any other number is returned unchanged.</summary>
    /// <param name="arrival">The arrival time, in seconds.</param>
    public double Checked(TelemetryDevice device, int field, double number, double arrival)
    {
        if (device.Counters[field] is not null || !device.Failed[field].Take(number, arrival))
        {
            return number;
        }

        // Short peaks that saturate a sensor look like a code. A limit shows that people want to know of them.
        if (device.Failed[field].IsCode(number) && rows.Observer?.BreaksLimit(device.Name, field, number) == true)
        {
            return number;
        }

        var why = FormattableString.Invariant($"field '{fields[field]}' holds {number}, which senders use for a failed read");
        drops.Add(DropReason.FailedRead, fields[field], why);
        return double.NaN;
    }

    /// <summary>Makes the failed reads of a message missing. A list of samples stays as it is, because a sampled signal may clip.</summary>
    public void Check(TelemetryDevice device, TelemetrySamples samples, double arrival)
    {
        for (var field = 0; field < samples.Fields.Length; field++)
        {
            if (samples.Fields[field] is [var number] && !double.IsNaN(number))
            {
                samples.Fields[field][0] = Checked(device, field, number, arrival);
            }
        }
    }

    /// <summary>Takes the value on a field's own topic. Without a filter, such values make the samples.</summary>
    public void TakeValue(TelemetryDevice device, int field, double value, ArrivedMessage message)
    {
        if (message.IsBacklog)
        {
            drops.Count(DropReason.Backlog);
            if (device.Counters[field] is null)
            {
                rows.Observer?.NoteSamples(device.Name, field, [value]);
                device.Latest.Take(field, value, isReading: false);
            }

            return;
        }

        NoteRise(device, field, value, message.Arrival);

        // The arrival time of a retained value is not the time of its measurement.
        value = device.Counters[field]?.Of(message.IsRetained ? double.NaN : value, message.Arrival, isArrival: true) ?? value;
        rows.Observer?.NoteSamples(device.Name, field, [value]);
        if (device.Latest.Take(field, value, isReading: true) is { } sample && settings.Filter.Length == 0)
        {
            AddToWindow(device, new(new(null, sample), message.Topic, message.Arrival));
        }
    }

    /// <summary>Takes a reading of the shared topics.</summary>
    public void Take(TelemetryDevice device, TimedReading reading)
    {
        if (reading.IsNewStretch)
        {
            CountGap(device, device.Windows.Clear(), reading);
        }

        // Without a time of its own, a reading of a backlog is only compared with the limits.
        var samples = reading.Samples;
        var isTimeless = reading.IsBacklog && samples.TimeSeconds is null;
        for (var field = 0; field < _isOwn.Length; field++)
        {
            if (isTimeless && device.Counters[field] is not null)
            {
                Array.Fill(samples.Fields[field], double.NaN);
            }
            else if (!_isOwn[field] && samples.Absent?[field] != true)
            {
                NoteRise(device, field, reading.Behind == 0 ? samples.Fields[field][^1] : double.NaN, reading.Seconds);
                device.Counters[field]?.Convert(samples.Fields[field], reading, settings.RateHz);
                rows.Observer?.NoteSamples(device.Name, field, reading.Behind == 0 ? samples.Fields[field] : []);
            }
        }

        device.Latest.Fill(samples, isNewest: reading.Behind == 0);
        drops.Count(DropReason.Backlog, isTimeless ? 1 : 0);
        if (HasUsableLabel(device, reading) && !isTimeless)
        {
            AddToWindow(device, reading);
        }
    }

    /// <summary>Discards the open window, which would otherwise span two classes.</summary>
    public void Cut(TelemetryDevice device)
    {
        rows.TakeUnfinished(device, now: null);
        drops.Count(DropReason.ClassChanged, device.Windows.Clear());
        device.Latest.Clear();
    }

    private ReadingOrder NewOrder(string device) =>
        new(settings.RateHz, DropWrongTime)
        {
            NoteOlder = settings.IsFedByProgram ? (reading, age) => _older.Note(device, age, reading.Arrival) : null,
        };

    private IWindowCutter NewWindows() =>
        WindowBuffer.IsByTime(settings) ? new TimedWindows(settings, fields) : new CountedWindows(settings, fields.Count);

    private bool HasUsableLabel(TelemetryDevice device, TimedReading reading)
    {
        if (settings.ClassField is not { } field)
        {
            return true;
        }

        var label = reading.Samples.Label is { } text ? rows.Labels.Read(text, field, reading.Topic) : null;
        var isUnknown = reading.Samples.Label is not null && label is null;
        if (isUnknown)
        {
            recent.TakeBack(DropReason.UnknownLabel);
        }

        if (reading.Behind == 0 && rows.Labels.Set(device.Name, label))
        {
            Cut(device);
        }
        else if (!isUnknown && label != rows.Labels.ShownBy(device.Name))
        {
            DropLate(1, reading);
            return false;
        }

        return !isUnknown;
    }

    private void AddToWindow(TelemetryDevice device, TimedReading reading)
    {
        if (reading.Samples.Media is { } media)
        {
            rows.Take(device, media);
            return;
        }

        _complete.Clear();
        var isBacklog = reading.Samples.IsHistorical || (reading.Behind > 0 && !device.Windows.TryInsert(reading, _complete));
        if (isBacklog)
        {
            AddToBacklog(device, reading);
        }
        else if (reading.Behind == 0 && device.Windows.Add(reading, _complete) is { } lost)
        {
            CountGap(device, lost, reading);
        }

        if (!isBacklog)
        {
            rows.NoteOpen(device, reading, hasCompleted: _complete.Count > 0);
        }

        device.IsRestored &= reading.Behind > 0;
        if (device.Backlog is { } backlog && reading.Arrival - backlog.Last.Arrival > BacklogSeconds)
        {
            DropLate(backlog.Windows.Clear(), backlog.Last);
            device.Backlog = null;
        }

        foreach (var window in _complete)
        {
            var seconds = reading.Samples.TimeSeconds is null ? (double?)null : reading.Seconds;
            var isPlain = seconds is null && !isBacklog;
            rows.Take(device, isPlain ? window : window with { IsLate = isBacklog, IsBacklog = reading.IsBacklog, OwnSeconds = seconds });
        }
    }

    private void AddToBacklog(TelemetryDevice device, TimedReading reading)
    {
        var (windows, last) = device.Backlog ?? (NewWindows(), reading);
        var after = reading.Seconds - last.Seconds;
        if (after < 0 || after > BacklogSteps * device.Order?.Step)
        {
            DropLate(windows.Clear(), last);
        }

        DropLate(windows.Add(reading, _complete) ?? 0, last);
        device.Backlog = (windows, reading);
    }

    private void NoteRise(TelemetryDevice device, int field, double value, double seconds)
    {
        if (rows.Observer is not null && device.Rising[field]?.HasRisenForADay(value, seconds) == true)
        {
            drops.Warn(
                $"rising {fields[field]}",
                $"field '{fields[field]}' has only risen for a day, so the monitor cannot learn what is usual for it. "
                    + "If it is a counter, name it in 'counters'"
            );
        }
    }

    private void CountGap(TelemetryDevice device, int lost, TimedReading reading)
    {
        rows.TakeUnfinished(device, reading.Arrival);

        // The agent was not running. The gap is not the sensor's fault, and the lost readings do not count as recent.
        if (device.IsRestored)
        {
            drops.Count(DropReason.Gap, lost);
            return;
        }

        Gaps++;
        var remedy = WindowBuffer.IsByTime(settings)
            ? "if the sensor sends only changes, set 'hold' to its longest pause"
            : "if that happens often, check the sensor's connection and 'rateHz'";
        Drop(DropReason.Gap, lost, $"a gap in the times on {ReceivedText.Quote(reading.Topic)} has ended an incomplete window; {remedy}");
    }

    private void DropLate(int count, TimedReading reading)
    {
        if (count > 0)
        {
            Drop(DropReason.Late, count, $"a reading on {ReceivedText.Quote(reading.Topic)} came too late for its window");
        }
    }

    private void DropWrongTime(TimedReading reading) =>
        Drop(
            DropReason.WrongTime,
            1,
            $"the time of a reading on {ReceivedText.Quote(reading.Topic)} does not fit the times before and after it; "
                + "check the sensor's clock"
        );

    private void Drop(DropReason reason, int count, string why)
    {
        if (count > 0)
        {
            drops.Add(reason, string.Empty, why, count);
            recent.TakeBack(reason, count);
        }
    }
}
