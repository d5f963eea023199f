using System.Globalization;
using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>Whether a device behaves as it usually does.</summary>
internal sealed class UsualWatch(MonitorTerms terms, UsualMemory? memory, TimeSpan? unusualSince)
{
    /// <summary>A range of fewer windows is far too narrow.</summary>
    public const int FewestForRange = 30;

    private const int MostReasons = 3;
    private readonly UsualBehaviour usual = new(new() { FalseAlarmsPerWeek = terms.FalseAlarmsPerWeek, RaiseAfter = terms.RaiseAfter }, terms.Values.Count + (memory?.Differences?.Length ?? 0), memory);
    private readonly HeldState unusual = new(terms.RaiseAfter, terms.ClearAfter, unusualSince);
    private float[] window = [];
    private Judgement? judged;

    // Until a model is open they are those of an earlier run.
    private string[] differences = memory?.Differences ?? [];

    /// <summary>True where unusual behaviour has lasted.</summary>
    public bool IsOn => unusual.IsOn;

    /// <summary>How unusual the last window was: 1 is the limit; null while that is not known.</summary>
    public double? OfLimit => judged?.OfLimit;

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
        judged = usual.Judge(features);
        if (judged is { } found && !hasClassAlarm)
        {
            usual.Count(found.Score, age, unusual.IsOn);
        }
    }

    /// <summary>Looks at the clock. A device that sends nothing shows nothing unusual.</summary>
    public void Tick(TimeSpan now, bool isSilent)
    {
        judged = isSilent ? null : judged;
        unusual.Update(judged?.OfLimit > 1, now);
    }

    /// <summary>How long it has been unusual.</summary>
    public TimeSpan Lasted(TimeSpan now) => now - (unusual.Since ?? now);

    /// <summary>Learns what is usual from the history.</summary>
    public void Fit(IReadOnlyList<float[]> history) => usual.Fit([.. history.Select(Whole)]);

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

        judged = window.Length == 0 ? null : usual.Judge(window);
    }

    /// <summary>What is usual for each value, in the mode that the last window was in.</summary>
    /// <remarks>None on the first day, before <see cref="FewestForRange"/> windows are learned.</remarks>
    public IReadOnlyList<UsualRange> Ranges() => usual.Limit is null && usual.Windows < FewestForRange ? [] : usual.Ranges(window);

    /// <summary>The values that are furthest from what is usual, the furthest first.</summary>
    public IReadOnlyList<LiveReason> Reasons() =>
        [.. Ranges().Where(static range => range.Is < range.Low || range.Is > range.High)
            .OrderByDescending(DistanceOf).Take(MostReasons).Select(ReasonOf)];

    /// <summary>What is usual for each value, and what would raise an alarm now.</summary>
    public IReadOnlyList<LiveReason> Limits() => [.. Ranges().Select(ReasonOf)];

    /// <summary>A value outside what is usual, in words.</summary>
    public static string Words(LiveReason reason) =>
        string.Create(CultureInfo.InvariantCulture, $"{reason.Value} is {reason.Is:G3}, usually {reason.Usual[0]:G3} to {reason.Usual[1]:G3}");

    /// <summary>What must be known after a restart.</summary>
    public UsualMemory Save() => usual.Save() with { Differences = differences.Length == 0 ? null : differences };

    // Without a model the last values are missing.
    private float[] Whole(float[] shown)
    {
        var missing = terms.Values.Count + differences.Length - shown.Length;
        return missing <= 0 ? shown : [.. shown, .. Enumerable.Repeat(float.NaN, missing)];
    }

    private static double DistanceOf(UsualRange range) => Math.Max(range.Low - range.Is, range.Is - range.High) / Math.Max(range.High - range.Low, double.Epsilon);

    private LiveReason ReasonOf(UsualRange range) => new(range.Value < terms.Values.Count ? terms.Values[range.Value] : differences[range.Value - terms.Values.Count], Shown(range.Is), [Shown(range.Low) ?? 0, Shown(range.High) ?? 0]) { AlarmAbove = Shown(range.AlarmAbove), AlarmBelow = Shown(range.AlarmBelow) };

    // People read four digits; JSON has no word for what is no number.
    private static double? Shown(double? value) =>
        value is { } number && double.IsFinite(number) ? double.Parse(number.ToString("G4", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture) : null;
}
