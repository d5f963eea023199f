using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>A site's own and borrowed specialists for one class, with people's corrections of their alarms.</summary>
internal sealed class RelativeClass
{
    private const int MaxCorrected = 40;
    private readonly Dictionary<string, IReadOnlyList<float[]>> _corrected = new(StringComparer.Ordinal);

    /// <summary>The specialist from the site's own rows; null for none.</summary>
    public RelativeSpecialist? Own { get; set; }

    /// <summary>The specialist that neighbours get; null for none. Unlike <see cref="Own"/>, it knows no class below the floor.</summary>
    public RelativeSpecialist? Lent { get; set; }

    /// <summary>A neighbour's specialist; null for none.</summary>
    public RelativeSpecialist? Borrowed { get; set; }

    /// <summary>How often people have marked an alarm of the borrowed specialist as usual.</summary>
    public int FalseAlarms { get; set; }

    /// <summary>True if there is a specialist.</summary>
    public bool HasAny => Own is not null || Borrowed is not null;

    /// <summary>True if a relative row lies within the range of one of the specialists.</summary>
    public bool Covers(float[] row) => Own?.Covers(row) == true || Borrowed?.Covers(row) == true;

    /// <summary>A device's windows on which a specialist fired, and which people have marked as not of this class.</summary>
    public IReadOnlyList<float[]> CorrectedAt(string device) => _corrected.GetValueOrDefault(device) ?? [];

    /// <summary>Replaces a device's corrected windows. An empty list removes them.</summary>
    public void Correct(string device, IReadOnlyList<float[]> windows)
    {
        _corrected.Remove(device);
        if (windows.Count > 0)
        {
            _corrected[device] = Quantiles.Thinned(windows, MaxCorrected);
        }
    }

    /// <summary>Writes people's corrections, without the specialists.</summary>
    public void Write(SnapshotWriter writer)
    {
        writer.Whole(FalseAlarms);
        writer.Items(_corrected, device =>
        {
            writer.Text(device.Key);
            writer.Items(device.Value, window => writer.Floats(window));
        });
    }

    /// <summary>Reads back what <see cref="Write"/> wrote.</summary>
    public void Read(SnapshotReader reader, int width)
    {
        FalseAlarms = reader.Whole();
        foreach (var device in reader.Items(reader.Text))
        {
            float[][] windows = [.. reader.Items(reader.Floats)];
            SnapshotReader.Require(Array.TrueForAll(windows, window => window.Length == width), "its rows have other values");
            Correct(device, windows);
        }
    }
}
