using FlameEdge.Planning;
using FlameEdge.Cli.CsvRunning.Forecasts;
using FlameEdge.Cli.CsvRunning.Scoring;
using FlameEdge.Cli.CsvRunning.Sites;
using FlameEdge.Cli.Output;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Finds the files of a command line, examines their values, and makes the job that learns from them.</summary>
/// <param name="settings">The values of <c>--set</c>.</param>
/// <param name="error">Gets a line for each file that is left out.</param>
internal sealed class CsvJobMaker(CsvRequest request, GivenSettings settings, TextWriter error)
{
    // Each trainer stores its update in each round. With hundreds of trainers on one machine, trees would take half an hour. Trees grow
    // from sums over all rows, so one dataset of all files gives an equally good model.
    private const int MaxDevices = 20;

    /// <summary>Makes the job for a request with a label.</summary>
    /// <exception cref="FlameEdgeException">No job can be made from the files or the options.</exception>
    public MadeJob Make(KindCatalog kinds, string? folder, CancellationToken cancellationToken)
    {
        var label = request.Label!.Trim(); // The label is not null, because a request without one only lists the columns.
        var paths = FileSearch.Find(request.Paths, error);
        var (csv, predict, model) = settings.Basics(paths, request.IsCanoe ? CanoeJobMaker.UsualKind : ModelSpec.TreesKind);
        model = request.Model?.Spec ?? model;
        using var exports = new ExportTables(request, csv, error);
        paths = exports.Save(paths, folder, cancellationToken);
        var forecast = new Forecast(request, settings, kinds);
        predict ??= request.Predict ?? (forecast.Ahead is null ? null : "number");
        var files = new GivenFiles(request.Loader, csv, cancellationToken);
        var spare = new SpareTexts(label, HasTimes: forecast.Ahead is not null);
        var survey = FileSurvey.Of(UsableFiles.Among(paths, label, csv, error), spare, predict == "class", files, error, request.Progress);
        var column = survey.Column(label)!; // Each usable file has the label column, so it is found.
        if (request.Ahead is not null && !column.IsNumeric)
        {
            throw new DatasetException($"--ahead forecasts a number, but the column '{column.Name}' has too few. Name another column");
        }

        var isKnownNumber = request.Model?.Described?.Description.Measured is [{ IsClass: false } known] && known.Column == column.Name;

        // Nothing can be learned from a month without faults, but it can score a model.
        var isOneScoredClass = column.Texts.Count == 1 && predict != "number" && !isKnownNumber && settings.OnlyScores(paths);
        var choice = isOneScoredClass
            ? new(false, [], column.EmptyRows, [])
            : LabelChoice.Of(column, predict ?? (isKnownNumber ? "number" : null));
        var job = new JobOutline(survey.Paths, column.Name, model)
        {
            Title = SafeName.From($"{request.JobWord} {label}")!, // The safe name is not null, because its first word always remains.
            Origin = "the job for the CSV files",
            PredictsNumbers = choice.IsNumber,
            IsMerged = model.IsTrees && survey.Paths.Count > MaxDevices,
            Classes = choice.NamedClasses,
            RequiresLabel = choice.UnlabelledRows > 0,
            Ignore = [.. request.Ignore.SelectMany(text => Ignored(text.Trim(), label, survey)).Distinct(StringComparer.Ordinal)],
            WindowSamples = request.Window ?? request.Model?.Window?.Samples,
            WindowFeatures = request.Model?.Window?.Features ?? [],
            HasRawWindows = request.Model is ({ TakesWindows: true } or { Window.IsRaw: true }) || model.Kind == "cnn",
            IsDeep = request.Model is not null || model.Kind == "cnn",
            Mean = request.Mean,
            Deviation = request.Deviation,
        };
        job = request.IsCanoe ? CanoeJobMaker.WithSites(job) : job;
        List<string> lines = [.. choice.Lines];
        var tables = new ChosenTables(request, settings, kinds);
        job = forecast.Fit(tables.WithCategories(job, cancellationToken), lines, cancellationToken);
        if (forecast.Ahead is not null)
        {
            request.Loader.Release(keepsFiles: true); // The rows of the trials would stay beside those of the run.
        }

        job = tables.WithTraining(PretrainedNetwork.Fit(job, request, settings, kinds, lines), cancellationToken);
        var tree = settings.TreeOf(job);
        lines.AddRange([.. ChosenTables.Lines(job), .. Merged(job, tree), .. Identifiers(survey, job)]);
        var labels = LabelSurvey.Of(survey, job, files, cancellationToken);
        return request.IsCanoe
            ? new CanoeJobMaker(request, settings, kinds).OfTables(job, labels, lines, folder, cancellationToken)
            : Scored(job, labels, lines, kinds, folder, cancellationToken);
    }

