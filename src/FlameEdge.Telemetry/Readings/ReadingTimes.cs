namespace FlameEdge.Telemetry.Readings;

/// <summary>The times of one device's last readings, and their usual interval. All times are in seconds.</summary>
/// <param name="rateHz">The dataset's samples per second; null if it has no rate.</param>
internal sealed class ReadingTimes(double? rateHz)
{
    /// <summary>One hour, by which a local clock goes back at the end of summer time.</summary>
    public const double Hour = 3600;

    /// <summary>The minimum number of readings that are remembered, at 24 bytes each.</summary>
    public const int Remembered = 768;

    private const int RememberedAtMost = 1024;
    private const int StepsOfRhythm = 9;
    private const int MinSteps = 3;

    // This many readings with the same time mean that the clock is coarse or has stopped. Equal values then do not prove a repeat.
    private const int MaxOfOneTime = 4;

    private readonly List<(double Seconds, ulong Hash, double Arrival)> _known = [];

    public bool IsEmpty => _known.Count == 0;

    /// <summary>The time of the newest reading.</summary>
    public double Newest => _known[^1].Seconds;

    /// <summary>The arrival time of the newest reading.</summary>
    public double NewestArrival { get; private set; }

    /// <summary>The usual interval between two readings; 0 while it is unknown.</summary>
    public double Step { get; private set; }

    /// <summary>The longest of the recent intervals; 0 while there is none.</summary>
    public double LongestStep { get; private set; }

    /// <summary>True if most readings keep the usual interval, so that a missing reading can be detected.</summary>
    public bool IsSteady { get; private set; }

    /// <summary>How far a time may be from the expected one without being doubted.</summary>
    public double Reach { get; private set; }

    /// <summary>Remembers a reading, and sets its <see cref="TimedReading.Behind"/>.</summary>
    /// <returns>For a late reading, how long after the next newer one it came; else 0.</returns>
    public double Add(TimedReading reading)
    {
        var at = IsEmpty || reading.Seconds >= Newest ? _known.Count : After(reading.Seconds);
        reading.Behind = _known.Count - at;
        var delay = reading.Behind == 0 ? 0 : reading.Arrival - _known[at].Arrival;
        _known.Insert(at, (reading.Seconds, reading.Hash, reading.Arrival));
        if (_known.Count == RememberedAtMost)
        {
            _known.RemoveRange(0, RememberedAtMost - Remembered);
        }

        if (reading.Behind == 0)
        {
            NewestArrival = reading.Arrival;
            FindRhythm(reading.Samples.Count);
        }

        return delay;
    }

    /// <summary>True if a reading with this time and these values has come before.</summary>
    public bool IsRepeated(TimedReading reading)
    {
        if (IsEmpty || reading.Seconds > Newest)
        {
            return false;
        }

        var end = After(reading.Seconds);
        if (end >= MaxOfOneTime && _known[end - MaxOfOneTime].Seconds == reading.Seconds)
        {
            return false;
        }

        for (var at = end - 1; at >= 0 && _known[at].Seconds == reading.Seconds; at--)
        {
            // A constant value has the same local time again an hour later, when summer time ends.
            if (_known[at].Hash == reading.Hash && Math.Abs(reading.Arrival - _known[at].Arrival - Hour) > Math.Min(60, Step / 2))
            {
                _known[at] = _known[at] with { Arrival = reading.Arrival };
                return true;
            }
        }

        return false;
    }

    /// <summary>True if a remembered reading has exactly this time.</summary>
    public bool Has(double seconds) => After(seconds) is > 0 and var at && _known[at - 1].Seconds == seconds;

    /// <summary>True if a time lies between two readings that are so far apart that others are missing there.</summary>
    public bool IsInGap(double seconds)
    {
        var at = After(seconds);
        return at > 0
            && at < _known.Count
            && _known[at - 1].Seconds < seconds
            && _known[at].Seconds - _known[at - 1].Seconds > (IsSteady ? 1.5 : 20) * Step;
    }

    /// <summary>Forgets all readings.</summary>
    public void Clear() => _known.Clear();

    /// <summary>Writes the interval statistics and a limited number of the newest readings.</summary>
    public void Write(BinaryWriter writer, int maxReadings)
    {
        writer.Write(NewestArrival);
        writer.Write(Step);
        writer.Write(LongestStep);
        writer.Write(Reach);
        writer.Write(IsSteady);
        writer.Write(Math.Min(maxReadings, _known.Count));
        foreach (var (seconds, hash, arrival) in _known.TakeLast(maxReadings))
        {
            writer.Write(seconds);
            writer.Write(hash);
            writer.Write(arrival);
        }
    }

    /// <summary>Restores the stored state.</summary>
    public void Restore(BinaryReader reader)
    {
        NewestArrival = reader.ReadDouble();
        Step = reader.ReadDouble();
        LongestStep = reader.ReadDouble();
        Reach = reader.ReadDouble();
        IsSteady = reader.ReadBoolean();
        for (var left = reader.ReadCount(); left > 0; left--)
        {
            _known.Add((reader.ReadDouble(), reader.ReadUInt64(), reader.ReadDouble()));
        }
    }

    // The index of the first reading that is newer.
    private int After(double seconds)
    {
        var low = 0;
        var high = _known.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _known[middle].Seconds <= seconds ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private void FindRhythm(int samples)
    {
        Span<double> steps = stackalloc double[StepsOfRhythm];
        var count = 0;
        for (var at = _known.Count - 1; at > 0 && at > _known.Count - (MaxOfOneTime * StepsOfRhythm) && count < StepsOfRhythm; at--)
        {
            if (_known[at].Seconds - _known[at - 1].Seconds is > 0 and var step)
            {
                steps[count++] = step;
            }
        }

        steps = steps[..count];
        steps.Sort();
        Step = samples / rateHz ?? (count == 0 ? 0 : steps[(count - 1) / 2]);
        LongestStep = count == 0 ? 0 : steps[^1];
        var alike = 0;
        foreach (var step in steps)
        {
            alike += Math.Abs(step - Step) <= Step / 4 ? 1 : 0;
        }

        IsSteady = rateHz is not null || (alike >= MinSteps && 3 * alike >= 2 * count);

        // While the interval is unknown, allow for a device that sends only once a week.
        Reach = count < 2 ? 7 * 24 * Hour : Math.Max(Hour, Math.Max(20 * Step, 2 * LongestStep));
    }
}
