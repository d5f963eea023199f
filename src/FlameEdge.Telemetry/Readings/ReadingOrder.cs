namespace FlameEdge.Telemetry.Readings;

/// <summary>Sorts one device's readings by time, and detects repeated readings and wrong times. Not thread-safe.</summary>
/// <remarks>Most readings pass at once. A reading is held back only if it follows a short gap or has a doubtful time.</remarks>
/// <param name="rateHz">The dataset's samples per second; null if it has no rate.</param>
/// <param name="dropWrong">Receives each reading whose time is wrong.</param>
internal sealed class ReadingOrder(double? rateHz, Action<TimedReading> dropWrong)
{
    /// <summary>
    /// The minimum seconds that a reading waits for a missing one. The wait grows if the device's readings have arrived later than that.
    /// </summary>
    public const double MinPatience = 5;

    // A longer gap is an outage, and readings do not wait for it to be filled.
    private const int MaxMissing = 4;
    private const int ToSetClock = 3;
    private const double Hour = ReadingTimes.Hour;

    private readonly ReadingTimes _times = new(rateHz);
    private readonly List<TimedReading> _early = [];
    private readonly List<TimedReading> _doubted = [];
    private double _patience = MinPatience;
    private double _shift;

    /// <summary>
    /// True while readings are held back for a missing or a following reading. <see cref="Release"/> frees them after a timeout.
    /// </summary>
    public bool IsHolding => _early.Count > 0 || HasLeapt;

    /// <summary>Receives each new reading that is older than the newest used one, with the difference in seconds. Null for none.</summary>
    public Action<TimedReading, double>? NoteOlder { get; init; }

    /// <summary>The usual seconds between two readings; 0 while that is not known.</summary>
    public double Step => _times.Step;

    // Accepting a wrong time this far ahead would make all readings up to that time late, and a monitor would not evaluate them.
    private double Leap =>
        Math.Min(
            _times.Reach,
            Step == 0 ? double.MaxValue
                : _times.IsSteady ? (MaxMissing + 1.5) * Step
                : Math.Max(20 * Step, MaxMissing * _times.LongestStep)
        );

    // A gap in a backlog looks like a wrong time. Only the following readings, or their absence, show which it is.
    private bool HasLeapt => _doubted is [var first, ..] && first.Seconds > _times.Newest && first.Seconds - _times.Newest <= _times.Reach;

    /// <summary>Adds a reading. Returns false for a repeated reading, which is not used.</summary>
    /// <param name="due">Receives the readings that can be used, in order.</param>
    public bool TryAdd(TimedReading reading, List<TimedReading> due)
    {
        if (reading.Samples.TimeSeconds is null)
        {
            Release(double.PositiveInfinity, due);
            reading.Seconds = _times.IsEmpty ? reading.Arrival : _times.Newest;
            due.Add(reading);
            return true;
        }

        reading.Seconds += _shift;
        if (_times.IsRepeated(reading) || Holds(_early, reading) || Holds(_doubted, reading))
        {
            return false;
        }

        if (!_times.IsEmpty && reading.Seconds < _times.Newest)
        {
            NoteOlder?.Invoke(reading, _times.Newest - reading.Seconds);
        }

        if (_doubted.Count > 0 && AgreesWithDoubted(reading))
        {
            Insert(_doubted, reading);
            if (_doubted.Count == ToSetClock)
            {
                SetClock(due);
            }

            return true;
        }

        var hadLeapt = HasLeapt;
        DismissDoubted(due);
        Place(reading, due);
        if (hadLeapt)
        {
            // The dropped reading is the one that is missing before this one.
            ReleaseEarly(double.PositiveInfinity, due);
        }

        return true;
    }

    /// <summary>Releases the readings that need not wait any longer.</summary>
    /// <param name="now">Seconds on the clock of arrivals. Infinity releases all readings.</param>
    /// <param name="due">Receives the released readings.</param>
    public void Release(double now, List<TimedReading> due)
    {
        ReleaseEarly(now, due);
        if (HasLeapt && now - _doubted[^1].Arrival > Math.Max(_patience, MaxMissing * Step))
        {
            SetClock(due);
        }
    }

    /// <summary>Writes the state of the device's clock and a limited number of the released readings.</summary>
    public void Write(BinaryWriter writer, int maxReadings)
    {
        writer.Write(_patience);
        writer.Write(_shift);
        _times.Write(writer, maxReadings);
    }

