namespace FlameEdge.Live.Playing.Scoring;

/// <summary>Compares one device's windows and alarms with its known faults, window by window.</summary>
internal sealed class DeviceScore
{
    private static readonly TimeSpan s_firstDay = TimeSpan.FromDays(1);

    private readonly ScoreRules _rules;
    private readonly DateTimeOffset _from;
    private readonly Tally[] _faults;
    private readonly Queue<Tally> _coming;
    private readonly List<Tally> _present = [];
    private readonly List<long> _posts = [];
    private long _windows;
    private DateTimeOffset? _last;

    /// <param name="name">The device's name.</param>
    /// <param name="firstRow">The time of its first row.</param>
    /// <param name="faults">The known faults of all devices.</param>
    public DeviceScore(string name, DateTimeOffset firstRow, IEnumerable<KnownFault> faults, ScoreRules rules)
    {
        _rules = rules;
        _from = rules.From ?? firstRow + s_firstDay;
        _faults = [.. faults.Where(fault => fault.Device == name).Select(static fault => new Tally(fault, isWanted: true))];
        var excused = rules.Excused.Where(fault => fault.Device == name).Select(static fault => new Tally(fault, isWanted: false));
        _coming = new(_faults.Concat(excused).OrderBy(static tally => tally.Fault.From));
    }

    /// <summary>The average precision over all scored windows.</summary>
    public AveragePrecision Precision { get; } = new();

    /// <summary>The number of alarms that were published outside the faults.</summary>
    public long FalseAlarms { get; private set; }

    /// <summary>The number of incidents whose unusual behaviour began outside the faults.</summary>
    public long FalseIncidents { get; private set; }

    /// <summary>The number of windows that are outside the faults while an alarm rests.</summary>
    public long SoundWindowsResting { get; private set; }

    /// <summary>The time outside the faults, gaps included.</summary>
    public TimeSpan SoundTime { get; private set; }

    /// <summary>Windows outside the faults.</summary>
    public long SoundWindows { get; private set; }

    /// <summary>The number of windows that are outside the faults and in an alarm.</summary>
    public long SoundWindowsInAlarm { get; private set; }

    /// <summary>Takes the device's next window.</summary>
    public void Add(PlayedWindow window)
    {
        if (window.Time < _from)
        {
            return;
        }

        Precision.Add(window.Score ?? 0, CountForFaults(window));
        if (window.Posted is not null)
        {
            _posts.Add(_windows);
        }

        if (_present.Count == 0)
        {
            FalseAlarms += window.Posted is null ? 0 : 1;
            SoundTime += window.Time - (_last ?? window.Time);
            FalseIncidents += window.OpensIncident ? 1 : 0;
            SoundWindowsResting += window.IsResting ? 1 : 0;
            SoundWindows++;
            SoundWindowsInAlarm += window.IsInAlarm ? 1 : 0;
        }

        _last = window.Time;
        _windows++;
    }

    /// <summary>The result for each fault. Call it after the last window.</summary>
    public IEnumerable<ScoredFault> Faults()
    {
        // The chance level comes from shifting all alarms cyclically. The alarm after a gap is the first in a fault for min(gap, windows of
        // the fault) shifts.
        long[] gaps = [.. _posts.Select((post, at) => (at + 1 < _posts.Count ? _posts[at + 1] : _posts[0] + _windows) - post)];
        return _faults.Select(tally => new ScoredFault(
            tally.Fault,
            tally.Windows,
            tally.FoundAt,
            (double)gaps.Sum(gap => Math.Min(gap, tally.Windows)) / Math.Max(1, _windows)
        ));
    }

    // True if the window is in a fault that should be found.
    private bool CountForFaults(PlayedWindow window)
    {
        while (_coming.TryPeek(out var next) && next.Fault.From <= window.Time)
        {
            _present.Add(_coming.Dequeue());
        }

        _present.RemoveAll(tally => window.Time - tally.Fault.To > _rules.NotFalseFor);
        var isFaulty = false;
        foreach (var tally in _present.Where(tally => tally.IsWanted && window.Time - tally.Fault.To <= _rules.Lag))
        {
            isFaulty = true;
            tally.Windows++;
            tally.FoundAt ??= window.Posted;
        }

        return isFaulty;
    }

    private sealed class Tally(KnownFault fault, bool isWanted)
    {
        public KnownFault Fault => fault;

        public bool IsWanted => isWanted;

        public long Windows { get; set; }

        public DateTimeOffset? FoundAt { get; set; }
    }
}
