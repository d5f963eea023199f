using FlameEdge.Diagnostics;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Makes the job for npz files, and for folders that have a subfolder of pictures or recordings for each class.</summary>
/// <param name="format">One of <see cref="SampleFormats"/>.</param>
/// <param name="error">Gets a line for each path that is left out.</param>
internal sealed class SampleJobMaker(string format, CsvRequest request, GivenSettings settings, TextWriter error)
{
    // These are 64 ms of sound at 16 kHz, and 21 ms at 48 kHz.
    private const int UsualWindow = 1024;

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
    public MadeJob Make(KindCatalog kinds, string? folder)
    {
        RefuseOptionsOfTables();
        var paths = Paths();
        var usualKind = format switch
        {
            SampleFormats.Pictures => "cnn",
            SampleFormats.Sound => ModelSpec.TreesKind,
            _ => "mlp",
        };
        var model = request.Model?.Spec ?? settings.Basics(paths, usualKind).Model;
        var isSound = format == SampleFormats.Sound;
        var job = new CsvJob(paths, request.Label?.Trim() ?? string.Empty, model.Kind == "mlp" ? model with { Hidden = [64, 32] } : model)
        {
            Title =
                isSound ? "learn-recordings"
                : format == SampleFormats.Pictures ? "learn-pictures"
                : "learn-arrays",
            Origin = "the job for these files",
            Format = format,
            PredictsNumbers = request.Predict == "number",
            WindowSamples = !isSound
                ? null
                : request.Window ?? (request.Model?.Sample.DefaultIfEmpty().Max() is > 2 and var samples ? samples : UsualWindow),
            HasRawWindows = request.Model is not null || model.Kind == "cnn",
            IsDeep = !model.IsTrees,
            EarlyStop = CsvJobMaker.EarlyStopOf(model),
        };
        return new(settings.TreeOf(job), kinds, folder, []) { NewData = format == SampleFormats.Arrays ? "NEW.npz" : "FOLDER" };
    }

    private static string? FormatOf(string path)
    {
        if (!Directory.Exists(path))
        {
            return SampleFormats.OfFile(path) is SampleFormats.Arrays ? SampleFormats.Arrays : null;
        }

        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 8 };
        var formats = Directory
            .EnumerateFileSystemEntries(path, "*", options)
            .Take(SurveyedEntries)
            .Select(SampleFormats.OfFile)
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
            { TimeFormat: not null } => "--time-format",
            _ => null,
        };
        if (surplus is not null)
        {
            throw new TopologyException($"{surplus} does not apply to data of the format {format}; leave it out");
        }
    }
}
