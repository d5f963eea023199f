using FlameEdge.Collaborative.Streams;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Canoe.Paper;

/// <summary>One seed of the stream W1, as tests/tools/canoe_streams.py writes it. Site 0 is the target, and site 1 its helper.</summary>
internal sealed class PaperStream(string folder, int seed)
{
    public const int Sites = 5;
    public const int BatchRows = 16;
    public const int TargetBatches = 150;
    public const int HelperBatches = 450;
    public const int ChangedBatches = 120;

    private readonly Dictionary<string, Dataset> _loaded = [];

    public string Folder => folder;

    public int Seed => seed;

    public IReadOnlyList<int> SampleShape => Load("test").SampleShape;

    public int ClassCount => Math.Max(Load("site-0").ClassCount, Load("site-1").ClassCount);

    public TestRows Test =>
        field ??= new(Load("test").Features, Load("test").Labels.ToArray(), [.. Load("test").Labels.ToArray().Distinct()]);

    /// <summary>The two classes that appear at the change. The test rows begin with them.</summary>
    public IEnumerable<int> NewClasses => Test.Present.Take(2);

    /// <summary>The batch of a site, counted from the start of its stream.</summary>
    public Batch At(int site, int batch)
    {
        var rows = Load($"site-{site}");
        var width = BatchRows * rows.FeatureCount;
        return new(rows.Features.Slice(batch * width, width), rows.Labels.Slice(batch * BatchRows, BatchRows));
    }

    private Dataset Load(string name)
    {
        if (!_loaded.TryGetValue(name, out var rows))
        {
            var source = new SourceSpec { Format = "npz", Paths = [Path.Combine(folder, $"{name}.npz")] };
            _loaded[name] = rows = new DatasetLoader().Load(new DatasetSpec { Id = new(name), Source = source });
        }

        return rows;
    }
}
