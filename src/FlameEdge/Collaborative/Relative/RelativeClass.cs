using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Relative;

/// <summary>What a site has for one class: its own specialist, a borrowed one, and what people have said of their alarms.</summary>
internal sealed class RelativeClass
{
    private const int MostCorrected = 40;
    private readonly Dictionary<string, IReadOnlyList<float[]>> _corrected = new(StringComparer.Ordinal);

    /// <summary>The specialist from the site's own rows; null for none.</summary>
    public RelativeSpecialist? Own { get; set; }

    /// <summary>A neighbour's specialist; null for none.</summary>
    public RelativeSpecialist? Borrowed { get; set; }

    /// <summary>How often people have called an alarm of the borrowed one usual.</summary>
    public int FalseAlarms { get; set; }

    /// <summary>True if there is a specialist.</summary>
    public bool HasAny => Own is not null || Borrowed is not null;

    /// <summary>Windows of a device that a specialist named, and that people say are not of this class.</summary>
    public IReadOnlyList<float[]> CorrectedAt(string device) => _corrected.GetValueOrDefault(device) ?? [];

    /// <summary>Takes such windows in the place of those before; none takes them back.</summary>
    public void Correct(string device, IReadOnlyList<float[]> windows)
    {
        _corrected.Remove(device);
        if (windows.Count > 0)
        {
            _corrected[device] = Quantiles.Thinned(windows, MostCorrected);
        }
    }

    /// <summary>Writes what people have said. Specialists are not part of it.</summary>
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
