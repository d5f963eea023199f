using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Planning;
using FlameEdge.Planning.Rules;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run.Sites;

/// <summary>Counts the rows that each site learns of each class. The job's settings follow from them.</summary>
internal sealed class SiteSurvey
{
    // A helper judges its specialist on rows that it sets aside, so it needs more rows than a site that merely knows the class.
    private const int FewestOfHelper = 20;

    // Each saving waits for the disk, so a site with a long file saves only so often.
    private const int MaxSavings = 50;

    private readonly JobSpec _job;
    private readonly List<(WorkerId Worker, string Name, DataReport Report)> _sites;
    private readonly DataDescription _all;

    private SiteSurvey(JobSpec job, List<(WorkerId Worker, string Name, DataReport Report)> sites)
    {
        _job = job;
        _sites = sites;
        _all = DataDescription.Of([.. sites.Select(static site => site.Report)]);
    }

    /// <summary>The doubts that the rows raise about the scores.</summary>
    public IEnumerable<string> Doubts =>
        _sites.Where(static site => HasOneClass(site.Report)).Select(static site => site.Name).ToList() is [_, ..] single
            ? [$"some sites have only one class, so their score says little: {Some(single)}"]
            : [];

    /// <summary>True if no site has two classes, so that none can learn to tell them apart.</summary>
    public bool HasOnlySingleClasses => _sites.TrueForAll(static site => HasOneClass(site.Report));

    private IEnumerable<string> Wanted =>
        _all.Classes.Where(name => MostOf(name) > 0 && _sites.Exists(site => RowsOf(site.Report, name) < DemandBook.KnownFrom));

    /// <summary>Reads the datasets of the sites, one at a time.</summary>
    /// <exception cref="DatasetException">A dataset cannot be read, or contradicts the others.</exception>
    public static SiteSurvey Of(JobSpec job, DatasetLoader loader, CancellationToken cancellationToken)
    {
        List<(WorkerId, string, DataReport)> sites = [];
        foreach (var worker in Expansion.Expand(job).Workers)
        {
            if (worker.Dataset is { } id && job.Datasets[id] is { Source: not null } dataset)
            {
                var small = dataset with { ModelSample = PretrainedRule.SmallPicture };
                sites.Add((worker.Id, id.Value, ReadingBudget.Within(null, () => loader.Survey(small), cancellationToken)));
            }
        }

        return sites.Count > 0 ? new(job, sites) : throw new TopologyException("--canoe: a --set has removed all files; leave it out");
    }

    /// <summary>The settings that suit these rows.</summary>
    /// <param name="ofModel">The classes of the given network. If it knows all classes of the sites, it keeps its outputs.</param>
    public SiteOutline Settings(IReadOnlyList<string> ofModel)
    {
        var batchRows = (int)Math.Clamp(_sites.Min(static site => site.Report.Rows), 1, SiteOutline.UsualBatchRows);
        var saveEvery = _sites.Max(static site => site.Report.Rows) / (batchRows * MaxSavings);
        var usualCount = new DirectorySettings().LeastCount;
        return new()
        {
            BatchRows = batchRows,
            Classes =
                _all.Labels != LabelKind.Names ? []
                : _all.Classes.Except(ofModel, StringComparer.OrdinalIgnoreCase).Any() ? _all.Classes
                : ofModel,
            LeastCount = Wanted.Any(name => MostOf(name) is >= FewestOfHelper and var most && most < usualCount) ? FewestOfHelper : null,
            SaveEvery = saveEvery > new CanoeSpec().SaveEvery ? (int)saveEvery : null,
        };
    }

    /// <summary>The lines that explain what the sites can borrow, and which settings were fitted to them.</summary>
    public IEnumerable<string> Lines(SiteOutline settings)
    {
        if (settings.BatchRows < SiteOutline.UsualBatchRows && _job.Training.BatchSize == SiteOutline.UsualBatchRows)
        {
            var (_, name, report) = _sites.MinBy(static site => site.Report.Rows);
            yield return $"{name} has only {report.Rows} rows to learn from, so all sites learn in batches of {settings.BatchRows}";
        }

        if (_sites.Count == 1)
        {
            yield return "There is only one site, so it learns alone. To borrow classes, name the files of other sites too";
            yield break;
        }

        yield return $"The sites are {Some([.. _sites.Select(static site => $"{site.Name} ({site.Worker})")])}";
        if (!Wanted.Any())
        {
            yield return $"Each site has at least {DemandBook.KnownFrom} rows of every class, so none needs help at its end. "
                + "Without --canoe, the sites learn one model from all their rows";
        }

        var isGiven = _job.Canoe.Numbers.TryGetValue("leastCount", out var given);
        var least = isGiven ? given : settings.LeastCount ?? new DirectorySettings().LeastCount;
        if (!isGiven && settings.LeastCount is not null)
        {
            yield return $"Some classes are rare at every site, so the job lets a site lend a class of which it has {least} rows";
        }

        if (Wanted.Where(name => MostOf(name) < least).ToList() is [_, ..] rare)
        {
            yield return $"Help for {Some(rare)} will be weak or missing: a helper needs {(isGiven ? least : FewestOfHelper)} rows "
                + "of a class, besides those that it holds out. Label more rows at one site";
        }
    }

    private static bool HasOneClass(DataReport report) => report.Classes.Count(static found => found.Rows > 0) < 2;

    private static long RowsOf(DataReport report, string name) =>
        report.Classes.Where(found => found.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Sum(static found => found.Rows);

    private static string Some(List<string> names) => ShortList.Of(names.Select(static name => PlainText.Short(name)), most: 6);

    private long MostOf(string name) => _sites.Max(site => RowsOf(site.Report, name));
}
