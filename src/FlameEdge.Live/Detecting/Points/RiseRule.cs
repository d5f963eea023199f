using FlameEdge.Topology;

namespace FlameEdge.Live.Detecting.Points;

/// <summary>
/// Judges where the checks cannot: it finds a value at twice the amplitude of the nearest operating point, in three windows in a row.
/// </summary>
/// <remarks>Times are those of <c>raiseAfter</c>. Not thread-safe.</remarks>
internal sealed class RiseRule
{
    /// <summary>The name of the rule in an alarm's reasons.</summary>
    public const string Name = "rise";

    /// <summary>A bearing does not heal, so time accepts no vibration of this many times the amplitude.</summary>
    public const double Factor = 2;

    private const int InRow = 3;

    // A temperature never doubles. It lags behind the speed, so it is compared with its highest level at any point.
    private const double AmountFactor = 1.25;

    // A line near the end of its band may cross it within one point.
    private const double Blur = 0.02;

    private readonly DetectorSettings _settings;
    private readonly OperatingPoints _points;
    private readonly CheckAlarms _alarm;
    private readonly int[] _runs;
    private List<(UsualRange Range, double Limit, double Share)> _judged = [];
    private int _calm;
    private bool _mayBegin;
    private bool _isStanding;

    /// <param name="memory">The stored state; null for none.</param>
    public RiseRule(DetectorSettings settings, OperatingPoints points, PointMemory? memory, TimeSpan now)
    {
        _settings = settings;
        _points = points;
        _alarm = new(settings.WithAllChecks(), IsChosen ? memory?.Alarm ?? [] : [], now);
        _runs = memory?.Runs ?? new int[points.Kinds.Length];
        _calm = Alarm.IsConditionMet ? 0 : InRow;
    }

    /// <summary>The timers of its alarm.</summary>
    public HeldState Alarm => _alarm[Check.Range];

    /// <summary>True if a value has risen in the last window that it has judged.</summary>
    public bool HasRisen => _calm == 0;

    /// <summary>The highest amplitude of the last window as a fraction of its limit; null if it has judged none.</summary>
    public double? OfLimit => _judged is [var highest, ..] ? highest.Share : null;

    /// <summary>The values that have risen, the furthest first, each with its limit.</summary>
    public IEnumerable<(UsualRange Range, double Limit)> Risen =>
        _judged.TakeWhile(static one => one.Share > 1).Select(static one => (one.Range, one.Limit));

    private bool IsChosen => _settings.Checks.Has(Check.Range) || _settings.Checks.Has(Check.Record);

    /// <param name="at">The operating point of the last window.</param>
    public Assessment Assess(float[] at) =>
        _alarm.Assess() with
        {
            Reasons = Alarm.IsOn
                ? (HasRisen ? ReasonCodes.Rise : default) | (_points.IsStanding(at) ? ReasonCodes.Standstill : default)
                : default,
        };

    /// <summary>True once it knows a day of the machine.</summary>
    /// <param name="age">How long the device has been watched.</param>
    public bool IsReady(TimeSpan age) => IsChosen && age >= _settings.Day && _points.Windows >= HistorySpan.FewestRows;

    /// <summary>True if a value of this window has risen. It changes nothing.</summary>
    public bool Finds(float[] window, float[] at) => Judge(window, at) is [{ Share: > 1 }, ..];

    /// <summary>Judges a window. A calm standstill does not show that a rise of the running machine is over.</summary>
    /// <param name="mayBegin">False while the checks judge, and find nothing. They know the machine better.</param>
    public void Take(float[] window, float[] at, bool mayBegin)
    {
        var isStanding = _points.IsStanding(at);
        if ((!isStanding || _isStanding || Finds(window, at)) && Review(window, at))
        {
            _isStanding = isStanding;
            var risen = Risen.Select(static one => one.Range.Value).ToHashSet();
            for (var value = 0; value < _runs.Length; value++)
            {
                _runs[value] = risen.Contains(value) ? Math.Min(_runs[value] + 1, InRow) : 0;
            }

            _calm = risen.Count > 0 ? 0 : Math.Min(_calm + 1, InRow);
            _mayBegin = mayBegin;
        }
    }

