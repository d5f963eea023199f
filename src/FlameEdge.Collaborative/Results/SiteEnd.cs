using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Ending;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Models.Description;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Results;

/// <summary>Reports a site's score and loans at the end of its stream, and hands its model to the job's results.</summary>
/// <param name="isOfDataset">True if the site learns from its dataset of the job; false for a stored stream or a user's source.</param>
internal sealed class SiteEnd(RoleContext context, ISite site, IBatchSource source, bool isOfDataset)
{
    private (long Batches, int Revoked, int Ahead)? _stored;
    private List<string?> _lines = [];
    private LayerContest? _contest;

    /// <summary>What the site has borrowed.</summary>
    public LoanBook Book { get; } = new(context.State, context.Worker.Id, site, source.Classes);

    // All classes have changed then, so many stored rows are outdated.
    private bool HasWholeModel => site is Site && context.Job.Canoe.Stream is null && Book.Loans.Any(static loan => loan.WholeModel);

    private DatasetSpec? Dataset => isOfDataset && context.Worker.Dataset is { } id ? context.Job.Datasets[id] : null;

    private DataDescription? Description =>
        Dataset is null || context.Description is not { } data ? null
        : context.Job.Canoe.Value is { } value ? SiteOutputs.OfValue(data, value)
        : SiteOutputs.OfClasses(data, source.Classes);

    // The predictor's names. Without canoe.classes, the sites know a class only by its number.
    private string[] Names => [.. Description?.Classes ?? [], .. source.Classes.Skip(Description?.Classes.Count ?? 0)];

    private IReadOnlyList<AheadSpecialist> Ahead => (site as Site)?.Ahead.Specialists ?? [];

    /// <summary>Computes the site's last layer, and keeps the learned one if that is clearly better on held-out rows.</summary>
    public async Task FinishAsync(Site own, CancellationToken cancellationToken)
    {
        if (HasWholeModel)
        {
            return;
        }

        await context.Compute.RunAsync(1, own.Finish, cancellationToken);
        _contest = Dataset is { } rows
            ? await new FinalScoring(context, site, source).CompareLayersAsync(own, rows, cancellationToken)
            : null;
        if (_contest is { IsLearnedBetter: true })
        {
            own.KeepLearnedLayer();
        }
    }

    /// <summary>Scores the site and stores its model. A later call does so again only if the model has changed.</summary>
    public async Task StoreAsync(CancellationToken cancellationToken)
    {
        var state = (site.Batches, site.Revoked.Count, Ahead.Count);
        if (_stored == state)
        {
            return;
        }

        _stored = state;
        (site as Site)?.RemoveRevoked();
        var scoring = new FinalScoring(context, site, source);
        var score = Dataset is { } own
            ? await scoring.OnDatasetsAsync(own, cancellationToken)
            : await scoring.OnStreamAsync(cancellationToken);
        var summary = new SiteSummary(site.Batches, score, [.. EarlyLoans(), .. Loan.AheadOf(Ahead, Names)], Lacking())
        {
            LastLayer =
                (site as Site)?.Final is not { } final ? null
                : final.Layer is null ? "learned"
                : "computed",
        };
        _lines = [.. LinesOf(summary)];
        if (context.Observer is ISiteResults results)
        {
            var result = new SiteResult(site, source.SampleShape, Description, summary);
            _lines.Add(await context.Compute.RunAsync(1, () => results.Store(context.Worker.Id, result), cancellationToken));
        }
    }

    /// <summary>Stores the model, and reports it unless it has been reported.</summary>
    public async Task ReportAsync(CancellationToken cancellationToken)
    {
        await StoreAsync(cancellationToken);
        foreach (var line in _lines.OfType<string>())
        {
            context.Observer.Say(context.Worker.Id, line);
        }

        _lines = [];
    }

    private IEnumerable<Loan> EarlyLoans() => Book.Loans.Select(loan => site is Site { Final: not null } ? loan with { InUse = [] } : loan);

    private string? LayerLine() =>
        HasWholeModel ? "computes no last layer, because it has borrowed a whole model and its stored rows may be outdated"
        : _contest is { IsLearnedBetter: true, Learned: var learned, Computed: var computed }
            ? "keeps its learned last layer, which is clearly better on its held-out rows: "
                + FormattableString.Invariant($"a mean recall of {learned:0.00}, against {computed:0.00} with a computed one")
        : site is Site { Final.Layer: null, KnownClasses: > 0 }
            ? "cannot compute a last layer, because its network's values are not finite; standardize the rows, or lower canoe.aloneRate"
        : null;

    private string[] Lacking() =>
        site is Site own && context.Job.Canoe.Stream is null
            ? [.. own.Ahead.Wanted.Where(label => !own.Knows(label)).Select(label => Names[label])]
            : [];

    private string WhyLacking() =>
        !CanoeTerms.BorrowsAhead(context.Job.Canoe) ? "the job has switched borrowing ahead off"
        : site is Site { Ensemble.Model: not OwnNetwork and { Layers.Count: 1 } }
            ? "no site can lend a part of a network without a hidden layer. Use a network that has one"
        : site is Site { Ahead.HasRoom: false } ? $"it already runs {Intake.MaxPatches} patches, which is the limit"
        : FormattableString.Invariant(
            $"no site has lent usable help. A helper needs {CanoeTerms.DirectoryOf(context.Job.Canoe).LeastCount} rows of a class"
        );

    private IEnumerable<string?> LinesOf(SiteSummary summary) =>
        [
            summary.Score switch
            {
                null => "has no rows to score its model",
                { On: FinalScore.Training } score => $"{score.Line()}; for a score on new rows, write holdOut: 20% in the dataset",
                var score => score.Line(),
            },
            LayerLine(),
            .. summary.Borrowed.Select(static loan => loan.Line()).DefaultIfEmpty("has borrowed nothing"),
            summary.Lacks is [] ? null : $"its model lacks {string.Join(", ", summary.Lacks)}: it has no such rows, and {WhyLacking()}",
        ];
}
