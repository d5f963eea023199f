using System.Text.RegularExpressions;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;

namespace FlameEdge.Running;

/// <summary>Finds the results that a run of any release has written into a folder.</summary>
/// <remarks>
/// People keep their own files there too. So a file counts only if it has a result's name, and lies beside one that only runs write.
/// </remarks>
internal static partial class ResultFiles
{
    private const string Result = "result.json";
    private const string Parameters = "model.parameters";
    private const string Site = "site.json";

    /// <summary>The full paths. In each folder, the file that shows the others to be results comes last.</summary>
    public static List<string> In(string folder) =>
        [
            .. PersonalIn(Path.Join(folder, "personal")),
            .. MapsIn(Path.Join(folder, "maps")),
            .. Directory.EnumerateDirectories(folder, "*_*").SelectMany(OfWorker),
            .. File.Exists(Path.Join(folder, Parameters)) || ResultIn(folder) is not null ? OfModel(folder) : [],
        ];

    private static IEnumerable<string> OfModel(string folder)
    {
        // A long run has a large record, so it is read only if a file may have its name from there.
        var isNeeded =
            File.Exists(Path.Join(folder, RunLoops.StartFile))
            || Directory.EnumerateFiles(folder, "*.png").Any(static path => !PlotNames.Fixed.Contains(Path.GetFileName(path)));
        var result = isNeeded ? ResultIn(folder) : null;
        var isOfLoop = result?.Runtime.Contains("; trainer ", StringComparison.Ordinal) == true;
        return Existing(
            folder,
            [
                .. PlotNames.Fixed,
                .. result is null ? [] : PlotNames.Of(result),
                .. isOfLoop ? [RunLoops.StartFile] : Array.Empty<string>(),
                .. SiteFile.Names,
                Parameters,
                Result,
            ]
        );
    }

    // The folder of a Canoe site or of an experiment. One with a state is the --out of another process.
    private static IEnumerable<string> OfWorker(string folder)
    {
        var worker = Path.GetFileName(folder);
        return !WorkerName().IsMatch(worker) || !IsPlainFolder(folder) || Directory.Exists(Path.Join(folder, "state")) ? []
            : File.Exists(Path.Join(folder, Site)) ? Existing(folder, [.. SiteFile.Names, Site])
            : ResultIn(folder)?.Server == worker ? OfModel(folder)
            : [];
    }

    private static IEnumerable<string> PersonalIn(string folder) =>
        from path in IsPlainFolder(folder) ? Directory.GetFiles(folder, "*.parameters") : []
        let worker = Path.GetFileNameWithoutExtension(path)
        where WorkerName().IsMatch(worker)
        from file in Existing(
            folder,
            [$"{worker}.json", $"{worker}.onnx", $"{worker}.predictor.onnx", $"{worker}.safetensors", $"{worker}.parameters"]
        )
        select file;

    // Maps with other names come from model predict, and keep the folder's mark.
    private static IEnumerable<string> MapsIn(string folder)
    {
        var mark = Path.Join(folder, FolderLevels.MapsFile);
        if (!IsPlainFolder(folder) || !File.Exists(mark))
        {
            return [];
        }

        string[] maps = [.. Directory.GetFiles(folder, "held-out-*.map.png"), .. Directory.GetFiles(folder, "test-*.map.png")];
        return Directory.GetFileSystemEntries(folder).Length == maps.Length + 1 ? maps.Append(mark) : maps;
    }

    private static JobResult? ResultIn(string folder)
    {
        try
        {
            return File.Exists(Path.Join(folder, Result)) ? JobResult.Read(Path.Join(folder, Result)) : null;
        }
        catch (DatasetException)
        {
            return null;
        }
    }

    // A link may lead to the results of another folder.
    private static bool IsPlainFolder(string path) => new DirectoryInfo(path) is { Exists: true, LinkTarget: null };

    private static IEnumerable<string> Existing(string folder, IEnumerable<string> names) =>
        names.Distinct(StringComparer.Ordinal).Select(name => Path.Join(folder, name)).Where(File.Exists);

    [GeneratedRegex(@"^[a-z0-9-]+_[0-9]+\z", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex WorkerName();
}