    /// <summary>Lists the columns for a request without a label, and returns the error that ends the command.</summary>
    public TopologyException ListColumns(CancellationToken cancellationToken)
    {
        try
        {
            var paths = FileSearch.Find(request.Paths, error);
            var csv = settings.Basics(paths).Csv;
            using var exports = new ExportTables(request, csv, error);
            paths = exports.List(paths, cancellationToken);
            var files = new GivenFiles(request.Loader, csv, cancellationToken);
            var survey = FileSurvey.Of(
                UsableFiles.Among(paths, null, csv, error),
                new(null, HasTimes: false),
                needsTexts: false,
                files,
                error,
                request.Progress
            );
            return new(ColumnList.Write(error, survey));
        }
        catch (DatasetException fault)
        {
            return new(fault.Message, fault);
        }
    }

    // People also write several names with commas between them. A range, such as p0..p9, is checked when the job runs.
    private static string[] Ignored(string text, string label, FileSurvey survey)
    {
        var names = survey.Column(text) is null ? text.Split(',', StringSplitOptions.TrimEntries) : [text];
        foreach (var name in names.Where(name => !name.Contains("..", StringComparison.Ordinal)))
        {
            if (survey.Column(name) is not { } column)
            {
                var hint = FaultText.Hint(name, [.. survey.Columns.Select(other => other.Name)]);
                throw new DatasetException($"--ignore {text}: no file has a column '{name}'{hint}");
            }

            if (column == survey.Column(label))
            {
                throw new TopologyException($"--ignore {text}: '{name}' is the label, which is never a feature; leave it out here");
            }
        }

        return names;
    }

    // Chooses the scored rows. A run that an earlier release has begun resumes with the job of that release.
    private MadeJob Scored(
        JobOutline job,
        LabelSurvey labels,
        List<string> lines,
        KindCatalog kinds,
        string? folder,
        CancellationToken cancellationToken
    )
    {
        var tree = settings.TreeOf(job);
        var isForecast = GivenSettings.EntryOf(tree)?["ahead"] is not null;
        var learnsPresent = !isForecast && !settings.OnlyScores(job.Paths);
        var held = new HeldFiles(labels, isAllowed: !settings.ChoosesScoredRows && (learnsPresent || !job.PredictsNumbers));
        var scoresLastRows = learnsPresent && !held.KeepsRange && tree["evaluation"] is null;
        FileDoubt[] doubts = [.. isForecast ? [] : labels.Doubts, .. scoresLastRows ? labels.MachineDoubts : []];
        var stopping = job with { EarlyStop = JobOutline.EarlyStopOf(job.Model) };
        var stops = $"{EarlyStopKey.Name}:";
        var holds = $"evaluation: {HeldFiles.Dataset}";
        var oldest = new MadeJob(tree, kinds, folder, lines) { Doubts = [.. new HeldFiles(labels, isAllowed: false).Doubts, .. doubts] };
        var made = new MadeJob(held.TreeOf(stopping, settings), kinds, folder, [.. lines, .. held.LinesOf(job)])
        {
            Doubts = [.. held.Doubts, .. doubts],
            Marks = held.KeepsRange ? [holds] : [stops, holds],
            Undescribed = request.Undescribed is { } plain
                ? () => new CsvJobMaker(plain, settings, TextWriter.Null).Make(kinds, folder, cancellationToken)
                : null,
            Former = held.KeepsRange
                ? new(settings.TreeOf(stopping), kinds, folder, lines)
                {
                    Doubts = doubts,
                    Marks = [stops],
                    Former = oldest,
                }
                : oldest,
        };
        if (job.Model.IsTrees && scoresLastRows && !held.HasFiles && !settings.ChoosesScoredRows)
        {
            made.WithHeldOut = new(settings.TreeOf(stopping with { LearnsHeldOut = true }), kinds, folder, lines)
            {
                Doubts = made.Doubts,
                Marks = [MadeJob.HeldOut],
                Former = made,
            };
            return settings.ChoosesRounds ? made : made.WithHeldOut;
        }

        return held.KeepsRange && MachineAge.Of(labels, job, settings.TryRead(job, kinds), request.Model?.Described?.Description) is { } age
            ? new(age.AddTo(held.TreeOf(stopping, settings)), kinds, folder, [.. lines, .. held.LinesOf(job), age.Line])
            {
                Doubts = made.Doubts,
                Marks = [MachineAge.Mark],
                Former = made,
            }
            : made;
    }

    private static string[] Merged(JobOutline job, SpecMapping tree) =>
        job.IsMerged && GivenSettings.EntryOf(tree)?["merge"] is SpecScalar { Text: "true" }
            ?
            [
                $"The {job.Paths.Count} files are one dataset, which is much faster. "
                    + $"For one gateway per file, add --set datasets.{JobOutline.Dataset}.merge=false",
            ]
            : [];

    // Row numbers and time stamps need no line here: the job leaves them out and reports it.
    private static IEnumerable<string> Identifiers(FileSurvey survey, JobOutline job) =>
        survey
            .Columns.Where(column => column.LooksLikeIdentifier && column.WhyNoFeature is null or ColumnUse.Empty)
            .Except(job.Ignore.Append(job.Label).Select(survey.Column).OfType<ColumnValues>())
            .Select(column =>
                $"'{column.Name}' looks like an identifier or a counter, and the model learns from it. "
                + $"If it measures nothing, add --ignore {ShellWord.Of(column.Name)}"
            );
}
