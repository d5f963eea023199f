using FlameEdge.Cli.Run.GoodParts;
using FlameEdge.Cli.Run.Sites;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile;
using FlameEdge.Planning;
using FlameEdge.Planning.Rules;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>Makes the job for npz files, and for folders that have a subfolder of pictures or recordings for each class.</summary>
/// <param name="format">One of <see cref="SampleFormats"/>.</param>
/// <param name="error">Gets a line for each path that is left out.</param>
internal sealed class SampleJobMaker(string format, CsvRequest request, JobSettings settings, TextWriter error) : IDataJobMaker
{
    // So many entries of a folder decide its format.
    private const int SurveyedEntries = 1000;

    /// <inheritdoc/>
    public string Title { get; } =
        format switch
        {
            SampleFormats.Sound => $"{request.JobWord}-recordings",
            SampleFormats.Pictures => $"{request.JobWord}-pictures",
            _ => $"{request.JobWord}-arrays",
        };

    /// <summary>The format of the data that a word of the command line names; null for tables and jobs.</summary>
    /// <param name="hasLabel">True if the command names a column. A folder is then one of tables.</param>
    public static string? FormatOf(string word, bool hasLabel)
    {
        try
        {
            return FileSearch.FirstOf(word) is { } path && !(hasLabel && Directory.Exists(path) && FileSearch.NamesData(path))
                ? FormatOf(path)
                : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The reader of jobs reports what is wrong with the path.
            return null;
        }
    }

    /// <inheritdoc/>
    public PlanRequest Find(string folder, CancellationToken cancellationToken)
    {
        RefuseOptionsOfTables();
        var paths = Paths();
        var usualKind = format switch
        {
            _ when PredictsInput(paths) => "mlp",
            _ when request.IsCanoe => CanoeJobMaker.UsualKind,
            SampleFormats.Pictures => "cnn",
            SampleFormats.Sound => ModelSpec.TreesKind,
            _ => "mlp",
        };
        var model = settings.Basics(paths, usualKind).Model;
        int[] hidden = request.Predict == "input" ? [32, 8, 32] : [64, 32];
        return request.For(paths, model.Kind == "mlp" ? model with { Hidden = hidden } : model, Title, "the job for these files");
    }

    /// <inheritdoc/>
    public PlannedJob Plan(PlanRequest found, JobSettings given, CancellationToken cancellationToken)
    {
        List<string> decisions = [];
        var job = request.IsCanoe ? CanoeJobMaker.WithSites(OutlineOf(found)) : OutlineOf(found);
        var sites = format == SampleFormats.Arrays ? null : SiteFolders.Of(job.Paths, format, hasClasses: !job.PredictsInput);
        if (sites is not null)
        {
            job = job with { Paths = sites.Paths };
            if (Path.GetRelativePath(found.Paths[0], job.Paths[0]) is not "." and var below)
            {
                decisions.Add($"All sites have only the folder {below}, so the folders in it are the classes.");
            }

            job = format == SampleFormats.Pictures ? WithPictures(job, sites, decisions) : job;
        }

        if (Path.GetFileName(job.Model.Path) == OwnNetwork.FileName)
        {
            // A copy of the tool's network also scales its pixels itself.
            job = (job.PredictsInput ? job.WithLastLayer(LastLayers.Solved) : job) with { KeepsScale = true };
        }

        var draft = new PlanDraft(found, given, job.PredictsInput && sites is not null ? OfGoodParts(job, sites, decisions) : job);
        draft.Decisions.AddRange(decisions.Select(static line => new Decision(line)));
        PretrainedRule.Fit(draft, model => format == SampleFormats.Pictures && OwnNetwork.IsIn(model));
        return request.IsCanoe ? CanoeJobMaker.OfSamples(draft, cancellationToken) : draft.Finish();
    }

    /// <inheritdoc/>
    public MadeJob Present(PlanRequest found, PlannedJob planned, string folder) =>
        new(planned, request, settings.Kinds)
        {
            Folder = folder,
            NewData = format == SampleFormats.Arrays ? "NEW.npz" : "FOLDER",
            Trial = PartsOf(found, planned, folder) is [_, ..] parts ? new PartTrial(parts).Show : null,
        };

    // The division that the job learns by. A stored job may have learned all folders, or those of training and test alike.
    private List<PartFolders> PartsOf(PlanRequest found, PlannedJob planned, string folder)
    {
        if (
            format == SampleFormats.Arrays
            || JobReader.Read(planned.Tree.Copy(), Path.GetFullPath(folder), [], programs: null, settings.Kinds, new SpecProblems())
                is not { Training.Predicts: PredictionKind.Input } job
            || SiteFolders.Of(found.Paths, format, hasClasses: false) is not { } sites
        )
        {
            return [];
        }

        var learned = job.Datasets.Values.SelectMany(static one => one.Source?.Paths ?? []).ToHashSet(StringComparer.Ordinal);
        List<PartFolders> good = [.. sites.Folders.Select(static site => new PartFolders(site, learnsAll: false))];
        List<PartFolders> all = [.. sites.Folders.Select(static site => new PartFolders(site, learnsAll: true))];
        var learnsGood = good.TrueForAll(site => learned.Contains(site.Learned));
        if (all.TrueForAll(site => learned.Contains(site.Learned)) && (request.LearnsAllFolders || !learnsGood))
        {
            return all;
        }

        return !learnsGood ? []
            : request.LearnsAllFolders
                ? throw FolderRemedies.OfCommands.OtherJob(Path.GetFullPath(folder), "it began without --all-folders")
            : good;
    }

