using FlameEdge.Live.Detecting;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Anomalies;

/// <summary>What is normal for one device. It is fitted to the device's history, and stored. Not thread-safe.</summary>
/// <param name="names">The first <see cref="Names"/>.</param>
/// <param name="detectors">They compare windows with the baseline, and each keeps a part of it.</param>
internal sealed class Baseline(MonitorRules terms, string[] names, UsualBehaviour range, DetectorEnsemble detectors)
{
    /// <summary>The judged values of a window, and then the differences from a model's predictions.</summary>
    /// <remarks>Until a model is open, the differences are those of an earlier run.</remarks>
    public string[] Names { get; private set; } = names;

    /// <summary>The operating modes and the threshold of the check <c>range</c>.</summary>
    public UsualBehaviour Range => range;

    public WindowComparer Comparer { get; } = new(detectors.Windows, range);

    /// <inheritdoc cref="WindowComparer.Ranges"/>
    public IReadOnlyList<UsualRange> Ranges => Comparer.Ranges(detectors.Latest.Values);

    /// <summary>True until the check <c>range</c> has its threshold, or a rise can be found.</summary>
    public bool IsLearning => range.Limit is null && !detectors.Windows.IsReady;

    /// <summary>The age at which <c>range</c> is expected to have its threshold. Zero if the history never holds enough windows.</summary>
    public TimeSpan LearnedAt =>
        detectors.Step * (HistorySpan.FewestRows - 1) > LiveHistory.Remembered ? TimeSpan.Zero : range.Days.ExpectedAt(detectors.Step);

    /// <summary>True while windows are above a settled threshold, and during the alarm that follows. A fit should wait then.</summary>
    public bool IsInDoubt => range.Days.IsSettled && detectors.Checks.Rule.IsInDoubt;

    private JudgedValues Judged => detectors.Windows.Values;

    private string[] Differences => Names.Length == Judged.Names.Count ? [] : Names[Judged.Names.Count..];

    /// <summary>Also checks these differences from a model's predictions, which are appended to the values of a window.</summary>
    /// <param name="age">How long the device has been watched. With a new value, <c>range</c> learns its threshold anew.</param>
    public void Compare(IReadOnlyList<string> differences, TimeSpan age)
    {
        if (!differences.SequenceEqual(Differences))
        {
            var kept = Judged.Names.Count;
            range.Change(kept, kept + differences.Count, differences.Except(Differences).Any() ? age : null);
            detectors.Hold.Change(kept, kept + differences.Count);
            Names = [.. Judged.Names, .. differences];
            detectors.Checks.Change(Names, terms.Form.Sampling);
        }
    }

    /// <inheritdoc cref="UsualBehaviour.Learn"/>
    public void Fit(IReadOnlyList<HistoryRow> rows, TimeSpan age)
    {
        // The history lacks the work of a machine that is gross in each shift. Its modes must not forget that.
        if (!detectors.Hold.Held.Any())
        {
            range.Learn(ForFit(rows), age);
            detectors.Hold.Follow(detectors.Latest.Values, age);
        }
    }

    /// <summary>The state to restore after a restart, apart from that of the daily checks.</summary>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public UsualMemory Save(TimeSpan now) =>
        range.Save() with
        {
            Values = [.. terms.Values],
            Judged = Judged.Some,
            Differences = Differences is [_, ..] differences ? differences : null,
            Homes = detectors.Hold.Homes.With(Names.Length, Names.Length),
            Hold = detectors.Hold.Save(now),
            Points = detectors.Rise.Save(now),
        };

    private static bool HasValue(float[] window) => window is [not float.NaN, ..] || window.AsSpan().ContainsAnyExcept(float.NaN);

    // A week has 10 080 rows, and most devices need none of them changed.
    private IReadOnlyList<HistoryRow> ForFit(IReadOnlyList<HistoryRow> rows)
    {
        var isReady = !detectors.Windows.Converts && detectors.Checks.Levels?.Spikes.HasSeenAny != true;
        return isReady && rows.All(row => row.Values.Length >= range.ValueCount && HasValue(row.Values))
            ? rows
            : [.. rows.Select(ForFit).Where(static row => HasValue(row.Values))];
    }

    private HistoryRow ForFit(HistoryRow row)
    {
        var whole = Comparer.Whole(detectors.Windows.Of(row.Values));
        var values = detectors.Checks.Levels?.Spikes.Without(whole) ?? whole;
        return values == row.Values ? row : row with { Values = values };
    }
}
