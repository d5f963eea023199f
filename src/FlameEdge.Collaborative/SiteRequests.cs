using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Drift;

namespace FlameEdge.Collaborative;

/// <summary>Writes a site's requests for help, and closes or repeats them after each verdict. Not thread-safe.</summary>
internal sealed class SiteRequests(
    SiteSetup setup,
    CanoeSettings settings,
    Ensemble ensemble,
    ExampleStore replay,
    RecentBatches recent,
    DemandBook demand,
    Intake intake,
    RefreshIntake refreshes,
    Lineage lineage
)
{
    private readonly ulong[] _labelIds = setup.LabelIds;

    /// <summary>Returns the requests after a labelled batch: for missing classes, for refreshes, and for a whole model.</summary>
    /// <param name="isBroad">True if errors have risen in the known classes.</param>
    /// <param name="recalled">Receives the classes that need no request, because their retired specialist was reactivated.</param>
    public List<KnowledgeRequest> Ask(bool isBroad, List<int> recalled)
    {
        List<KnowledgeRequest> requests = [];
        var missing = demand.Ask(recent, ensemble.Serves);
        recalled.AddRange(missing.Where(intake.Recall));

        foreach (var group in missing.Except(recalled).GroupBy(TriedFor))
        {
            var classes = group.Select(label => new ClassDemand(_labelIds[label], Math.Max(1, recent.Seen(label))));
            requests.Add(For([.. classes], [.. demand.Tried(group.First())]));
        }

        foreach (var label in demand.AskRefresh(recent, ensemble.Serves))
        {
            requests.Add(For([DemandOf(label) with { Held = refreshes.Held(label) }], []));
        }

        if (demand.AskModel(isBroad))
        {
            var present = Enumerable.Range(0, _labelIds.Length).Where(label => recent.Seen(label) > 0);
            requests.Add(For([.. present.Select(DemandOf)], []) with { WantsModel = true });
        }

        return requests;
    }

    /// <summary>Returns the request after an alarm without labels. It asks for the classes of which the site has almost no rows.</summary>
    public IReadOnlyList<KnowledgeRequest> AskUnseen()
    {
        var unseen = demand.AskUnseen(replay.Seen);
        return unseen.Count == 0 ? [] : [For([.. unseen.Select(label => new ClassDemand(_labelIds[label], 1))], [])];
    }

    /// <summary>Returns the requests after the last batch, each for at most so many classes.</summary>
    /// <remarks>They exclude no helper. A helper whose early help was refused has learned more since.</remarks>
    public IEnumerable<KnowledgeRequest> AskAhead(IEnumerable<int> wanted, int maxClasses) =>
        wanted
            .Chunk(maxClasses)
            .Select(labels => For([.. labels.Select(label => new ClassDemand(_labelIds[label], 1))], []))
            .Select(static request => request with { IsAhead = true, TakesOffsets = true });

    /// <summary>Creates this site's request for the given classes.</summary>
    public KnowledgeRequest For(IReadOnlyList<ClassDemand> classes, IReadOnlyList<string> excluded) =>
        new()
        {
            Target = setup.Name,
            Classes = classes,
            Counts = replay.Classes.ToDictionary(label => _labelIds[label], label => (double)replay.Seen(label)),
            InputContract = setup.InputContract,
            Lineage = lineage.Id,
            AveragingFactor = settings.AveragingFactor,
            BudgetBytes = settings.Extraction.BudgetBytes,
            Excluded = excluded,
        };

    /// <summary>Closes the demand for classes that have got help, and repeats the demand for the others.</summary>
    public void Follow(List<Verdict> verdicts)
    {
        foreach (var verdict in verdicts)
        {
            if (Array.IndexOf(_labelIds, verdict.LabelId) is var label and >= 0)
            {
                Follow(verdict, label);
            }
        }

        foreach (var label in intake.Waiting)
        {
            demand.Close(label);
        }
    }

    private void Follow(Verdict verdict, int label)
    {
        if (verdict.IsAccepted || verdict.Refusal is Refusal.Untested || intake.IsHandedOver(label))
        {
            demand.Close(label);
        }
        else if (settings.IsLive && verdict.Refusal is Refusal.Expired)
        {
            // The packet expired while it waited for a label, so its helper is not excluded.
            if (replay.Seen(label) > 0)
            {
                demand.Repeat(label);
            }
        }
        else
        {
            demand.Retry(label, verdict.Helper);
        }
    }

    // Classes that exclude the same helpers share a request.
    private string TriedFor(int label) => string.Join('|', demand.Tried(label).Order(StringComparer.Ordinal));

    private ClassDemand DemandOf(int label) => new(_labelIds[label], recent.Seen(label));
}
