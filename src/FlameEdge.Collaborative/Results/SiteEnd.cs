using FlameEdge.Collaborative.Streams;
using FlameEdge.Models.Description;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Results;

/// <summary>Reports a site's score and loans at the end of its stream, and hands its model to the job's results.</summary>
/// <param name="isOfDataset">True if the site learns from its dataset of the job; false for a stored stream or a user's source.</param>
internal sealed class SiteEnd(RoleContext context, ISite site, IBatchSource source, bool isOfDataset)
{
    private (long Batches, int Revoked)? _reported;

    /// <summary>What the site has borrowed.</summary>
    public LoanBook Book { get; } = new(context.State, context.Worker.Id, site, source.Classes);

    private DatasetSpec? Dataset => isOfDataset && context.Worker.Dataset is { } id ? context.Job.Datasets[id] : null;

    private DataDescription? Description =>
        Dataset is null || context.Description is not { } data ? null
        : context.Job.Canoe.Value is { } value ? SiteOutputs.OfValue(data, value)
        : SiteOutputs.OfClasses(data, source.Classes);

    /// <summary>Reports the site. A later call reports it again only if it has learned more, or if a model was revoked meanwhile.</summary>
    public async Task ReportAsync(CancellationToken cancellationToken)
    {
        if (_reported == (site.Batches, site.Revoked.Count))
        {
            return;
        }

        _reported = (site.Batches, site.Revoked.Count);
        (site as Site)?.RemoveRevoked();
        var scoring = new FinalScoring(context, site, source);
        var score = Dataset is { } own
            ? await scoring.OnDatasetsAsync(own, cancellationToken)
            : await scoring.OnStreamAsync(cancellationToken);
        var summary = new SiteSummary(site.Batches, score, Book.Loans);
        foreach (var line in LinesOf(summary))
        {
            context.Observer.Say(context.Worker.Id, line);
        }

        if (context.Observer is ISiteResults results)
        {
            var result = new SiteResult(site, source.SampleShape, Description, summary);
            if (await context.Compute.RunAsync(1, () => results.Store(context.Worker.Id, result), cancellationToken) is { } place)
            {
                context.Observer.Say(context.Worker.Id, place);
            }
        }
    }

    private static IEnumerable<string> LinesOf(SiteSummary summary) =>
        [
            summary.Score switch
            {
                null => "has no test rows for a score",
                { On: FinalScore.Training } score => $"{score.Line()}; for a score on new rows, write holdOut: 20% in the dataset",
                var score => score.Line(),
            },
            .. summary.Borrowed.Select(static loan => loan.Line()).DefaultIfEmpty("has borrowed nothing"),
        ];
}
