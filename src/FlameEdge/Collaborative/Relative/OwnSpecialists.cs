using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Extracts a site's own specialists, and renews them when their rows have changed enough. Not thread-safe.</summary>
/// <param name="setup">The site.</param>
/// <param name="cut">Makes a specialist.</param>
/// <param name="devices">Has the rows and the usual windows.</param>
/// <param name="time">The clock.</param>
internal sealed class OwnSpecialists(SiteSetup setup, RelativeCut cut, RelativeDevices devices, TimeProvider time)
{
    // An extraction takes some milliseconds, and every window may have a label. So this share of the rows must change first.
    private const double ChangedPart = 0.5;
    private static readonly TimeSpan s_lasts = TimeSpan.FromDays(1);
    private readonly Basis?[] _bases = new Basis?[setup.Classes.Count];
    private readonly int[] _newRows = new int[setup.Classes.Count];

    /// <summary>Notes one more row of a class; true if that is enough for a new cut.</summary>
    public bool NoteRow(int label) => ++_newRows[label] >= ChangedPart * (_bases[label]?.Rows ?? 0);

    /// <summary>Lets a class be cut again.</summary>
    public void Outdate(int label) => _bases[label] = null;

    /// <summary>Cuts the specialists that are due; true if one has changed.</summary>
    public bool Renew(IReadOnlyList<RelativeClass> classes)
    {
        var rows = classes.Select((_, label) => label == 0 ? [] : devices.Usable(label)).ToArray();
        var knownClasses = rows.Count(static found => found.Count > 0);
        var hasChanged = false;
        foreach (var (label, found) in rows.Index())
        {
            var basis = new Basis(
                found.Count,
                TrustedOf(found).Sum(static device => device.Usual.Count),
                knownClasses,
                time.GetTimestamp()
            );
            if (found.Count == 0 ? classes[label].Own is not null : IsDue(label, basis))
            {
                classes[label].Own = found.Count == 0 ? null : cut.Cut(setup.LabelIds[label], RowsFor(label, rows), setup.Seed);
                _bases[label] = found.Count == 0 ? null : basis;
                _newRows[label] = 0;
                hasChanged = true;
            }
        }

        return hasChanged;
    }

    private bool IsDue(int label, Basis now) =>
        _bases[label] is not { } before
        || now.Classes != before.Classes
        || Math.Max(_newRows[label], Math.Abs(now.Rows - before.Rows)) >= ChangedPart * before.Rows
        || Math.Abs(now.Usual - before.Usual) >= ChangedPart * before.Usual
        || time.GetElapsedTime(before.At) >= s_lasts;

    private IEnumerable<(string Device, IReadOnlyList<float[]> Usual)> TrustedOf(IEnumerable<(string Device, float[] Values)> rows) =>
        // not null: the rows are usable
        rows.Select(static row => row.Device)
            .Distinct(StringComparer.Ordinal)
            .Select(device => (device, devices.UsualOf(device)!.Trusted));

    // Each row is measured against its own device.
    private VariedRows RowsFor(int label, IReadOnlyList<(string Device, float[] Values)>[] rows)
    {
        var scales = TrustedOf(rows.SelectMany(static found => found))
            .ToDictionary(static device => device.Device, static device => new OwnScale(device.Usual), StringComparer.Ordinal);
        float[][] usual = [.. TrustedOf(rows[label]).SelectMany(device => scales[device.Device].Apply(device.Usual))];
        var known = rows.Where((_, other) => other != label).SelectMany(static found => found);
        return new([.. rows[label].Select(Relative)], Quantiles.Thinned(usual, UsualWindow.MaxCount), [.. known.Select(Relative)]);

        float[] Relative((string Device, float[] Values) row) => scales[row.Device].Apply(row.Values.AsSpan());
    }

    // What a specialist was cut from: rows of its class, usual windows, and classes with rows.
    private sealed record Basis(int Rows, int Usual, int Classes, long At);
}
