using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Detecting.Points;

namespace FlameEdge.Live.Devices;

/// <summary>Chooses the values that an alarm or a question names.</summary>
/// <param name="names">The values of a window.</param>
/// <param name="ranges">Their usual ranges, from the check <c>range</c>.</param>
/// <param name="daily">The other checks; null for none.</param>
internal sealed class AlarmReasons(MonitorRules terms, string[] names, IReadOnlyList<UsualRange> ranges, DailyChecks? daily)
{
    private const int MaxReasons = 3;
    private const int FewestDigits = 4;

    // A value whose usual range spans more than this factor may also jump by 10 or 100 without a change of its unit.
    private const double Steady = 3;

    /// <summary>The last window without a sign of an alarm; empty if it is not known.</summary>
    public float[] Sound { get; init; } = [];

    /// <inheritdoc cref="JudgedWindows.Back"/>
    public Func<int, double, double> Back { get; init; } = static (_, number) => number;

    /// <inheritdoc cref="RiseRule.Risen"/>
    public IReadOnlyList<(UsualRange Range, double Limit)> Risen { get; init; } = [];

    /// <summary>The fields that have just become gross, as bits. They come first.</summary>
    public ulong Joined { get; init; }

    /// <summary>The gross change that holds the alarm; null for none.</summary>
    public UsualRange? Held { get; init; }

    /// <summary>True if the checks have found something new beside the held change. That then comes first.</summary>
    public bool IsBesideHeld { get; init; }

    /// <summary>Up to three different values: first the most deviating value of each active check, then the next ones.</summary>
    /// <param name="on">The checks that are on.</param>
    /// <param name="begun">The checks that have just gone on. They come first.</param>
    public IReadOnlyList<LiveReason> Of(CheckSet on, CheckSet begun)
    {
        // `range` is sorted forward, because the usual range is more informative than the bands.
        var checks = on.Each().OrderByDescending(begun.Has).ThenBy(static check => check == Check.Range ? Check.Relation : check);
        var found = checks.SelectMany(check => FindingsOf(check).Take(MaxReasons).Index()).OrderBy(static one => one.Index).ToList();
        var chosen = found.Count > 0 ? found.Select(static one => one.Item) : FindingsOf(Check.Range);
        if (found is [{ Item: { Check: Check.Relation } blamed }, ..] && IsInRange(blamed.Value))
        {
            // A wrong value spoils the predictions of the healthy ones.
            chosen = FindingsOf(Check.Range).Where(static own => own.Is > own.AlarmAbove || own.Is < own.AlarmBelow).Take(1).Concat(chosen);
        }

        if (on.Has(Check.Drift))
        {
            chosen = chosen.Take(1).Concat(FindingsOf(Check.Drift)).Concat(chosen);
        }

        if (Joined != 0 && daily?.Bands.Findings(Check.Record, Joined).ToList() is { } joined)
        {
            chosen = chosen.Concat(joined).OrderByDescending(one => joined.Exists(gross => gross.Value == one.Value));
        }

        List<LiveReason> reasons = [.. chosen.DistinctBy(static finding => finding.Value).Take(MaxReasons).Select(ReasonOf)];
        if (found.Count == 0 && Risen.Count > 0)
        {
            reasons =
            [
                .. Risen
                    .Take(MaxReasons)
                    .Select(one => Shown(FindingOf(one.Range) with { AlarmAbove = one.Limit }) with { Check = RiseRule.Name }),
            ];
        }

        if (Held is { } held)
        {
            reasons.RemoveAll(reason => reason.Value == names[held.Value]);
            reasons.Insert(Math.Min(IsBesideHeld ? 1 : 0, reasons.Count), ReasonOf(FindingOf(held)) with { Check = LevelHold.Name });
        }

        return [.. reasons.Take(MaxReasons)];
    }

