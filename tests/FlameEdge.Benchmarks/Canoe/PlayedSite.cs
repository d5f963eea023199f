using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Relative;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>A site in a played file, with what is in it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Live">The whole.</param>
/// <param name="Site">The site that learns.</param>
/// <param name="Network">Its network.</param>
internal sealed record PlayedSite(string Name, LiveSite Live, Site Site, DenseNetwork Network)
{
    private const string Device = "all";
    private static readonly int[] s_hidden = [32];

    /// <summary>Its relative specialists; null for a site that is not live.</summary>
    public RelativeSpecialists? Relative { get; private init; }

    /// <summary>A site that has not learned yet; all of a seed begin with the same network.</summary>
    public static PlayedSite Make(LabelledStream stream, string name, int seed, int number, CanoeSettings settings)
    {
        var width = stream.Rows[0].Length;
        var setup = new SiteSetup
        {
            Name = name,
            Classes = stream.Classes,
            SampleShape = [width],
            Inputs = "live",
            Seed = (ulong)((seed * 10) + number + 1),
        };
        var network = DenseNetwork.Drawn((ulong)seed + 1, [width, .. s_hidden, stream.Classes.Count]);
        var site = new Site(setup, network, settings, TimeProvider.System);
        var relative = settings.IsLive ? new RelativeSpecialists(setup, new(s_hidden, settings.Extraction), TimeProvider.System) : null;
        relative?.Meet(Device);
        return new(name, new LiveSite(setup, site, relative?.Contest), site, network) { Relative = relative };
    }

    /// <summary>Names a row that has just come.</summary>
    public Naming See(float[] row) => Live.Name(row, Relative?.Name(Device, row));

    /// <summary>Learns rows [rows, features] whose labels have come.</summary>
    public void Learn(float[] samples, int[] labels, (Naming Naming, long Row)[] named)
    {
        Live.Learn(samples, labels, named);
        foreach (var (row, label) in samples.Chunk(Network.FeatureCount).Zip(labels))
        {
            Relative?.Add(label, new(Device, row));
        }

        if (Relative?.IsDue == true)
        {
            Relative.Review();
        }
    }
}
