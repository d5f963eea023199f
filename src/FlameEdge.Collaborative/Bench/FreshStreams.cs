using FlameEdge.Collaborative.Bench.Making;
using FlameEdge.Collaborative.Stored;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Generates streams from seeds and a folder of data files.</summary>
internal sealed class FreshStreams(string data, IReadOnlyList<int> seeds) : IStreamSource
{
    private readonly Dictionary<int, StreamMaker> _makers = [];
    private StreamRows? _files;
    private string? _loaded;

    /// <inheritdoc/>
    public IReadOnlyList<string> Datasets => [.. DatasetCard.All.Select(card => card.Name)];

    /// <inheritdoc/>
    public IReadOnlyList<string> Workloads(string dataset) => Schedule.Workloads;

    /// <inheritdoc/>
    public IReadOnlyList<SeedStream> Seeds(string dataset, string workload, CancellationToken cancellationToken = default)
    {
        var card = DatasetCard.All.FirstOrDefault(card => card.Name == dataset)
            ?? throw new ArgumentException($"there is no dataset '{dataset}'; use one of {string.Join(", ", Datasets)}", nameof(dataset));
        return [.. seeds.Select(seed => Seed(card, workload, seed, cancellationToken))];
    }

    private SeedStream Seed(DatasetCard card, string workload, int seed, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Open(card);
        if (!_makers.TryGetValue(seed, out var maker))
        {
            _makers[seed] = maker = new StreamMaker(
                card,
                _files ?? StreamRows.Load(data, card.Name, card.Files, card.Classes, StreamMaker.DrawnFrom(seed)),
                seed
            );
        }

        return new SeedStream(seed, new StreamData(maker.Base(workload), maker.Rows), maker.Workload(workload));
    }

    // Files are read once for all seeds. Generated rows differ for each seed.
    private void Open(DatasetCard card)
    {
        if (_loaded == card.Name)
        {
            return;
        }

        _makers.Clear();
        _files = card.Files.Count == 0 ? null : StreamRows.Load(data, card.Name, card.Files, card.Classes, seed: 0);
        _loaded = card.Name;
    }
}
