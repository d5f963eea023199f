using FlameEdge.Files;

namespace FlameEdge.Collaborative.Stored;

/// <summary>
/// A workload in which a class moves from site to site (W4). It gives the order of learning, and the helper for each batch.
/// </summary>
internal sealed class TravellingClass
{
    private readonly StreamWorkload _workload;

    private TravellingClass(StreamWorkload workload) => _workload = workload;

    /// <summary>Reads the moves of a stored workload. Returns null if only one site has rows of its own.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file is missing or broken.</exception>
    public static TravellingClass? Of(DataFolder folder, string stream) =>
        StreamFiles.Workload(folder, stream) is { Streams.Count: > 1 } workload ? new TravellingClass(workload) : null;

    /// <summary>The site that learns a batch first.</summary>
    public int First => _workload.Streams[0].Site;

    /// <summary>
    /// Returns the site that learns after <paramref name="site"/>; the first follows the last. Null for a site without rows of its own.
    /// </summary>
    public int? After(int site)
    {
        var place = _workload.Streams.ToList().FindIndex(stream => stream.Site == site);
        return place < 0 ? null : _workload.Streams[(place + 1) % _workload.Streams.Count].Site;
    }

    /// <summary>Returns the helper for a batch: the site that the class came from, or site 1 at the start.</summary>
    public int Candidate(int batch)
    {
        var hop = _workload.Streams.Count(stream => stream.Phases.Count > 0 && stream.Phases[0].Batch <= batch) - 1;
        return hop <= 0 ? 1 : _workload.Streams[hop - 1].Site;
    }
}