    /// <summary>Finds the reasons of a window without counting it. Returns false if it cannot be judged.</summary>
    public bool Review(float[] window, float[] at)
    {
        if (Judge(window, at) is not [_, ..] judged)
        {
            return false;
        }

        _judged = judged;
        return true;
    }

    /// <summary>Advances the timers.</summary>
    /// <param name="isJudged">False while no present window is known.</param>
    /// <param name="step">The usual time between windows.</param>
    public void Tick(bool isJudged, TimeSpan step, TimeSpan now)
    {
        if (_alarm.IsSuspended && isJudged)
        {
            _alarm.Resume(_ => _calm < InRow, now);
        }

        var isMet = Alarm.IsOn ? _calm < InRow : (_mayBegin || Alarm.IsConditionMet) && _runs.Contains(InRow);
        _alarm.Update(Check.Range, isJudged && isMet, step, now);
    }

    /// <summary>Suspends the alarm for a silence.</summary>
    public void Suspend(TimeSpan now) => _alarm.Suspend(now);

    /// <summary>Ends the alarm. Only new windows can raise it again.</summary>
    public void Clear()
    {
        _alarm.Clear();
        Array.Clear(_runs);
        _judged = [];
        _calm = InRow;
    }

    /// <summary>The state to store for a restart; null without operating points.</summary>
    public PointMemory? Save(TimeSpan now) =>
        _points.Save() is { } memory ? memory with { Alarm = _alarm.Save(now), Runs = [.. _runs] } : null;

    private List<(UsualRange Range, double Limit, double Share)> Judge(float[] window, float[] at)
    {
        List<(UsualRange Range, double Limit, double Share)> judged = [];
        if (OperatingPoints.IsMissing(at) || _points.Nearest(at) is not { } near)
        {
            return judged;
        }

        var allowed = _points.Allowance(near, at);
        var pace = _points.IsStanding(at) ? 1 : _points.Pace(near, at);
        var commonest = _points.Commonest ?? near;
        foreach (var (value, kind) in _points.Kinds.Take(window.Length).Index())
        {
            var isAmount = kind.Scale == Scale.Amount;
            var usual = isAmount ? _points.HighestLevelOf(value) : UsualLevel(near, value, pace);
            var deviation = Math.Max(near.DeviationOf(value), commonest.DeviationOf(value));
            var limit = kind.Times(
                Math.Max(kind.Times(usual, isAmount ? AmountFactor : Factor), usual + (OperatingPoints.Deviations * deviation)),
                allowed
            );
            if (kind.Factor(kind.LevelOf(window[value]), limit) is not double.NaN and var share)
            {
                var range = new UsualRange(
                    value,
                    window[value],
                    kind.ValueOf(usual - (2 * deviation)),
                    kind.ValueOf(usual + (2 * deviation)),
                    null
                );
                judged.Add((range, kind.ValueOf(limit), share));
            }
        }

        judged.Sort(static (one, other) => other.Share.CompareTo(one.Share));
        return judged;
    }

    // The lines of a spectrum move with the speed, and its resonances do not. So a band is also compared with those that move into it.
    private double UsualLevel(OperatingPoint point, int value, double pace)
    {
        var level = _points.LevelOf(point, value);
        if (_points.Kinds[value].Band is { } band)
        {
            var last = Math.Min((band + 1) / pace * (1 + Blur), WindowSpec.SpectrumBands - 1);
            for (var other = (int)Math.Min(band / pace * (1 - Blur), last); other <= last; other++)
            {
                level = double.MaxNumber(level, _points.LevelOf(point, value - band + other));
            }
        }

        return level;
    }
}
