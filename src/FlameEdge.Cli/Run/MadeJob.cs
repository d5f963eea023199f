using FlameEdge.Agent.Output;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.Output;
using FlameEdge.Files;
using FlameEdge.JobFile;
using FlameEdge.Models.Loading;
using FlameEdge.Planning;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>The planned job for the data files of a command line. This class prints the texts before and after its run.</summary>
/// <param name="kinds">The program's own kinds.</param>
internal sealed class MadeJob(PlannedJob planned, CsvRequest request, KindCatalog kinds) : IMadeJob
{
    private const string Predictor = "predictor.onnx";

    // Longer jobs are shortened on the screen. Only a long list of files makes a job that long.
    private const int ShownLines = 40;

    private string _file = string.Empty;

    /// <inheritdoc/>
    public required string Folder { get; init; }

    /// <inheritdoc/>
    public StoredJob Stored { get; } = new(SpecYaml.Of(planned.Tree)) { Doubts = planned.Doubts, IsComplete = true };

    /// <inheritdoc/>
    public DatasetLoader Loader => request.Loader;

    /// <summary>Tries the predictor at this path after the run, and writes the result; null if the run's score is enough.</summary>
    public Action<TextWriter, string>? Trial { get; init; }

    /// <summary>The name of new data in the next steps.</summary>
    public string NewData { get; init; } = "NEW.csv";

    /// <inheritdoc/>
    public JobReading Read(IReadOnlySet<string> programs, IReadOnlySet<RoleName>? rolesHere, TextWriter error)
    {
        var found = new SpecProblems();
        var tree = planned.Tree.Copy();
        if (JobReader.Read(tree, Path.GetFullPath(Folder), [], programs, kinds, found, rolesHere) is not { } job)
        {
            Reports.Write(error, found);
            return new(null, found, null);
        }

        // The user named files, not devices, so notes about derived device names are not shown.
        foreach (var note in found.Notes.Where(note => !note.EndsWith(" (device)", StringComparison.Ordinal)))
        {
            error.WriteLine(note);
        }

        return new(Expansion.Expand(job), found, tree);
    }

    /// <inheritdoc/>
    public void Show(TextWriter output, string? file)
    {
        if ((planned.Tree["model"] as SpecMapping)?["path"] is SpecScalar { Text: OwnNetwork.FileName })
        {
            OwnNetwork.OfTool.CopyTo(Folder);
        }

        _file = file ?? string.Empty;
        foreach (var line in planned.Decisions)
        {
            output.WriteLine(line);
        }

        output.WriteLine(file is null ? "A run would have this job:" : $"This job is saved as {file}:");
        output.WriteLine();
        var lines = Stored.Text!.TrimEnd().Split('\n'); // A planned job has a text.
        var half = ShownLines / 2;
        foreach (var line in lines.Length <= ShownLines ? lines : [.. lines[..half], "      …", .. lines[^half..]])
        {
            output.WriteLine($"  {line}");
        }

        output.WriteLine();
    }

    /// <inheritdoc/>
    public void ShowWorth(TextWriter output, JobSpec job, JobResult result)
    {
        using var worth = new StringWriter();
        WorthText.Write(worth, job, result);
        output.Write(
            worth
                .GetStringBuilder()
                .Replace("list them under ignore", "add --ignore COLUMN for each")
                .Replace("add window: { samples: 256 }", "add --window 256")
        );
    }

    /// <inheritdoc/>
    public void ShowNextSteps(TextWriter output, IReadOnlyList<string> files)
    {
        if (files.Contains(Predictor))
        {
            Trial?.Invoke(output, Path.Combine(Folder, Predictor));
        }

        output.WriteLine();
        output.WriteLine($"To change the job, edit it and run it: flame-edge run {ShellWord.Of(_file)}");

        // Each Canoe site has its predictor in a folder of its own.
        var ofSites = files.Where(static file => file.StartsWith("site_", StringComparison.Ordinal) && Path.GetFileName(file) == Predictor);
        if ((files.Contains(Predictor) ? Predictor : ofSites.Min(StringComparer.Ordinal)) is { } predictor)
        {
            var named = (DatasetEntry.Of(planned.Tree)?["csv"] as SpecMapping)?["encoding"] as SpecScalar;
            var data = FileEncodings.Common(named?.Text) is { } common ? $"{NewData} --encoding {ShellWord.Of(common)}" : NewData;
            output.WriteLine($"Next, predict new rows: flame-edge model predict {ShellWord.Of(Path.Combine(Folder, predictor))} {data}");
        }
    }
}