    /// <summary>The values that are beyond the limit of an active check. A check without such limits gives its first value.</summary>
    public IEnumerable<Finding> Beyond(CheckSet on) =>
        on.Each()
            .SelectMany(check =>
                FindingsOf(check)
                    .Where(
                        static (one, place) => (place == 0 && one.AlarmAbove is null) || one.Is > one.AlarmAbove || one.Is < one.AlarmBelow
                    )
            )
            .Where(static one => double.IsFinite(one.Is));

    /// <summary>Each value with its usual range.</summary>
    public IReadOnlyList<LiveReason> Limits() => [.. ranges.Select(FindingOf).Select(ReasonOf)];

    /// <summary>How far a value is outside its usual range, in widths of that range. Negative inside it.</summary>
    public static double DistanceOf(UsualRange range) =>
        Math.Max(range.Low - range.Is, range.Is - range.High) / Math.Max(range.High - range.Low, double.Epsilon);

    // A machine that starts or stops may change by such a factor too, but it stays within its band.
    private string UnitOf(Finding finding) =>
        finding.Check is Check.Range or Check.Record or Check.Far
        && ValueChoice.FieldOf(finding.Value) != finding.Value
        && daily?.Bands.BandOf(finding.Value) is var (middle, half)
        && Math.Abs(finding.Is - middle) > half
        && finding.High < Steady * finding.Low
        && Array.IndexOf(names, finding.Value) is >= 0 and var place
        && place < Sound.Length
            ? UnitChange.WordsOf(Sound[place], finding.Is)
            : string.Empty;

    private bool IsInRange(string value) =>
        ranges.Any(range => names[range.Value] == value && range.Is <= range.AlarmAbove && range.Is >= range.AlarmBelow);

    /// <summary>A finding as people and programs get it.</summary>
    public LiveReason ReasonOf(Finding finding)
    {
        var place = Array.IndexOf(names, finding.Value);
        var here = finding with
        {
            Is = Back(place, finding.Is),
            Low = Back(place, finding.Low),
            High = Back(place, finding.High),
            Expected = Here(finding.Expected),
            AlarmAbove = Here(finding.AlarmAbove),
            AlarmBelow = Here(finding.AlarmBelow),
        };
        var reason = Shown(here);
        return UnitOf(finding) is [_, ..] unit ? reason with { Text = AlarmWords.Reason(reason) + unit } : reason;

        double? Here(double? number) => number is { } known ? Back(place, known) : null;
    }

    private LiveReason Shown(Finding finding)
    {
        var digits = NumberWords.DigitsFor(FewestDigits, finding.Is, finding.Low, finding.High);
        var reason = new LiveReason(finding.Value, Rounded(finding.Is), [Rounded(finding.Low) ?? 0, Rounded(finding.High) ?? 0])
        {
            Check = CheckSet.NameOf(finding.Check),
            Expected = Rounded(finding.Expected),
            Text = FindingWords.Of(finding, terms),
            AlarmAbove = Rounded(finding.AlarmAbove),
            AlarmBelow = Rounded(finding.AlarmBelow),
        };
        return AlarmWords.Named(reason, terms);

        double? Rounded(double? value) => NumberWords.Round(value, digits);
    }

    private IEnumerable<Finding> FindingsOf(Check check) =>
        check switch
        {
            Check.Range => ranges.Where(static range => DistanceOf(range) > 0).OrderByDescending(DistanceOf).Select(FindingOf),
            Check.Stuck => daily?.Findings(check).Select(WithRange) ?? [],
            _ => daily?.Findings(check) ?? [],
        };

    private Finding FindingOf(UsualRange range) =>
        new(Check.Range, names[range.Value], range.Is, range.Low, range.High)
        {
            AlarmAbove = range.AlarmAbove,
            AlarmBelow = range.AlarmBelow,
        };

    // A value that is stuck has no range of its own.
    private Finding WithRange(Finding stuck) =>
        ranges.Where(range => names[range.Value] == stuck.Value).ToList() is [var usual, ..]
            ? stuck with
            {
                Low = usual.Low,
                High = usual.High,
            }
            : stuck;
}
