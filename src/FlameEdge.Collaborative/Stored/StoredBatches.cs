using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Stored;

/// <summary>
/// The batches of one site of a stored stream. The site's own rows are the warm-up, and the workload's rows follow. If the workload has no
/// rows for the site, the site's own rows repeat.
/// </summary>
internal sealed class StoredBatches(StreamData data, StreamWorkload workload, int site) : IBatchSource
{
    private readonly SiteStream? _stream = workload.Streams.FirstOrDefault(stream => stream.Site == site);

    /// <summary>True if the workload has rows for this site.</summary>
    public bool HasStream => _stream is not null;

    public string Dataset => data.Base.Dataset;

    /// <summary>The site's random seed, the same as in a run in memory.</summary>
    public ulong Seed => (ulong)((data.Base.Seed * 100) + site);

    public IReadOnlyList<string> Classes => data.Base.ClassNames;

    public IReadOnlyList<int> SampleShape => data.Rows.SampleShape;

    public int WarmUp => data.Base.Sites[site].PretrainBatches;

    public long? Length => WarmUp + workload.Batches;

    public bool MayAsk(long index) => _stream is not null && index >= WarmUp + (_stream.Phases.Count == 0 ? 0 : _stream.Phases[0].Batch);

    public Batch At(long index)
    {
        var rows = _stream is not null && index >= WarmUp ? data.RowsOf(_stream, (int)index - WarmUp) : data.Cycle(site, (int)index);
        return new Batch(data.Rows.Features(rows), data.Rows.Labels(rows));
    }

    /// <summary>Settings with the stream's own figures for replay.</summary>
    public CanoeSettings Settings(CanoeSettings settings) =>
        settings with
        {
            ReplayPerClass = data.Base.ReplayPerClass,
            ReplayedRows = data.Base.ReplayedPerStep,
        };

    /// <summary>Creates the initial network, which is the same for all sites of the stream.</summary>
    public DenseNetwork Model() =>
        DenseNetwork.Drawn((ulong)data.Base.Seed, [.. data.Base.Model.Layers], weightDecay: data.Base.WeightDecay);

    /// <summary>
    /// Returns the packets of the right helper, of which the given percentage is bad. Returns null if this site is not that helper.
    /// </summary>
    /// <exception cref="DatasetException">The workload has no such share.</exception>
    public StoredOffers? Offers(string share)
    {
        var faults = workload.Offers?.GetValueOrDefault(share)
            ?? throw DatasetException.Of(
                $"{workload.Workload} of {workload.Dataset} has no packets of which {share:shown} % are bad; remove canoe.offers, or play W7"
            );
        return site == StoredOffers.Helper
            ? new StoredOffers(
                faults,
                data.Base.Seed,
                SiteSetup.LabelId(data.Base.ClassNames[data.Base.Sites[site].Classes.First(known => !data.Base.Roles.New.Contains(known))])
            )
            : null;
    }

    public TestRows? Test(long index)
    {
        if (_stream is null || index < WarmUp)
        {
            return null;
        }

        var (features, labels) = data.Test(site);
        return new TestRows(features, labels, StreamData.Present(data.Base.Sites[site], _stream, (int)index - WarmUp));
    }
}
