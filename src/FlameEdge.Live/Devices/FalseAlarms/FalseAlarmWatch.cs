using System.Globalization;
using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.FalseAlarms;

/// <summary>Remembers the false alarms of one device, and covers unusual behaviour that is like them. Not thread-safe.</summary>
/// <remarks>The checks do not learn a brief false alarm. That would also widen them for other values and sides, and hide faults.</remarks>
/// <param name="memory">The stored state of an earlier run; null for none.</param>
internal sealed class FalseAlarmWatch(MonitorRules terms, DetectorEnsemble detectors, DeviceJournal journal, FalseAlarmMemory? memory)
{
    /// <summary>The most excursions that a device remembers. Beyond that, the oldest answers go.</summary>
    public const int MaxAnswered = 128;

    private const int MaxRecent = 48;

    // A year and a little more, so that what comes with a season is known when it returns.
    private static readonly TimeSpan s_kept = TimeSpan.FromDays(400);

    private readonly List<Episode> _answered = [.. memory?.Answered ?? []];
    private readonly List<Episode> _recent = [.. memory?.Recent ?? []];
    private bool _isOpen = memory is { IsOpen: true, Recent: [_, ..] };
    private int _version;

    /// <summary>Says which false alarm covers the present unusual behaviour; null if none does.</summary>
    public string? Cover { get; private set; } = memory?.Cover;

    /// <summary>Follows the checks, and decides whether their findings are covered.</summary>
    /// <param name="hasAlarm">True if the device has an alarm for unusual behaviour already. Nothing is covered then.</param>
    public void Look(bool hasAlarm, DateTimeOffset utc)
    {
        if (!detectors.IsOn)
        {
            _isOpen = false;
            Cover = null;
            return;
        }

        var found = detectors.Assess();
        var maySuppress = !hasAlarm && AlarmPolicy.MaySuppress(found);
        Cover = maySuppress ? Cover : null;
        if (_version != detectors.Version)
        {
            _version = detectors.Version;
            Follow(found.IsAnomalous, maySuppress, utc);
        }
    }

    /// <summary>Remembers what people call usual, or takes back the answers that cover what they call a fault.</summary>
    /// <returns>The false alarms that are remembered for this answer.</returns>
    public IReadOnlyList<Episode> Judge(GivenAnswer answer)
    {
        var meant = _recent.FindAll(one => one.Overlaps(answer) || (one == _recent[^1] && Cover is not null && answer.From >= one.From));
        if (answer.IsUsual == false)
        {
            var peaks = meant.SelectMany(static one => one.Peaks).ToList();
            Remove(known => known.Overlaps(answer) || peaks.Exists(known.Covers));
        }

        var found = detectors.Assess();
        var goesOn = _isOpen && (found.IsAnomalous || found.Has(ReasonCodes.Gross));
        List<Episode> added =
        [
            .. from one in meant
            let part = one.Within(answer) with
            {
                IsLevel = goesOn && one == _recent[^1],
            }
            where answer.IsUsual == true && part.Peaks.Length > 0
            select part,
        ];
        _answered.RemoveAll(known => added.Exists(one => one.Id == known.Id));
        _answered.AddRange(added);
        Trim(_answered, MaxAnswered);
        return added;
    }

    /// <summary>Forgets the false alarms of an answer that people have taken back.</summary>
    public void Undo(GivenAnswer answer) => Remove(known => answer.IsUsual == true && known.Overlaps(answer));

    /// <summary>Forgets one false alarm. Returns false if none has this id.</summary>
    public bool Unlearn(string id, DateTimeOffset utc)
    {
        if (_answered.Find(known => known.Id == id) is not { } found)
        {
            return false;
        }

        journal.Undo($"the false alarm of {DayOf(found.From, utc)}", found.From, found.To);
        Remove(known => known.Id == id);
        return true;
    }

    /// <summary>The false alarms as people see them, the oldest first.</summary>
    public IReadOnlyList<LiveFalseAlarm> Shown(DateTimeOffset utc) =>
        [
            .. from known in _answered
            where utc - known.From <= s_kept
            orderby known.From
            let values = AlarmWords.Some(Array.ConvertAll(known.Peaks, peak => peak.WordsOf(terms)))
            select new LiveFalseAlarm(known.Id, known.From, known.From + s_kept, $"{values}, for up to {TimeWords.Of(known.Longest)}"),
        ];

    /// <summary>The state to store for a restart; null if there is none.</summary>
    public FalseAlarmMemory? Save() => _answered.Count + _recent.Count == 0 ? null : new([.. _answered], [.. _recent], _isOpen, Cover);

    private static void Trim(List<Episode> episodes, int mostPeaks)
    {
        while (episodes.Sum(static one => Math.Max(1, one.Peaks.Length)) > mostPeaks)
        {
            episodes.RemoveAt(0);
        }
    }

    private void Follow(bool isAnomalous, bool maySuppress, DateTimeOffset utc)
    {
        var time = detectors.Latest.Time ?? utc;
        var isNew = !_isOpen;
        List<Excursion> found = !isAnomalous && !isNew ? [] : [.. detectors.Explainer.Findings().Select(one => Excursion.Of(one, time))];
        if (isNew)
        {
            _recent.Add(new(time, time, []));
            _isOpen = true;
        }

        _recent[^1] = _recent[^1].With(found, time);
        _answered.RemoveAll(one => utc - one.From > s_kept);
        _recent.RemoveAll(one => one != _recent[^1] && utc - one.To > LiveHistory.Remembered);
        Trim(_recent, MaxRecent);
        var covers = found.ConvertAll(one => _answered.FindLast(known => known.Covers(one) && time - _recent[^1].From <= known.Longest));
        if (covers.Contains(null))
        {
            Cover = null;
        }
        else if (isNew && maySuppress && covers is [{ } first, ..])
        {
            Cover = $"like the false alarm of {DayOf(first.From, utc)}: {AlarmWords.Reasons(detectors.Explainer.Reasons())}";
            journal.Cover(Cover);
        }
    }

    // What is covered at present becomes an alarm, unless the remaining answers cover it too.
    private void Remove(Predicate<Episode> isMeant)
    {
        _answered.FindAll(isMeant).ForEach(known => detectors.Baseline.Range.Unlearn(known.Id));
        _answered.RemoveAll(isMeant);
        Cover = _isOpen && Array.TrueForAll(_recent[^1].Peaks, peak => _answered.Exists(known => known.Covers(peak))) ? Cover : null;
    }

    private string DayOf(DateTimeOffset time, DateTimeOffset utc) =>
        TimeZoneInfo.ConvertTime(time, terms.Zone).ToString(time.Year == utc.Year ? "d MMMM" : "d MMMM yyyy", CultureInfo.InvariantCulture);
}
