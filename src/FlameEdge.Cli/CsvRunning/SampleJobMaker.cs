using FlameEdge.Cli.CsvRunning.GoodParts;
using FlameEdge.Cli.CsvRunning.Sites;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Makes the job for npz files, and for folders that have a subfolder of pictures or recordings for each class.</summary>
/// <param name="format">One of <see cref="SampleFormats"/>.</param>
/// <param name="error">Gets a line for each path that is left out.</param>
internal sealed class SampleJobMaker(string format, CsvRequest request, GivenSettings settings, TextWriter error)
{
    // So many entries of a folder decide its format.
    private const int SurveyedEntries = 1000;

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

    /// <summary>Makes the job.</summary>
    /// <exception cref="FlameEdgeException">No job can be made from the paths or the options.</exception>
    public MadeJob Make(KindCatalog kinds, string? folder, CancellationToken cancellationToken)
    {
        RefuseOptionsOfTables();
        var former = JobOf(Paths());
        List<string> decisions = [];
        List<string> marks = ["bits:", $"features: {SourceSpec.Texture}", "newLastLayer:"];
        var job = request.IsCanoe ? CanoeJobMaker.WithSites(former) : former;
        var sites = format == SampleFormats.Arrays ? null : SiteFolders.Of(job.Paths, format, hasClasses: !job.PredictsInput);
        if (sites is not null)
        {
            job = job with { Paths = sites.Paths };
            if (Path.GetRelativePath(former.Paths[0], job.Paths[0]) is not "." and var below)
            {
                decisions.Add($"All sites have only the folder {below}, so the folders in it are the classes.");
                marks.Add(DeviceFiles.Of(job.Paths) is { Devices: [_, _, ..] } files ? files.Devices[0] : $"{former.Paths[0]}");
            }

            job = format == SampleFormats.Pictures ? WithPictures(job, sites, kinds, decisions) : job;
        }

        job = PretrainedNetwork.Fit(job, request, settings, kinds, decisions);
        var newData = format == SampleFormats.Arrays ? "NEW.npz" : "FOLDER";
        if (request.IsCanoe)
        {
            return new CanoeJobMaker(request, settings, kinds).OfSamples(job, decisions, newData, folder, cancellationToken);
        }

        var made = new MadeJob(settings.TreeOf(job), kinds, folder, decisions)
        {
            NewData = newData,
            Marks = marks,
            Undescribed = request.Undescribed is { } plain
                ? () => new SampleJobMaker(format, plain, settings, TextWriter.Null).Make(kinds, folder, cancellationToken)
                : null,
            Former = new(settings.TreeOf(former with { HasLongRounds = job.HasLongRounds }), kinds, folder, []) { NewData = newData },
        };
        return job.PredictsInput && sites is not null ? OfGoodParts(job, sites, made, kinds, [.. decisions]) : made;
    }

    // Releases up to 3bb77835 made the job 'whole', which learns the pixels of all folders.
    private MadeJob OfGoodParts(JobOutline job, SiteFolders sites, MadeJob whole, KindCatalog kinds, List<string> decisions)
    {
        List<PartFolders> parts = [.. sites.Folders.Select(site => new PartFolders(site, request.LearnsAllFolders))];
        decisions.AddRange(parts.SelectMany(static site => site.Decisions()));
        job = job with { Paths = [.. parts.Select(static site => site.Learned)] };
        if (format == SampleFormats.Pictures)
        {
            var pictures = SiteFolders.Of(job.Paths, format, hasClasses: false)?.FileCount ?? 0;
            job = OnNetwork(job, pictures, kinds, decisions) ?? PictureModel.ChooseAutoencoder(job, settings, decisions);
        }

        var devices = DeviceFiles.Of(job.Paths).Devices.Select(device => parts.Count == 1 ? $"[{device}]" : device).ToList();
        return new(settings.TreeOf(job), kinds, whole.Folder, decisions)
        {
            NewData = whole.NewData,
            Trial = new PartTrial(parts).Show,
            Marks = [$"features: {SourceSpec.Texture}", .. devices.Where((_, site) => parts[site].IsDivided)],
            GoodFolders = [.. devices.Where((_, site) => parts[site].HasDefects)],
            Former = whole,
        };
    }

    private JobOutline JobOf(string[] paths)
    {
        var predict = request.Predict ?? request.Model?.Predict;
        var predictsInput = (settings.Basics(paths).Predict ?? predict) == "input";
        var usualKind = format switch
        {
            _ when predictsInput => "mlp",
            _ when request.IsCanoe => CanoeJobMaker.UsualKind,
            SampleFormats.Pictures => "cnn",
            SampleFormats.Sound => ModelSpec.TreesKind,
            _ => "mlp",
        };
        var model = request.Model?.Spec ?? settings.Basics(paths, usualKind).Model;
        var isSound = format == SampleFormats.Sound;
        int[] hidden = request.Predict == "input" ? [32, 8, 32] : [64, 32];
        return new(paths, request.Label?.Trim() ?? string.Empty, model.Kind == "mlp" ? model with { Hidden = hidden } : model)
        {
            Title =
                isSound ? $"{request.JobWord}-recordings"
                : format == SampleFormats.Pictures ? $"{request.JobWord}-pictures"
                : $"{request.JobWord}-arrays",
            Origin = "the job for these files",
            Format = format,
            PredictsNumbers = predict == "number",
            PredictsInput = predictsInput,
            WindowSamples = !isSound
                ? null
                : request.Window
                    ?? request.Model?.Window?.Samples
                    ?? (request.Model?.Sample.DefaultIfEmpty().Max() is > 2 and var samples ? samples : SampleFormats.UsualWindow),
            WindowFeatures = request.Model?.Window?.Features ?? [],
            HasRawWindows = request.Model is { Window: null or { IsRaw: true } } || model.Kind == "cnn",
            IsDeep = !model.IsTrees,
            EarlyStop = JobOutline.EarlyStopOf(model),
            Mean = request.Mean,
            Deviation = request.Deviation,
        };
    }

    private JobOutline WithPictures(JobOutline job, SiteFolders sites, KindCatalog kinds, List<string> decisions)
    {
        if ((request.Model?.Described?.Description.Bits ?? PictureDepth.Of(DataFolder.Everywhere, sites.Folders)) is { } bits)
        {
            decisions.Add($"The pictures use {bits} of their 16 bits, so the level {(1 << bits) - 1} counts as white.");
            job = job with { Bits = bits };
        }

        return job.PredictsInput ? job
            : request.IsCanoe ? PictureModel.ChooseForSites(job, settings, decisions)
            : OnNetwork(job, sites.FileCount, kinds, decisions) ?? PictureModel.Choose(job, sites.FileCount, settings, kinds, decisions);
    }

    private JobOutline? OnNetwork(JobOutline job, long pictures, KindCatalog kinds, List<string> decisions) =>
        request.IsBeforeSolving ? null : new NetworkChoice(OwnNetwork.OfTool, settings, kinds).Choose(job, pictures, decisions);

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
