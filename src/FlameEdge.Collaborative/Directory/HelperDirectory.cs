using FlameEdge.Collaborative.Boosting;

namespace FlameEdge.Collaborative.Directory;

/// <summary>
/// Finds helpers for requests. It holds the sites' records and verdicts, never models or rows. It can run as a server, or inside each site.
/// </summary>
/// <remarks>Not thread-safe. For each site it stores one record and the unanswered requests, each class once.</remarks>
public sealed class HelperDirectory(string name, DirectorySettings settings, TimeProvider clock, Func<string, bool>? isPresent = null)
{
    private static readonly TimeSpan s_remembered = TimeSpan.FromDays(30);
    private readonly SortedDictionary<string, SiteRecord> _records = new(StringComparer.Ordinal);
    private readonly List<KnowledgeRequest> _openRequests = [];
    private readonly TrustLedger _trust = new(name);

    /// <summary>The records, by site.</summary>
    public IReadOnlyCollection<SiteRecord> Records => _records.Values;

    /// <summary>
    /// Stores a site's record. Returns the open requests that this site can answer wholly or in part. Their remaining classes stay open.
    /// </summary>
    public IReadOnlyList<(KnowledgeRequest Request, RankedHelper Helper)> Publish(SiteRecord record)
    {
        var now = clock.GetUtcNow();
        if (!_records.ContainsKey(record.Site))
        {
            ForgetBefore(now - s_remembered);
        }

        _records[record.Site] = record with { At = now };
        if (record.IsFinal)
        {
            Close(record.Site);
        }

        List<(KnowledgeRequest, RankedHelper)> answers = [];
        foreach (var request in _openRequests.ToArray())
        {
            if (HelperRanking.Rank(request, [_records[record.Site]], _trust.Of, clock.GetUtcNow(), settings) is [var helper])
            {
                answers.Add((request, helper));
                KeepOpen(request, [helper]);
            }
        }

        return answers;
    }

    /// <summary>Forgets a site that has left.</summary>
    public void Leave(string site)
    {
        _records.Remove(site);
        Close(site);
    }

    /// <summary>Records that a site has learned its last batch, and drops its open requests.</summary>
    internal void Close(string site)
    {
        _openRequests.RemoveAll(request => request.Target == site);
        if (_records.TryGetValue(site, out var record))
        {
            _records[site] = record with { IsFinal = true };
        }
    }

    /// <summary>True if a site has learned its last batch.</summary>
    internal bool HasEnded(string site) => _records.GetValueOrDefault(site) is { IsFinal: true };

    /// <summary>True if a site can help with a request once it is present.</summary>
    internal bool CanHelp(string site, KnowledgeRequest request) =>
        _records.TryGetValue(site, out var record) && HelperRanking.Rank(request, [record], _trust.Of, clock.GetUtcNow(), settings) is [_];

    /// <summary>Returns the helpers for a request, best first. Classes without a helper stay open until a site can help.</summary>
    public IReadOnlyList<RankedHelper> Ask(KnowledgeRequest request)
    {
        var ranked = Rank(request);
        KeepOpen(request, ranked);
        return ranked;
    }

    /// <summary>Returns the helpers that a request would get now.</summary>
    internal IReadOnlyList<RankedHelper> Rank(KnowledgeRequest request) =>
        HelperRanking.Rank(
            request,
            _records.Values.Where(record => isPresent?.Invoke(record.Site) ?? true),
            _trust.Of,
            clock.GetUtcNow(),
            settings
        );

    /// <summary>Records a target's verdict, which changes the trust in its helper.</summary>
    public void Take(Verdict verdict) => _trust.Add(verdict);

    /// <summary>The counts of accepted and refused packets by helper, from which trust is calculated. Save them across restarts.</summary>
    public Dictionary<string, double[]> TrustCounts
    {
        get => _trust.Counts;
        set => _trust.Counts = value;
    }

    /// <summary>Trust in a site, in (0, 1).</summary>
    public double Trust(string site) => _trust.Of(site);

    // Limits memory if sites come and go for years, each under a new name.
    private void ForgetBefore(DateTimeOffset time)
    {
        foreach (var gone in _records.Values.Where(IsGone).Select(static record => record.Site).ToList())
        {
            Leave(gone);
            _trust.Forget(gone);
        }

        bool IsGone(SiteRecord record) => record.At < time && isPresent?.Invoke(record.Site) != true;
    }

    // A helper for one of two new classes may appear first. The request for the other class stays open.
    private void KeepOpen(KnowledgeRequest request, IReadOnlyList<RankedHelper> helpers)
    {
        foreach (
            var (i, older) in _openRequests
                .Index()
                .Where(entry => entry.Item.Target == request.Target && entry.Item.WantsModel == request.WantsModel)
                .ToArray()
        )
        {
            _openRequests[i] = older with
            {
                Classes = [.. older.Classes.Where(demand => request.Classes.All(asked => asked.LabelId != demand.LabelId))],
            };
        }

        _openRequests.RemoveAll(older => older.Classes.Count == 0);
        ClassDemand[] rest =
            request.IsAhead || (request.WantsModel && helpers.Count > 0)
                ? []
                : [.. request.Classes.Where(demand => !helpers.Any(helper => helper.Classes.Contains(demand.LabelId)))];
        if (rest.Length > 0)
        {
            _openRequests.Add(request with { Classes = rest });
        }
    }
}
