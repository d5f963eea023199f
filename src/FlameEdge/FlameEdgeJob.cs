using System.Diagnostics.CodeAnalysis;
using FlameEdge.Diagnostics;
using FlameEdge.FromCode;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Planning;
using FlameEdge.Planning.Programs;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge;

/// <summary>Runs jobs in this process. The workers learn a model together, and the result is ready to predict.</summary>
public static class FlameEdgeJob
{
    /// <summary>Runs a job file until the job is over.</summary>
    /// <param name="path">A job file, YAML or JSON, or a folder with <c>job.yaml</c> or <c>job.json</c>.</param>
    /// <param name="options">The results folder, a broker and your own code; null for a run that keeps no files.</param>
    /// <param name="progress">Receives each finished round, in order. An exception from it stops the job.</param>
    /// <param name="cancellationToken">Stops the job. Finished rounds stay in <see cref="FlameEdgeJobOptions.Folder"/>.</param>
    /// <returns>The result with the learned model, which the caller must dispose.</returns>
    /// <exception cref="ArgumentException">An option does not fit the job.</exception>
    /// <exception cref="TopologyException">The job is invalid. The message has one line for each problem.</exception>
    /// <exception cref="JobFailedException">The job has failed, so there is no reliable model.</exception>
    /// <exception cref="UserCodeException">Code of your own has failed.</exception>
    /// <exception cref="FlameEdgeException">A problem with the data, the state folder or the broker prevents the run.</exception>
    public static Task<FlameEdgeResult> RunAsync(
        string path,
        FlameEdgeJobOptions? options = null,
        IProgress<RoundResult>? progress = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        options ??= new();

        // Leaves the caller's thread, because a desktop application may block its UI thread while it waits for the result.
        return Task.Run(() => new PackageRun(options, progress).RunAsync(path, cancellationToken), cancellationToken);
    }

    /// <summary>Runs a job that your program has created or changed, such as one from <c>FromCsv</c> or <c>FromRows</c>.</summary>
    /// <inheritdoc cref="RunAsync(string, FlameEdgeJobOptions?, IProgress{RoundResult}?, CancellationToken)"/>
    /// <param name="job">The job.</param>
    /// <param name="options">The results folder, a broker and your own code; null for a run that keeps no files.</param>
    /// <param name="progress">Receives each finished round, in order. An exception from it stops the job.</param>
    /// <param name="cancellationToken">Stops the job. Finished rounds stay in <see cref="FlameEdgeJobOptions.Folder"/>.</param>
    public static Task<FlameEdgeResult> RunAsync(
        JobSpec job,
        FlameEdgeJobOptions? options = null,
        IProgress<RoundResult>? progress = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(job);
        options ??= new();
        return options.Overrides.Count == 0
            ? Task.Run(
                () => new PackageRun(options, progress).RunAsync(options.PlanOf(job), job: null, cancellationToken),
                cancellationToken
            )
            : throw new ArgumentException("Overrides change a job file. Change the job itself: job with { … }", nameof(options));
    }

