using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Whether a device behaves as it usually does.</summary>
internal sealed class UsualWatch
{
    private const int MostReasons = 3;
    private const int FewestDigits = 4;
    private readonly MonitorTerms terms;
    private readonly UsualBehaviour usual;
    private readonly HeldState unusual;
    private float[] window;
    private Judgement? judged;

    // False from a start until a window, silence or an answer: so long the device counts as it did before the start.
    private bool hasNews;

    // Until a model is open they are those of an earlier run.
    private string[] differences;

    /// <param name="terms">What the device is watched for.</param>
    /// <param name="memory">What an earlier run knew; null for a new device.</param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public UsualWatch(MonitorTerms terms, DeviceMemory? memory, TimeSpan now)
    {
        this.terms = terms;
        differences = memory?.Usual?.Differences ?? [];
        var settings = new DetectorSettings { FalseAlarmsPerWeek = terms.FalseAlarmsPerWeek, RaiseAfter = terms.RaiseAfter };
        usual = new(settings, terms.Values.Count + differences.Length, memory?.Usual);
        var last = memory?.Unusual ?? new(memory?.Alarm?.Kind == "unusual" ? HeldMemory.On : null);
        unusual = HeldState.Of(terms.RaiseAfter, terms.ClearAfter, last.Held, now);
        window = last.Window ?? [];
        judged = usual.Judge(window);
    }

    /// <summary>True where unusual behaviour has lasted.</summary>
    public bool IsOn => unusual.IsOn;

    /// <summary>How unusual the last window was: 1 is the limit; null while that is not known.</summary>
    public double? OfLimit => judged?.OfLimit;

    /// <inheritdoc cref="HeldState.ChangingSince"/>
    public TimeSpan? ChangingSince => unusual.ChangingSince;

    /// <summary>True while windows are above a settled limit, and during the alarm that follows.</summary>
    public bool IsInDoubt => usual.IsSettled && (IsOn || unusual.IsSo);

    /// <summary>Judges these values too from now on, which follow those of a window.</summary>
    /// <param name="names">What they are called.</param>
    /// <param name="age">How long the device has been watched. Where a value is new, the limit for alarms is learned anew: it does not know how far that one may be out.</param>
    public void Compare(IReadOnlyList<string> names, TimeSpan age)
    {
        if (!names.SequenceEqual(differences))
        {
            usual.Change(terms.Values.Count, terms.Values.Count + names.Count, names.Except(differences).Any() ? age : null);
            differences = [.. names];
        }
    }

    /// <summary>Judges a window.</summary>
    /// <param name="features">Its values.</param>
    /// <param name="age">How long the device has been watched.</param>
    /// <param name="hasClassAlarm">True under an alarm for a class: such a window does not raise the limit.</param>
    public void Take(float[] features, TimeSpan age, bool hasClassAlarm)
    {
        window = features;
        hasNews = true;
        judged = usual.Judge(features);
        if (judged is { } found && !hasClassAlarm && usual.HasRange)
        {
            usual.Count(found.Score, age, unusual.IsOn);
        }
    }

    /// <summary>The last window no longer shows how the device is.</summary>
    public void Drop()
    {
        judged = null;
        hasNews = true;
    }

    /// <summary>Looks at the clock of <see cref="DeviceClock.Seen"/>.</summary>
    public void Tick(TimeSpan now) => unusual.Update(hasNews ? judged?.OfLimit > 1 : unusual.IsSo, now);

    /// <summary>How long it has been unusual.</summary>
    public TimeSpan Lasted(TimeSpan now) => now - (unusual.Since ?? now);

    /// <inheritdoc cref="UsualBehaviour.Learn"/>
    public void Learn(IReadOnlyList<HistoryRow> rows, TimeSpan age) =>
        usual.Learn(differences.Length == 0 ? rows : [.. rows.Select(row => row with { Values = Whole(row.Values) })], age);

    /// <inheritdoc cref="UsualBehaviour.UntilSettling"/>
    public TimeSpan? UntilSettling(TimeSpan age) => usual.UntilSettling(age);

    /// <summary>A person, or the time that was set, calls some windows usual or unusual; null says nothing about that.</summary>
    public void Judge(IReadOnlyList<float[]> windows, bool? isUsual)
    {
        windows = [.. windows.Select(Whole)];

        // What is usual already needs no mode of its own.
        if (isUsual == true && windows.Any(shown => usual.Judge(shown) is not { Score: <= 1 }))
        {
            usual.Accept(windows);
        }
        else if (isUsual == false)
        {
            usual.Reject(windows);
        }

        judged = judged is null ? null : usual.Judge(window);
        hasNews |= isUsual == true;
    }

    /// <summary>What is usual for each value, in the mode that the last window was in.</summary>
    /// <remarks>None on the first day, before <see cref="UsualBehaviour.FewestForRange"/> windows are learned.</remarks>
    public IReadOnlyList<UsualRange> Ranges() =>
        usual.Limit is null && usual.Windows < UsualBehaviour.FewestForRange ? [] : usual.Ranges(window);

    /// <summary>The values that are furthest from what is usual, the furthest first.</summary>
    public IReadOnlyList<LiveReason> Reasons() =>
        [.. Ranges().Where(static range => range.Is < range.Low || range.Is > range.High)
            .OrderByDescending(DistanceOf).Take(MostReasons).Select(ReasonOf)];

    /// <summary>What is usual for each value, and what would raise an alarm now.</summary>
    public IReadOnlyList<LiveReason> Limits() => [.. Ranges().Select(ReasonOf)];

    /// <summary>What must be known after a restart.</summary>
    public (UsualMemory Learned, UnusualMemory Last) Save(TimeSpan now) =>
        (usual.Save() with { Differences = differences.Length == 0 ? null : differences },
            new(unusual.Save(now), judged is null ? null : window));

    // Without a model the last values are missing.
    private float[] Whole(float[] shown)
    {
        var missing = terms.Values.Count + differences.Length - shown.Length;
        return missing <= 0 ? shown : [.. shown, .. Enumerable.Repeat(float.NaN, missing)];
    }

    private static double DistanceOf(UsualRange range) => Math.Max(range.Low - range.Is, range.Is - range.High) / Math.Max(range.High - range.Low, double.Epsilon);

    private LiveReason ReasonOf(UsualRange range)
    {
        var name = range.Value < terms.Values.Count ? terms.Values[range.Value] : differences[range.Value - terms.Values.Count];
        var digits = NumberWords.DigitsFor(FewestDigits, range.Is, range.Low, range.High);
        return new(name, Shown(range.Is), [Shown(range.Low) ?? 0, Shown(range.High) ?? 0])
        {
            AlarmAbove = Shown(range.AlarmAbove),
            AlarmBelow = Shown(range.AlarmBelow),
        };

        double? Shown(double? value) => NumberWords.Round(value, digits);
    }
}
