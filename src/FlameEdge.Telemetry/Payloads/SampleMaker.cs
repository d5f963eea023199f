using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Turns the readings of one dataset into samples, by the same rules for every format. Not thread-safe.</summary>
internal sealed class SampleMaker
{
    // Values that a sender reads in one pass carry times that differ by milliseconds.
    private const double SameMomentSeconds = 0.5;

    // A sensor may send its battery level only in every sixth message.
    private const int ReadingsBeforeWarning = 10;

    private readonly int _signCount;
    private readonly int[] _awaited;
    private readonly bool _hasOnlyChanges;
    private readonly string? _measured;

    // A message without any field is counted under the first field that has no topic of its own.
    private readonly int _first;
    private bool _hasFirstCome;

    /// <param name="fields">The fields in order; null for one that has a topic of its own.</param>
    public SampleMaker(TelemetrySettings settings, IReadOnlyList<string?> fields)
    {
        Fields = [.. fields];
        States = new(Fields.Length - (settings.States?.Count ?? 0));
        Packings = Array.ConvertAll(Fields, field => SampleBytes.Of(settings, field));
        Bursts = settings.UsedBurst is { } burst ? new(burst, WindowBuffer.LengthsOf(settings).Samples, Packings) : null;
        Devices = new(settings);
        Series = new(settings, Fields);
        Marks = new(settings.QualityField is not null) { IgnoresCodes = settings.ReadFields.Any(QualityMarks.IsKeyOfCodes) };
        _signCount = Math.Min(settings.Fields.Count, TelemetryChecks.MaximumFields);
        Units = new(settings);
        _first = Math.Max(0, Array.FindIndex(Fields, static field => field is not null));
        _measured = settings.LearnsNumbers ? settings.Label.Field : null;
        _hasOnlyChanges = settings.OnlyChanges;
        _awaited = [.. fields.Take(States.First).Select(field => field is null || settings.Mixed ? 0 : ReadingsBeforeWarning)];
    }

    /// <summary>The fields in order; null for one that has a topic of its own.</summary>
    public string?[] Fields { get; }

    /// <summary>How each field is packed; null for one that comes as numbers.</summary>
    public SampleBytes?[] Packings { get; }

    /// <summary>Joins the parts of bursts; null without the key <c>burst</c>.</summary>
    public BurstJoiner? Bursts { get; }

    /// <summary>The states of the present message.</summary>
    public MessageStates States { get; }

    /// <summary>Names the devices.</summary>
    public DeviceNames Devices { get; }

    /// <summary>Converts timestamps to seconds.</summary>
    public TimeUnits Units { get; }

    /// <summary>Judges marks of quality.</summary>
    public QualityMarks Marks { get; }

    /// <summary>Warns if several series are read as one.</summary>
    public MixedSeries Series { get; }

    /// <summary>
    /// Returns the samples of a reading. If it has no value, records one fault and an entry without samples, and returns null.
    /// It also returns null for a part that completes no burst.
    /// </summary>
    /// <param name="reading">The reading. The samples take over its arrays, so it can be used only once.</param>
    /// <param name="names">Lists the fields that the message has, for a warning.</param>
    /// <param name="faults">Receives faults and warnings.</param>
    public TelemetrySamples? Make(string topic, Reading reading, Func<IEnumerable<string>> names, PayloadFaults faults)
    {
        var device = reading.Device ?? Devices.Of(topic);
        if (States.TakeFrom(reading, device) && reading.IsEmpty)
        {
            return null;
        }

        if ((Bursts is null || reading.IsEmpty ? reading : Bursts.Add(device, topic, reading, faults)) is not { } whole)
        {
            return null;
        }

        reading = whole;
        Unpack(reading);
        var count = 0;
        var hasValue = false;
        foreach (var values in reading.Values)
        {
            count = Math.Max(count, values?.Length ?? 0);
            hasValue = hasValue || HasValue(values);
        }

        _hasFirstCome |= reading.Values[_first] is not null;
        if (!hasValue)
        {
            CountWithoutValue(reading, names, faults);
            faults.WithoutSamples.Add((device, new(0, PresentIn(reading))));
            return null;
        }

        if (!IsAligned(reading, count, faults))
        {
            faults.WithoutSamples.Add((device, default));
            return null;
        }

        WarnOfUnreadable(topic, reading, faults);
        WarnOfAwaited(topic, reading, names, faults);
        Series.NoteTopic(device, topic, reading, faults);
        return SamplesOf(reading, reading.Time is { } time ? Units.SecondsOf(time, device, count) : null, count);
    }

    /// <summary>The samples of a message whose lines, records or metrics each have some of the fields.</summary>
    /// <remarks>Parts with the same device and time form one sample. A message without any value counts as one fault.</remarks>
    public List<TelemetrySamples> MakeOfParts(string topic, List<Reading> parts, Func<IEnumerable<string>> names, PayloadFaults faults)
    {
        var samples = new List<TelemetrySamples>();
        var room = PayloadReader.MaxSamples;
        var without = new PayloadFaults();
        var readings = Joined(parts);
        foreach (var reading in readings)
        {
            var found = Make(topic, reading, names, without);
            room -= found?.Count ?? 1;
            if (room < 0)
            {
                faults.Add(string.Empty, static () => PayloadReader.TooManySamples);
                break;
            }

            samples.AddRange(found is null ? [] : [found]);
        }

        faults.Warnings.AddRange(without.Warnings);
        faults.WithoutSamples.AddRange(without.WithoutSamples);
        if (samples.Count > 0)
        {
            readings.ForEach(reading => WarnOfUnreadable(topic, reading, faults));
        }
        else if (without.All.FirstOrDefault() is { Count: > 0 } first)
        {
            faults.Add(first.Field, () => first.Why);
        }
        else if (without.Reason == DropReason.FailedRead)
        {
            faults.Reason = without.Reason;
        }

        return samples;
    }