    /// <summary>
    /// Creates a job that learns to predict a column of CSV files with boosted trees. Each file holds the rows of one trainer, which does
    /// not share them. A fifth of the rows is held out to test the model, or whole files if each has one class.
    /// </summary>
    /// <remarks>When the job runs, it gets the choices and warnings of <c>flame-edge run --label</c>.</remarks>
    /// <param name="files">The files; at least one.</param>
    /// <param name="label">The column to predict. Its values are classes.</param>
    /// <param name="rounds">The rounds of a linear model, which is then learned in place of trees; null for trees.</param>
    /// <param name="encoding">
    /// The files' code page, such as <c>windows-1252</c>, or that of some: <c>b.csv=windows-1252,c.csv=windows-1251</c>. Null for UTF-8. A
    /// byte-order mark counts first.
    /// </param>
    /// <param name="categories">The columns of texts to learn from; empty for none, and null to find them.</param>
    /// <param name="ignore">The columns that are not learned from; null for none.</param>
    /// <returns>The job, which can be changed: <c>job with { Rounds = … }</c>. The files are read when it runs.</returns>
    /// <exception cref="ArgumentException">There is no file, or one does not exist.</exception>
    public static JobSpec FromCsv(
        IEnumerable<string> files,
        string label,
        int? rounds = null,
        string? encoding = null,
        IEnumerable<string>? categories = null,
        IEnumerable<string>? ignore = null
    )
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        ArgumentOutOfRangeException.ThrowIfLessThan(rounds ?? 1, 1, nameof(rounds));
        return OfFiles(
            new(PathsOf(files), label, new() { Kind = rounds is null ? ModelSpec.TreesKind : "softmax" }),
            rounds,
            encoding,
            categories,
            ignore
        );
    }

    /// <summary>
    /// Creates a job that learns to predict a column of CSV files with a model of your choice. Each file holds the rows of one trainer.
    /// </summary>
    /// <remarks>
    /// A fifth of the rows is held out to test the model. Trees need no settings. A network learns for up to 20 rounds, or for up to 200
    /// rounds of one step if a file lacks a class.
    /// </remarks>
    /// <param name="files">The files; at least one.</param>
    /// <param name="label">The column to predict. Its values are classes.</param>
    /// <param name="model">The model to learn. <c>new ModelSpec { Kind = "trees" }</c> suits most tables.</param>
    /// <param name="encoding">
    /// The files' code page, such as <c>windows-1252</c>, or that of some: <c>b.csv=windows-1252,c.csv=windows-1251</c>. Null for UTF-8. A
    /// byte-order mark counts first.
    /// </param>
    /// <param name="categories">The columns of texts to learn from; empty for none, and null to find them.</param>
    /// <param name="ignore">The columns that are not learned from; null for none.</param>
    /// <returns>The job, which can be changed: <c>job with { Seed = 2 }</c>. The files are read when it runs.</returns>
    /// <exception cref="ArgumentException">There is no file, or one does not exist.</exception>
    /// <exception cref="TopologyException">The model's settings do not fit its kind.</exception>
    public static JobSpec FromCsv(
        IEnumerable<string> files,
        string label,
        ModelSpec model,
        string? encoding = null,
        IEnumerable<string>? categories = null,
        IEnumerable<string>? ignore = null
    )
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        ArgumentNullException.ThrowIfNull(model);
        return OfFiles(new(PathsOf(files), label, model), rounds: null, encoding, categories, ignore);
    }

    /// <summary>Creates a job that learns to predict a column of rows that your code gives.</summary>
    /// <remarks>The last fifth of the rows of each class is held out to test the model, so give the oldest rows first.</remarks>
    /// <typeparam name="TRow">
    /// A type with a public property for each column, or a dictionary of values by column name. Values are as for
    /// <see cref="FlameEdgeModel.Predict(IReadOnlyDictionary{string, object})"/>.
    /// </typeparam>
    /// <param name="rows">The rows. Each run of the job enumerates them once, on the thread pool.</param>
    /// <param name="label">The column to predict.</param>
    /// <param name="options">The model and the columns; null to learn classes with trees, from the columns that are found.</param>
    /// <returns>The job, which can be changed: <c>job with { Seed = 2 }</c>.</returns>
    /// <exception cref="ArgumentException">A key of <see cref="RowsOptions.Settings"/> is not one for columns.</exception>
    /// <exception cref="TopologyException">The options do not make a valid job.</exception>
    public static JobSpec FromRows<[DynamicallyAccessedMembers(RecordRows.Members)] TRow>(
        IAsyncEnumerable<TRow> rows,
        string label,
        RowsJobOptions? options = null
    )
    {
        ArgumentNullException.ThrowIfNull(rows);
        return FromRows(new Dictionary<string, IAsyncEnumerable<TRow>>(StringComparer.Ordinal) { ["rows"] = rows }, label, options);
    }

    /// <summary>Creates a job in which several trainers learn to predict a column of rows that your code gives.</summary>
    /// <inheritdoc cref="FromRows{TRow}(IAsyncEnumerable{TRow}, string, RowsJobOptions?)"/>
    /// <param name="trainers">
    /// The rows of each trainer, by a name of 1 to 36 characters of a-z, 0-9 and dashes. They are enumerated one after the other.
    /// </param>
    /// <param name="label">The column to predict.</param>
    /// <param name="options">The model and the columns; null to learn classes with trees, from the columns that are found.</param>
    public static JobSpec FromRows<[DynamicallyAccessedMembers(RecordRows.Members)] TRow>(
        IReadOnlyDictionary<string, IAsyncEnumerable<TRow>> trainers,
        string label,
        RowsJobOptions? options = null
    )
    {
        ArgumentNullException.ThrowIfNull(trainers);
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        foreach (var (name, rows) in trainers)
        {
            NamedDatasets.RequireName(name);
            ArgumentNullException.ThrowIfNull(rows, nameof(trainers));
        }

        return trainers.Count > 0
            ? RowsJob.Of(trainers, label, options ?? new())
            : throw new ArgumentException("There are no trainers. Give the rows of at least one", nameof(trainers));
    }

    private static JobSpec OfFiles(
        JobOutline outline,
        int? rounds,
        string? encoding,
        IEnumerable<string>? categories,
        IEnumerable<string>? ignore
    )
    {
        var place = new SpecPosition(outline.Origin);
        List<SpecOverride> values = rounds is null
            ? []
            : [ProgramJob.Value(outline, new("rounds.count", $"{rounds}")), ProgramJob.Value(outline, new("rounds.earlyStop", "0"))];
        if (categories?.Select(name => new SpecScalar(place, SpecJson.Escaped(name))).ToList() is { } names)
        {
            values.Add(
                new(Setting.OfDataset("categories").Key, names is [] ? new SpecScalar(place, "none") : new SpecSequence(place, names))
            );
        }

        return ProgramJob.Of(outline with { Ignore = [.. ignore ?? []] }, values, encoding);
    }

    private static string[] PathsOf(IEnumerable<string> files)
    {
        string[] paths = [.. files.Select(Path.GetFullPath)];
        return paths is [] ? throw new ArgumentException("There are no files. Check their folder and pattern", nameof(files))
            : Array.Find(paths, static path => !File.Exists(path)) is { } missing
                ? throw new ArgumentException($"'{missing}' does not exist", nameof(files))
            : paths;
    }
}