    /// <summary>Restores the stored state.</summary>
    public void Restore(BinaryReader reader)
    {
        _patience = reader.ReadDouble();
        _shift = reader.ReadDouble();
        _times.Restore(reader);
    }

    private void ReleaseEarly(double now, List<TimedReading> due)
    {
        while (_early.Count > 0 && !(FollowsShortGap(_early[0]) && _early.Count <= MaxMissing && now - _early[0].Arrival < _patience))
        {
            Pass(_early[0], due);
            _early.RemoveAt(0);
        }
    }

    private void Place(TimedReading reading, List<TimedReading> due)
    {
        if (_times.IsEmpty || (reading.Seconds < _times.Newest && _times.IsInGap(reading.Seconds)))
        {
            Pass(reading, due);
        }
        else if (IsDoubtful(reading))
        {
            _doubted.Add(reading);
        }
        else
        {
            Insert(_early, reading);
            ReleaseEarly(reading.Arrival, due);
        }
    }

    private bool IsDoubtful(TimedReading reading)
    {
        var ahead = reading.Seconds - _times.Newest;
        var elapsed = reading.Arrival - _times.NewestArrival;

        // An hourly sensor has the same local time twice when summer time ends.
        return ahead < 0 || ahead > elapsed + Leap || (ahead == 0 && elapsed > Hour / 2 && IsAnHourBack(reading));
    }

    private bool IsAnHourBack(TimedReading reading) =>
        _times.IsSteady && Math.Abs(_times.Newest + Step - reading.Seconds - Hour) <= Step / 4;

    private bool FollowsShortGap(TimedReading reading) =>
        _times.IsSteady && (reading.Seconds - _times.Newest) / Step is > 1.5 and < MaxMissing + 1.5;

    private bool AgreesWithDoubted(TimedReading reading)
    {
        var last = _doubted[^1];
        var after = reading.Seconds - last.Seconds;
        if (last.Seconds > _times.Newest && _doubted[0].Seconds > _times.Newest)
        {
            return after >= -_times.Reach && reading.Seconds - _times.Newest > -after;
        }

        // A slow sensor has fewer than three readings in the hour that repeats when summer time ends, so the next readings count too.
        return after >= 0
            && after <= _times.Reach + reading.Arrival - last.Arrival
            && (reading.Seconds <= _times.Newest || (IsAnHourBack(_doubted[0]) && Math.Abs(after - Step) <= Step / 4));
    }

    // Runs when the device's clock turns out to be unchanged. Each doubted reading then was either late or has a wrong time.
    private void DismissDoubted(List<TimedReading> due)
    {
        foreach (var reading in _doubted)
        {
            var ahead = reading.Seconds - _times.Newest;
            if (ahead >= -_times.Reach && ahead <= Leap && !_times.Has(reading.Seconds))
            {
                Pass(reading, due);
            }
            else
            {
                dropWrong(reading);
            }
        }

        _doubted.Clear();
    }

    // If the clock went back by up to two hours, later times are shifted so that they continue the earlier ones.
    private void SetClock(List<TimedReading> due)
    {
        ReleaseEarly(double.PositiveInfinity, due);
        var first = _doubted[0];
        var back = first.Seconds > _times.Newest ? 0 : _times.Newest + Math.Max(Step, first.Arrival - _times.NewestArrival) - first.Seconds;
        if (Math.Abs(back - Hour) <= Hour / 4 && first.Seconds + Hour >= _times.Newest)
        {
            back = Hour;
        }
        else if (back > (2 * Hour) + Step)
        {
            back = 0;
            first.IsNewStretch = true;
            _times.Clear();
        }

        _shift += back;
        foreach (var reading in _doubted)
        {
            reading.Seconds += back;
            Pass(reading, due);
        }

        _doubted.Clear();
    }

    private void Pass(TimedReading reading, List<TimedReading> due)
    {
        var delay = _times.Add(reading);
        if (reading.Behind is > 0 and <= MaxMissing)
        {
            _patience = Math.Max(_patience, Math.Min(2 * delay, MaxMissing * Step));
        }

        due.Add(reading);
    }

    private static bool Holds(List<TimedReading> readings, TimedReading reading)
    {
        foreach (var other in readings)
        {
            if (other.Seconds == reading.Seconds && other.Hash == reading.Hash)
            {
                return true;
            }
        }

        return false;
    }

    private static void Insert(List<TimedReading> readings, TimedReading reading)
    {
        var at = readings.Count;
        while (at > 0 && readings[at - 1].Seconds > reading.Seconds)
        {
            at--;
        }

        readings.Insert(at, reading);
    }
}
