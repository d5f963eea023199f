using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Relative;

namespace FlameEdge.Collaborative.Live;

/// <summary>The requests of a live site that prefers relative specialists to packets on the common scale. Not thread-safe.</summary>
/// <param name="site">Asks for a class when its first labels come.</param>
/// <param name="relative">Asks for every class from the start.</param>
internal sealed class RelativeRequests(SiteSetup setup, Site site, RelativeSpecialists relative)
{
    // The maximum number of classes that fit in one message.
    private const int MaxClasses = 64;

    /// <summary>The requests for relative specialists that are due.</summary>
    /// <param name="classCount">The number of classes that have a name.</param>
    public IReadOnlyList<KnowledgeRequest> TakeDue(int classCount) =>
        [
            .. from wanted in relative.TakeDemands(classCount)
            group wanted by string.Join(' ', wanted.Excluded) into alike
            from part in alike.Chunk(MaxClasses)
            select site.Request([.. part.Select(static wanted => wanted.Demand)], part[0].Excluded) with
            {
                IsRelative = true,
            },
        ];

    /// <summary>
    /// Changes the requests after new labels so that they also accept relative specialists. Removes the classes that already have a
    /// borrowed one.
    /// </summary>
    public IReadOnlyList<KnowledgeRequest> Widen(IReadOnlyList<KnowledgeRequest> requests)
    {
        var borrowed = relative.Borrowed.Select(held => setup.LabelIds[held.Label]).ToHashSet();
        List<KnowledgeRequest> widened = [];
        foreach (var request in requests)
        {
            if (request.WantsModel || request.Classes.Any(static demand => demand.Held != 0))
            {
                widened.Add(request);
                continue;
            }

            foreach (var demand in request.Classes.Where(demand => borrowed.Contains(demand.LabelId)))
            {
                site.Decline(demand.LabelId);
            }

            ClassDemand[] open = [.. request.Classes.Where(demand => !borrowed.Contains(demand.LabelId))];
            if (open.Length > 0)
            {
                widened.Add(request with { Classes = open, IsRelative = true });
            }
        }

        return widened;
    }

    /// <summary>Records that a helper has answered a request, with or without a specialist.</summary>
    public void NoteAnswer(KnowledgeRequest request, string helper)
    {
        foreach (var demand in request.Classes)
        {
            relative.NoteAnswer(Array.IndexOf(setup.LabelIds, demand.LabelId), helper);
            site.Decline(demand.LabelId);
        }
    }
}