    private void Unpack(Reading reading)
    {
        for (var field = 0; field < reading.Packed?.Length; field++)
        {
            if (reading.Packed[field] is not { } bytes || Packings[field] is not { } packing)
            {
                continue;
            }

            if (packing.Fault(bytes.Length) is { } why)
            {
                reading.NoteUnreadable(field, $"field '{NameOf(field)}' {why}");
            }
            else
            {
                reading.Values[field] = packing.Read(bytes);
            }
        }
    }

    private static bool HasValue(double[]? values)
    {
        foreach (var value in values ?? [])
        {
            if (!double.IsNaN(value))
            {
                return true;
            }
        }

        return false;
    }

    // A single value, such as a temperature next to an array, is repeated for all samples. Absent fields are filled with NaN.
    private TelemetrySamples SamplesOf(Reading reading, double? seconds, int count)
    {
        var fields = States.First == Fields.Length ? reading.Values : reading.Values[..States.First];
        bool[]? absent = null;
        for (var field = 0; field < fields.Length; field++)
        {
            var values = fields[field];
            if (values?.Length == count)
            {
                continue;
            }

            Array.Fill(fields[field] = new double[count], values?[0] ?? double.NaN);
            if (values is null)
            {
                absent ??= new bool[fields.Length];
                absent[field] = true;
            }
        }

        return new(seconds, fields!, reading.Label) { Device = reading.Device, Absent = absent }; // The loop above has filled every field.
    }

    private List<Reading> Joined(List<Reading> parts)
    {
        var joined = new List<Reading>();
        var open = new Dictionary<string, Reading>(StringComparer.Ordinal);
        var ordered = parts.TrueForAll(static part => part.Time is not null) ? parts.OrderBy(SecondsOf) : parts.AsEnumerable();
        foreach (var part in ordered)
        {
            var device = part.Device ?? string.Empty;
            if (
                open.TryGetValue(device, out var last)
                && !(Math.Abs(SecondsOf(part) - SecondsOf(last)) >= SameMomentSeconds)
                && last.TryJoin(part)
            )
            {
                last.Time ??= part.Time;
                continue;
            }

            open[device] = part;
            joined.Add(part);
        }

        return joined;
    }

    private double SecondsOf(Reading reading) => reading.Time is { } time ? Units.Roughly(time) : double.NaN;

    private ulong PresentIn(Reading reading) =>
        Enumerable.Range(0, _signCount).Aggregate(0UL, (signs, field) => reading.Values[field] is null ? signs : signs | (1UL << field));

    private void CountWithoutValue(Reading reading, Func<IEnumerable<string>> names, PayloadFaults faults)
    {
        if (reading.Unreadable is [var (unreadable, why), ..])
        {
            faults.Add(NameOf(unreadable), () => why);
        }
        else if (reading.HasBadMark)
        {
            faults.Reason = DropReason.FailedRead;
        }
        else if (Array.FindIndex(reading.Values, static values => values is not null) is >= 0 and var missing)
        {
            faults.Add(NameOf(missing), () => $"field '{NameOf(missing)}' is null or empty, and the message has no other value");
        }
        else if (_hasOnlyChanges)
        {
            faults.Reason = DropReason.OtherMetrics;
        }
        else
        {
            var name = NameOf(_first);
            faults.Add(name, () => _hasFirstCome ? AbsentField.ExplainKnown(name, names()) : AbsentField.Explain(name, names()));
        }
    }

    private bool IsAligned(Reading reading, int count, PayloadFaults faults)
    {
        for (var field = 0; field < Fields.Length; field++)
        {
            if (reading.Values[field] is { Length: > 1 and var length } && length != count)
            {
                var why =
                    $"field '{NameOf(field)}' has {length} samples, another field of the message has {count}; "
                    + "send as many of each, or one value";
                faults.Add(NameOf(field), () => why);
                return false;
            }
        }

        return true;
    }

    private void WarnOfUnreadable(string topic, Reading reading, PayloadFaults faults)
    {
        for (var index = 0; index < reading.Unreadable?.Count; index++)
        {
            var (field, why) = reading.Unreadable[index];
            var hint = NameOf(field) == _measured ? "; if it names classes, list them under 'classes'" : string.Empty;
            faults.Warn($"unreadable {NameOf(field)}", $"{why}{hint}. It counts as missing (on {ReceivedText.Quote(topic)})");
        }
    }

    private void WarnOfAwaited(string topic, Reading reading, Func<IEnumerable<string>> names, PayloadFaults faults)
    {
        for (var field = 0; field < _awaited.Length; field++)
        {
            if (_awaited[field] > 0)
            {
                _awaited[field] = reading.Values[field] is null && !WarnsOfAbsent(field, topic, names, faults) ? _awaited[field] - 1 : 0;
            }
        }
    }

    // A field that has never arrived is probably misspelled. If the message has a similar name, warn at once.
    private bool WarnsOfAbsent(int field, string topic, Func<IEnumerable<string>> names, PayloadFaults faults)
    {
        var name = NameOf(field);
        var found = names().ToList();
        if (_awaited[field] > 1 && AbsentField.NearestTo(name, found.Except(Fields.OfType<string>())) is null)
        {
            return false;
        }

        var text = AbsentField.Explain(name, found, Fields.OfType<string>());
        faults.Warn($"absent {name}", $"{text}. It counts as missing until it comes (on {ReceivedText.Quote(topic)})");
        return true;
    }

    private string NameOf(int field) => Fields[field] ?? string.Empty;
}
