using FlameEdge.Planning;
using FlameEdge.Cli.Reading;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Gives the job of a command line its <see cref="TableChoice"/>. It keeps what the user has set.</summary>
internal sealed class ChosenTables(CsvRequest request, GivenSettings settings, KindCatalog kinds)
{
    private const string Key = "categories";

    /// <summary>The choice in the text of a saved job.</summary>
    public static TableChoice In(string text)
    {
        var job = YamlSpecReader.Read(text, "job.yaml", new()) as SpecMapping;
        var names = (job is null ? null : GivenSettings.EntryOf(job))?[Key] as SpecSequence;
        return new(
            [.. (names?.Items ?? []).OfType<SpecScalar>().Select(static name => name.Text.Replace("$${", "${", StringComparison.Ordinal))],
            LacksClasses: job?["optimizer"] is not null
        );
    }

    /// <summary>The lines that explain the choice of a job.</summary>
    public static IEnumerable<string> Lines(JobOutline job) =>
        new TableChoice(job.HasOnlyLabel ? [] : job.Categories, job.TakesSingleSteps).Lines(
            $"add --set datasets.{JobOutline.Dataset}.{Key}=none",
            "add --set optimizer.kind=fedavg"
        );

    /// <summary>The job with its categories. A learned model keeps its own.</summary>
    public JobOutline WithCategories(JobOutline job, CancellationToken cancellationToken)
    {
        if (GivenSettings.EntryOf(settings.TreeOf(job)) is not { } entry || (entry[Key] ?? entry["features"]) is not null)
        {
            return job;
        }

        var chosen = request.Choice?.Categories ?? request.Model?.Described?.Description.Categories;
        return job with { Categories = chosen ?? Choose(job, choosesCategories: true, cancellationToken).Categories };
    }

    /// <summary>The job with the training that suits its sites.</summary>
    public JobOutline WithTraining(JobOutline job, CancellationToken cancellationToken) =>
        request.IsCanoe || settings.ChoosesTraining
            ? job
            : job with
            {
                TakesSingleSteps = (request.Choice ?? Choose(job, choosesCategories: false, cancellationToken)).LacksClasses,
            };

    private TableChoice Choose(JobOutline job, bool choosesCategories, CancellationToken cancellationToken) =>
        settings.TryRead(job, kinds) is { } read
            ? TableChoice.Of(read, request.Loader, choosesCategories, !choosesCategories, cancellationToken)
            : TableChoice.None;
}
