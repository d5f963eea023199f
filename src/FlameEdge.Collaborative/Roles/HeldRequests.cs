using FlameEdge.Collaborative.Directory;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Delays the ranking of a request until it has good helpers, or the other sites have learned all that they can.</summary>
/// <remarks>
/// Sites without a pace run at different speeds, so a fast site would find no helper. If all sites wait, the request of the earliest batch
/// is ranked first. In other jobs no such request is held. A request ahead waits for the last batch of every site.
/// </remarks>
/// <param name="job">The job.</param>
/// <param name="directory">Has the sites' records.</param>
/// <param name="sites">The sites that may help.</param>
/// <param name="time">The clock.</param>
internal sealed class HeldRequests(JobSpec job, HelperDirectory directory, ExpectedWorkers sites, TimeProvider time)
{
    /// <summary>The batch of a request ahead. It follows all others.</summary>
    public const long AfterAll = 1 << 30;

    private const int MaxOfOneSite = 16;

    // A helper that is still learning is asked at once only with such a record. A target asks a helper no more after a refusal.
    private static readonly DirectorySettings s_wellKnown = new() { LeastCount = 80, LeastRecall = 0.9 };

    private readonly List<(KnowledgeRequest Request, long Batch, long Since)> _held = [];
    private readonly Dictionary<string, long> _waitingElsewhere = new(StringComparer.Ordinal);

    /// <summary>The batch of the earliest held request; null if none is held.</summary>
    public long? Earliest => _held.Min(static held => (long?)held.Batch);

    // The site that asks waits for the whole patience. The helper gets the other half.
    private TimeSpan LongestHold => job.Rounds.Patience / 2;

    /// <summary>Takes a request that was made in the given batch. It replaces an earlier copy of itself.</summary>
    public void Add(KnowledgeRequest request, long batch)
    {
        // A site that asks ahead has no use for its earlier requests.
        _held.RemoveAll(held => held.Request.Target == request.Target && (request.IsAhead || held.Request.Number == request.Number));
        _held.Add((request, batch, time.GetTimestamp()));
    }

    /// <summary>Records the batch at which a site that ranks helpers itself waits; null if it no longer waits.</summary>
    public void NoteWaiting(WorkerId site, long? batch)
    {
        _waitingElsewhere.Remove(site.Value);
        if (batch is { } waitsAt)
        {
            _waitingElsewhere.Add(site.Value, waitsAt);
        }
    }

    /// <summary>Removes and returns the requests that are to be ranked now.</summary>
    public List<(KnowledgeRequest Request, long Batch)> TakeReady()
    {
        var ready = _held.FindAll(held => IsReady(held.Request, held.Batch, held.Since));
        _held.RemoveAll(ready.Contains);
        return ready.ConvertAll(static held => (held.Request, held.Batch));
    }

    private bool IsReady(KnowledgeRequest request, long batch, long since)
    {
        if (request.IsAhead)
        {
            return sites.Expected.All(site => site.Value == request.Target || IsSettled(site, request));
        }

        if (
            !HelpWait.IsUsedBy(job)
            || time.GetElapsedTime(since) >= LongestHold
            || _held.Count(held => held.Request.Target == request.Target) > MaxOfOneSite
        )
        {
            return true;
        }

        var others = sites
            .Learning.Select(static site => site.Value)
            .Where(site => site != request.Target && !directory.HasEnded(site))
            .ToList();
        return others.TrueForAll(WaitsBehind) || HasGoodHelpers(request, others);

        bool WaitsBehind(string site) =>
            WaitsAt(site) is { } other && (other > batch || (other == batch && string.CompareOrdinal(site, request.Target) > 0));
    }

    // A helper that restarts after its last batch is awaited too, so that its restart does not change the result.
    private bool IsSettled(WorkerId site, KnowledgeRequest request) =>
        (sites.IsDone(site) || directory.HasEnded(site.Value)) && (sites.IsHere(site) || !directory.CanHelp(site.Value, request));

    private long? WaitsAt(string site) =>
        _waitingElsewhere.TryGetValue(site, out var batch)
            ? batch
            : _held.Where(held => held.Request.Target == site).Min(static held => (long?)held.Batch);

    // Only the best helper of a class is asked.
    private bool HasGoodHelpers(KnowledgeRequest request, List<string> learning)
    {
        var ranked = directory.Rank(request);
        return request.Classes.All(demand =>
            ranked.FirstOrDefault(helper => helper.Classes.Contains(demand.LabelId)) is { Site: var best }
            && (!learning.Contains(best) || WaitsAt(best) is not null || KnowsWell(best, demand.LabelId))
        );
    }

    private bool KnowsWell(string site, ulong labelId) =>
        directory.Records.Any(record =>
            record.Site == site && record.Classes.Any(known => known.LabelId == labelId && s_wellKnown.IsEnough(known))
        );
}
