using FlameEdge.Collaborative.Directory;
using FlameEdge.Parameters;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Extracts a site's own specialists, and renews them when their rows have changed enough. Not thread-safe.</summary>
/// <param name="cut">Extracts a specialist.</param>
/// <param name="devices">Provides the rows and the usual windows.</param>
internal sealed class OwnSpecialists(SiteSetup setup, RelativeCut cut, RelativeDevices devices, TimeProvider time)
{
    // An extraction takes some milliseconds, and every window may have a label. So this share of the rows must change first.
    private const double ChangedPart = 0.5;
    private static readonly TimeSpan s_lasts = TimeSpan.FromDays(1);
    private readonly Basis?[] _bases = new Basis?[setup.Classes.Count];
    private readonly int[] _newRows = new int[setup.Classes.Count];

    /// <summary>Counts a new row of a class. Returns true if there are enough new rows to extract the specialist again.</summary>
    public bool NoteRow(int label) => ++_newRows[label] >= ChangedPart * (_bases[label]?.Rows ?? 0);

    /// <summary>Marks the specialist of a class as due for a new extraction.</summary>
    public void Outdate(int label) => _bases[label] = null;

    /// <summary>Extracts the specialists that are due. Returns true if any has changed.</summary>
    public bool Renew(IReadOnlyList<RelativeClass> classes)
    {
        var rows = classes.Select((_, label) => label == 0 ? [] : devices.Usable(label)).ToArray();
        var knownClasses = rows.Count(static found => found.Count > 0);
        var hasChanged = false;
        foreach (var (label, found) in rows.Index())
        {
            var basis = new Basis(
                found.Count,
                ScalesOf(found).Sum(static scale => scale.Modes.Sum(static mode => mode.Windows.Count)),
                ScalesOf(found).Sum(static scale => scale.Modes.Count),
                knownClasses,
                time.GetTimestamp()
            );
            if (found.Count == 0 ? classes[label].Own is not null : IsDue(label, basis))
            {
                classes[label].Own = found.Count == 0 ? null : Cut(label, rows);
                classes[label].Lent = ToLend(classes[label].Own, label, rows);
                _bases[label] = found.Count == 0 ? null : basis;
                _newRows[label] = 0;
                hasChanged = true;
            }
        }

        return hasChanged;
    }

    // The rows of other classes are the specialist's counterexamples.
    private RelativeSpecialist? ToLend(RelativeSpecialist? own, int label, IReadOnlyList<(string Device, float[] Values)>[] rows) =>
        own is not { IsProven: true } || setup.Floor.Withholds(own.Rows) ? null
        : Array.Exists(rows, found => setup.Floor.Withholds(found.Count))
            ? Cut(label, Array.ConvertAll(rows, found => setup.Floor.Withholds(found.Count) ? [] : found))
        : own;

    private bool IsDue(int label, Basis now) =>
        _bases[label] is not { } before
        || now.Classes != before.Classes
        || now.Modes != before.Modes
        || setup.Floor.Withholds(now.Rows) != setup.Floor.Withholds(before.Rows)
        || Math.Max(_newRows[label], Math.Abs(now.Rows - before.Rows)) >= ChangedPart * before.Rows
        || Math.Abs(now.Usual - before.Usual) >= ChangedPart * before.Usual
        || time.GetElapsedTime(before.At) >= s_lasts;

    // The device of a usable row has usual windows, so UsualOf is not null.
    private ModeScale ScaleOf(string device) => devices.UsualOf(device)!.Scale;

    private IEnumerable<ModeScale> ScalesOf(IEnumerable<(string Device, float[] Values)> rows) =>
        rows.Select(static row => row.Device).Distinct(StringComparer.Ordinal).Select(ScaleOf);

    // Each row is measured against its own device.
    private RelativeSpecialist? Cut(int label, IReadOnlyList<(string Device, float[] Values)>[] rows)
    {
        var usual = Quantiles.Thinned([.. ScalesOf(rows[label]).SelectMany(static scale => scale.Usual)], UsualWindow.MaxCount);
        var known = rows.Where((_, other) => other != label).SelectMany(static found => found);
        float[][] fault = [.. rows[label].Select(Relative)];
        var varied = new VariedRows(fault, usual, [.. known.Select(Relative)])
        {
            HealthyChanges = [.. ScalesOf(rows[label]).SelectMany(scale => ModeDifferences.Of(scale, fault))],
        };
        var specialist = cut.Cut(setup.LabelIds[label], varied, setup.Seed);
        if (specialist is { Rows: >= RelativeHelp.FewestRows })
        {
            specialist.IsProven = cut.Separates(setup.LabelIds[label], AgainstAll(rows[label]), setup.Seed);
        }

        return specialist;

        float[] Relative((string Device, float[] Values) row) => ScaleOf(row.Device).Apply(row.Values.AsSpan());
    }

    // Against its first windows alone, any later time of a machine that warms up would pass for a fault.
    private VariedRows AgainstAll(IReadOnlyList<(string Device, float[] Values)> rows)
    {
        var byDevice = rows.GroupBy(static row => row.Device, static row => row.Values, StringComparer.Ordinal)
            .Select(marked =>
                (
                    Rows: marked,
                    Scale: new ModeScale(ScaleOf(marked.Key).With(devices.UsualOf(marked.Key)?.DoubtfulWithout([.. marked]) ?? []))
                )
            )
            .ToList();
        var usual = Quantiles.Thinned([.. byDevice.SelectMany(static one => one.Scale.Usual)], UsualWindow.MaxCount);
        return new([.. byDevice.SelectMany(static one => one.Scale.Apply(one.Rows))], usual, []);
    }

    // The counts at a specialist's extraction: rows of its class, usual windows, their modes, and classes with rows.
    private sealed record Basis(int Rows, int Usual, int Modes, int Classes, long At);
}
