using FlameEdge.Agent.Output;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.CsvRunning.Forecasts;
using FlameEdge.Cli.CsvRunning.Scoring;
using FlameEdge.Cli.Output;
using FlameEdge.Models.Description;
using FlameEdge.Planning;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;
using FlameEdge.Writing;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>
/// The job for the data files of a command line. This class checks and saves the job, and prints the texts before and after the run.
/// </summary>
/// <param name="tree">The job's syntax tree.</param>
/// <param name="kinds">The program's own kinds.</param>
/// <param name="folder">The folder for the results; null for the default.</param>
/// <param name="decisions">One line for each decision that was made from the files' content.</param>
internal sealed class MadeJob(SpecMapping tree, KindCatalog kinds, string? folder, IReadOnlyList<string> decisions) : IMadeJob
{
    /// <summary>The key of a job that also learns from its held-out rows.</summary>
    public const string HeldOut = "withHeldOut:";

    private const string Predictor = "predictor.onnx";
    private const string LastLayer = "lastLayer:";
    private const string Change = "learn: change";

    // Longer jobs are shortened on the screen. Only a long list of files makes a job that long.
    private const int ShownLines = 40;

    // The keys that can follow from what a model file records.
    private static readonly string[] s_ofModelFile = ["newLastLayer:", "predict:", "bits:", "features:"];

    // The text is made first, because the reader replaces the parameters in the tree.
    private readonly string _text = SpecYaml.Of(tree);
    private string _file = string.Empty;

    /// <inheritdoc/>
    public string Folder { get; } = folder ?? Path.Combine("out", SafeName.From((tree["job"] as SpecScalar)?.Text ?? "") ?? "job");

    /// <summary>The job that earlier releases made from the same command line.</summary>
    public MadeJob? Former { get; init; }

    /// <summary>The job that also learns from its held-out rows. A run that began so resumes so, also with other rounds.</summary>
    public MadeJob? WithHeldOut { get; set; }

    /// <summary>Makes the job of releases that ignored the description in the model file; null if it has none.</summary>
    public Func<MadeJob>? Undescribed { get; init; }

    /// <summary>Makes the job of releases that had no key <c>lastLayer</c>.</summary>
    public Func<MadeJob>? BeforeSolving { get; set; }

    /// <summary>Makes the job of releases that had no key <c>learn</c>.</summary>
    public Func<MadeJob>? BeforeChange { get; set; }

    /// <summary>Makes the job that learns all subfolders as usual, as release 0.5.0 did.</summary>
    public Func<MadeJob>? OfAllFolders { get; set; }

    /// <summary>The texts of this job that name folders of good parts, and that the job of <see cref="OfAllFolders"/> lacks.</summary>
    public IReadOnlyList<string> GoodFolders { get; init; } = [];

    /// <summary>Makes the job of a forecast with these inputs.</summary>
    public Func<ChosenInputs, MadeJob>? WithInputs { get; set; }

    /// <summary>Makes the job with this choice; null if it is made with the choice of a saved job already.</summary>
    public Func<TableChoice, MadeJob>? WithChoice { get; set; }

    /// <summary>Texts of this job that <see cref="Former"/> lacks. A saved job without any of them is the former one.</summary>
    public IReadOnlyList<string> Marks { get; init; } = [];

    /// <summary>Tries the predictor at this path after the run, and writes the result; null if the run's score is enough.</summary>
    public Action<TextWriter, string>? Trial { get; init; }

    /// <summary>The name of new data in the next steps.</summary>
    public string NewData { get; init; } = "NEW.csv";

    /// <summary>The doubts that the files raise.</summary>
    public IReadOnlyList<FileDoubt> Doubts { get; init; } = [];

    /// <inheritdoc/>
    public IMadeJob ForResume() =>
        SavedJob.Read(Folder) switch
        {
            { } saved when OfAllFolders is { } make && GoodFolders.Any(good => Has(_text, good) && !Has(saved, good)) => make().ForResume(),
            { } saved when WithChoice is { } make => make(ChosenTables.In(saved)).ForResume(),
            { } saved when BeforeChange is { } make && Has(_text, Change) && !Has(saved, Change) => make().ForResume(),
            { } saved when WithInputs is { } make && Has(_text, Change) && ChosenInputs.Of(saved) != ChosenInputs.Of(_text) => make(
                    ChosenInputs.Of(saved)
                )
                .ForResume(),
            { } saved when WithHeldOut is { } job && Has(saved, HeldOut) && !Has(_text, HeldOut) => job,
            { } saved when Has(saved, LastLayer) => this,
            not null when BeforeSolving is { } make && Has(_text, LastLayer) => make().ForResume(),
            { } saved when Undescribed is { } make && s_ofModelFile.Any(key => Has(saved, key) != Has(_text, key)) => make().ForResume(),
            { } saved when !Marks.Any(mark => Has(saved, mark)) => Former?.ForResume() ?? this,
            _ => this,
        };

    /// <inheritdoc/>
    public IEnumerable<string> DoubtsAbout(DataDescription? description) =>
        Doubts.Where(doubt => doubt.AppliesTo(description)).Select(static doubt => doubt.Text);

    /// <inheritdoc/>
    public JobPlan? Read(IReadOnlySet<string> programs, IReadOnlySet<RoleName>? rolesHere, TextWriter error)
    {
        var found = new SpecProblems();
        var job = JobReader.Read(tree, Path.GetFullPath(Folder), [], programs, kinds, found, rolesHere);
        if (job is null)
        {
            Reports.Write(error, found);
            return null;
        }

        // The user named files, not devices, so notes about derived device names are not shown.
        foreach (var note in found.Notes.Where(note => !note.EndsWith(" (device)", StringComparison.Ordinal)))
        {
            error.WriteLine(note);
        }

        return Expansion.Expand(job);
    }

    /// <inheritdoc/>
    public void Save(TextWriter output)
    {
        if ((tree["model"] as SpecMapping)?["path"] is SpecScalar { Text: OwnNetwork.FileName })
        {
            OwnNetwork.OfTool.CopyTo(Folder);
        }

        _file = SavedJob.Write(Folder, _text, output);
        foreach (var line in decisions)
        {
            output.WriteLine(line);
        }

        output.WriteLine($"This job is saved as {_file}:");
        output.WriteLine();
        var lines = _text.TrimEnd().Split('\n');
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
            var named = (GivenSettings.EntryOf(tree)?["csv"] as SpecMapping)?["encoding"] as SpecScalar;
            var data = named is null ? NewData : $"{NewData} --encoding {ShellWord.Of(named.Text)}";
            output.WriteLine($"Next, predict new rows: flame-edge model predict {ShellWord.Of(Path.Combine(Folder, predictor))} {data}");
        }
    }

    private static bool Has(string job, string mark) => job.Contains(mark, StringComparison.Ordinal);
}