    private JobOutline OfGoodParts(JobOutline job, SiteFolders sites, List<string> decisions)
    {
        List<PartFolders> parts = [.. sites.Folders.Select(site => new PartFolders(site, request.LearnsAllFolders))];
        decisions.AddRange(parts.SelectMany(static site => site.Decisions()));
        job = job with { Paths = [.. parts.Select(static site => site.Learned)] };
        if (format != SampleFormats.Pictures)
        {
            return job;
        }

        var pictures = SiteFolders.Of(job.Paths, format, hasClasses: false)?.FileCount ?? 0;
        return OnNetwork(job, pictures, decisions) ?? PictureModel.ChooseAutoencoder(job, settings, decisions);
    }

    private bool PredictsInput(IReadOnlyList<string> paths) =>
        (settings.Basics(paths).Predict ?? request.Predict ?? request.Model?.Predict) == "input";

    private JobOutline OutlineOf(PlanRequest found) =>
        new(found.Paths, found.Label, found.Model)
        {
            Title = found.Title,
            Origin = found.Origin,
            Format = format,
            PredictsNumbers = (request.Predict ?? request.Model?.Predict) == "number",
            PredictsInput = PredictsInput(found.Paths),
            WindowSamples =
                format != SampleFormats.Sound
                    ? null
                    : request.Window
                        ?? request.Model?.Window?.Samples
                        ?? (request.Model?.Sample.DefaultIfEmpty().Max() is > 2 and var samples ? samples : SampleFormats.UsualWindow),
            WindowFeatures = request.Model?.Window?.Features ?? [],
            HasRawWindows = request.Model is { Window: null or { IsRaw: true } } || found.Model.Kind == "cnn",
            IsDeep = !found.Model.IsTrees,
            EarlyStop = JobOutline.EarlyStopOf(found.Model),
            Mean = request.Mean,
            Deviation = request.Deviation,
        };

    private JobOutline WithPictures(JobOutline job, SiteFolders sites, List<string> decisions)
    {
        if ((request.Model?.Described?.Description.Bits ?? PictureDepth.Of(DataFolder.Everywhere, sites.Folders)) is { } bits)
        {
            decisions.Add($"The pictures use {bits} of their 16 bits, so the level {(1 << bits) - 1} counts as white.");
            job = job with { Bits = bits };
        }

        return job.PredictsInput ? job
            : request.IsCanoe ? PictureModel.ChooseForSites(job, settings, decisions)
            : OnNetwork(job, sites.FileCount, decisions) ?? PictureModel.Choose(job, sites.FileCount, settings, decisions);
    }

    private JobOutline? OnNetwork(JobOutline job, long pictures, List<string> decisions) =>
        new NetworkChoice(OwnNetwork.OfTool, settings).Choose(job, pictures, decisions);

    // An ending that is not read counts too, so that the error says how to convert the files.
    private static string? FormatOfFile(string path) => SampleFormats.OfFile(path) ?? SampleFormats.OfUnread(path)?.Format;

    private static string? FormatOf(string path)
    {
        if (!Directory.Exists(path))
        {
            return FormatOfFile(path) is SampleFormats.Arrays ? SampleFormats.Arrays : null;
        }

        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 8 };
        var formats = Directory
            .EnumerateFileSystemEntries(path, "*", options)
            .Take(SurveyedEntries)
            .Select(FormatOfFile)
            .OfType<string>()
            .Where(static found => found != SampleFormats.Arrays)
            .CountBy(static found => found);

        // Pictures beside tables are plots, unless they are in subfolders.
        var hasOnlyTables = FileSearch.NamesData(path) && !Directory.EnumerateDirectories(path).Skip(1).Any();
        return hasOnlyTables ? null : formats.OrderByDescending(static found => found.Value).FirstOrDefault().Key;
    }

    private string[] Paths()
    {
        var paths = FileSearch.Expand(request.Paths).ToLookup(path => FormatOf(path) == format);
        if (paths[true].FirstOrDefault(path => File.Exists(path) && SampleFormats.OfUnread(path) is not null) is { } unread)
        {
            throw new DatasetException($"{unread}: {SampleFormats.OfUnread(unread)?.Remedy}");
        }

        foreach (var other in paths[false])
        {
            error.WriteLine($"left out {other}: it has no data of the format {format}");
        }

        return
        [
            .. paths[true]
                .Select(static path => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)))
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
    }

    private void RefuseOptionsOfTables()
    {
        var surplus = request switch
        {
            { Label: not null } when format != SampleFormats.Arrays => "--label",
            { Predict: "number" } when format != SampleFormats.Arrays => "--predict number",
            { Window: not null } when format != SampleFormats.Sound => "--window",
            { Ignore.Count: > 0 } => "--ignore",
            { Ahead: not null } => "--ahead",
            { TimeFormat: not null } => "--time-format",
            _ => null,
        };
        if (surplus is not null)
        {
            throw new TopologyException($"{surplus} does not apply to data of the format {format}; leave it out");
        }
    }
}
