using FlameEdge.Data.Csv;
using FlameEdge.Planning.Forecasts;
using FlameEdge.Planning.Profiling;
using FlameEdge.Planning.Rules;

namespace FlameEdge.Planning;

/// <summary>
/// Makes the job that suits some tables. <c>run</c>, <c>job validate</c>, <c>FromCsv</c> and <c>FromRows</c> all call it.
/// </summary>
internal static class JobPlanner
{
    /// <summary>Reads the tables, and applies each rule once.</summary>
    /// <param name="topology">Replaces the star of trainers, once the label is known; null to keep it.</param>
    /// <exception cref="Diagnostics.FlameEdgeException">No job can be made from the tables or the settings.</exception>
    public static PlanDraft Plan(PlanRequest request, JobSettings settings, IPlanRule? topology, CancellationToken cancellationToken)
    {
        IPlanRule[] rules =
        [
            new LabelRule(),
            new IgnoreRule(),
            .. topology is null ? Array.Empty<IPlanRule>() : [topology],
            new CategoryRule(),
            new MergeRule(),
            new ForecastRule(),
            new PretrainedRule(),
            new TrainingRule(),
            new IdentifierRule(),
            new ValidationRule(),
            new AgeRule(),
            new EarlyStopRule(),
            new LeakageRule(),
        ];
        var draft = new PlanDraft(request, settings, OutlineOf(request));
        var tables = request.Tables.Select(static table => (table.Source, table.Path));
        var data = EncodingRefusal.Guard(tables, () => ProfileOf(draft, cancellationToken));
        if (!settings.KeepsTrainers && !data.HasFaults)
        {
            draft.Outline = draft.Outline with { Paths = [.. request.Paths.Intersect(data.Paths, StringComparer.Ordinal)] };
        }

        foreach (var rule in rules)
        {
            rule.Apply(draft, data, cancellationToken);
        }

        draft.Decisions.AddRange(rules.SelectMany(rule => rule.Explain(draft, data)));
        return draft;
    }

    private static JobOutline OutlineOf(PlanRequest request) =>
        new(request.Paths, request.Label, request.Model)
        {
            Title = request.Title,
            Origin = request.Origin,
            Ahead = ForecastRule.AheadOf(request),
            WindowSamples = request.Window ?? request.ModelFile?.Window?.Samples,
            WindowFeatures = request.ModelFile?.Window?.Features ?? [],
            HasRawWindows = request.ModelFile is ({ TakesWindows: true } or { Window.IsRaw: true }) || request.Model.Kind == "cnn",
            IsDeep = request.ModelFile is not null || request.Model.Kind == "cnn",
            Mean = request.Mean,
            Deviation = request.Deviation,
        };

    private static DataProfile ProfileOf(PlanDraft draft, CancellationToken cancellationToken)
    {
        var request = draft.Request;
        var hasBands = draft.Settings.IsSet("datasets.*.label") && draft.TryReadSource() is { Bands: [_, ..] };
        var options = new ProfileOptions(new SpareTexts(request.Label, HasTimes: draft.Outline.Ahead is not null), request.Remedies)
        {
            NeedsTexts = request.Predict == "class" && !hasBands,
            HasBands = hasBands,
            ToleratesFaults = request.ToleratesFaults,
            Note = request.Note,
            Progress = request.Progress,
        };
        return DataProfile.Of(new(request.Loader, request.Tables, cancellationToken), options);
    }
}
