using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>What a made job takes from the content of its tables. <c>run</c>, <c>FromCsv</c> and <c>FromRows</c> all use it.</summary>
/// <param name="Categories">The columns of texts that the model learns from.</param>
/// <param name="LacksClasses">True if a network takes one step a round, because a site lacks a class.</param>
internal sealed record TableChoice(IReadOnlyList<string> Categories, bool LacksClasses)
{
    /// <summary>The choice that changes nothing.</summary>
    public static TableChoice None { get; } = new([], LacksClasses: false);

    /// <summary>Examines the tables of a job. A table that cannot be read gives <see cref="None"/>, and the run reports why.</summary>
    /// <param name="job">The job with the user's settings.</param>
    /// <param name="choosesCategories">False if the user has set the categories.</param>
    /// <param name="choosesTraining">False if the user has set how the model is trained.</param>
    public static TableChoice Of(
        JobSpec job,
        DatasetLoader loader,
        bool choosesCategories,
        bool choosesTraining,
        CancellationToken cancellationToken
    )
    {
        SourceSpec[] sources = [.. job.Datasets.Values.Select(static one => one.Source).OfType<SourceSpec>()];
        if (sources is not [{ Label: not null } first, ..] || Array.Exists(sources, static one => one.Format != "csv"))
        {
            return None;
        }

        try
        {
            return new(
                choosesCategories && TakesCategories(job, first) ? TextColumns.Of(sources, Read) : [],
                choosesTraining && TakesSingleSteps(job, first) && SiteClasses.AreLacking(job, Read)
            );
        }
        catch (DatasetException)
        {
            return None;
        }

        CsvTable Read(SourceSpec source, string path, CsvColumns columns) =>
            ReadingBudget.Within(null, () => loader.TableOf(source, path, columns), cancellationToken);
    }

    /// <summary>One line for each choice.</summary>
    /// <param name="withoutTexts">How to undo the categories.</param>
    /// <param name="withEpochs">How to undo the single steps.</param>
    public IEnumerable<string> Lines(string withoutTexts, string withEpochs)
    {
        if (Categories.Count > 0)
        {
            var names = ShortList.Of(Categories.Select(static name => $"'{PlainText.Short(name)}'"), most: 8);
            yield return $"The model also learns from {names}: each text is a category. To learn without texts, {withoutTexts}";
        }

        if (LacksClasses)
        {
            yield return $"The sites have different classes, so each takes one step a round, with fedadam. For whole epochs, {withEpochs}";
        }
    }

    // A network of the user's own has a fixed number of inputs.
    private static bool TakesCategories(JobSpec job, SourceSpec source) =>
        job.Model is { Kind: ModelSpec.TreesKind or "softmax" or "linear" or "mlp", Input: null }
        && source is { Features: [], Categories: [], Window: null }
        && job.Datasets.Values.All(static one => one.Standardize.Kind != "given");

    // The other features of a job need their own rates, and no measurement covers them.
    private static bool TakesSingleSteps(JobSpec job, SourceSpec source) =>
        job.Model is { Kind: "softmax" or "mlp" or "onnx", LastLayer: null, IsOnlyScored: false }
        && job is { Robust: null, Privacy: null, SecureAggregation: null, Personal: null, Sampler: null }
        && source is { PredictsNumbers: false, Bands: [], Window: not { IsRaw: true } };
}
