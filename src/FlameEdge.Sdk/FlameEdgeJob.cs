using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge;

/// <summary>Runs jobs in this process: machines learn a model together, and it is ready to predict.</summary>
public static class FlameEdgeJob
{
    /// <summary>Runs a job file until the job is over.</summary>
    /// <param name="path">A job file, YAML or JSON, or a folder with <c>job.yaml</c> or <c>job.json</c>.</param>
    /// <param name="options">Where results go, a broker, and code of your own; null for a run that leaves nothing behind.</param>
    /// <param name="progress">Gets each round when it is over, in order. An exception from it stops the job.</param>
    /// <param name="cancellationToken">Stops the job. Finished rounds stay in <see cref="FlameEdgeJobOptions.Folder"/>.</param>
    /// <returns>The results with the learned model; dispose them.</returns>
    /// <exception cref="ArgumentException">An option does not fit the job.</exception>
    /// <exception cref="TopologyException">The job cannot run as it is written; the message has a line for each reason.</exception>
    /// <exception cref="JobFailedException">The job has failed, so there is no model to rely on.</exception>
    /// <exception cref="UserCodeException">Code of your own has failed.</exception>
    /// <exception cref="FlameEdgeException">Data, the state folder or a broker stands in the way.</exception>
    public static Task<FlameEdgeResult> RunAsync(
        string path,
        FlameEdgeJobOptions? options = null,
        IProgress<RoundResult>? progress = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        options ??= new();

        // Not on the caller's thread: a program with windows may wait for the result on its only one.
        return Task.Run(() => new PackageRun(options, progress).RunAsync(options.Read(path), cancellationToken), cancellationToken);
    }

    /// <summary>Runs a job that the program has made or changed itself, such as one of <c>FromCsv</c>.</summary>
    /// <inheritdoc cref="RunAsync(string, FlameEdgeJobOptions?, IProgress{RoundResult}?, CancellationToken)"/>
    /// <param name="job">The job.</param>
    /// <param name="options">Where results go, a broker, and code of your own; null for a run that leaves nothing behind.</param>
    /// <param name="progress">Gets each round when it is over, in order. An exception from it stops the job.</param>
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
            ? Task.Run(() => new PackageRun(options, progress).RunAsync(Expansion.Expand(job), cancellationToken), cancellationToken)
            : throw new ArgumentException("Overrides change a job file. Change the job itself: job with { … }", nameof(options));
    }

    /// <summary>A job that learns to predict a column of CSV files. Each file stands for a machine that keeps its rows; a fifth of them is held out to test the model.</summary>
    /// <param name="files">The files; at least one.</param>
    /// <param name="label">The column to predict. Its values are classes.</param>
    /// <param name="rounds">How often the machines' models are combined.</param>
    /// <returns>The job, which can be changed: <c>job with { Rounds = … }</c>. The files are read when it runs.</returns>
    /// <exception cref="ArgumentException">There is no file, or one does not exist.</exception>
    public static JobSpec FromCsv(IEnumerable<string> files, string label, int rounds = 20)
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        ArgumentOutOfRangeException.ThrowIfLessThan(rounds, 1);
        return new CsvJob(PathsOf(files), label, new() { Kind = "softmax" }) { Rounds = rounds }.Read();
    }

    /// <summary>A job that learns to predict a column of CSV files with a model of your choice. Each file is one device.</summary>
    /// <remarks>A fifth of the rows is held out to test the model. Trees need no settings; a network learns for 20 rounds.</remarks>
    /// <param name="files">The files; at least one.</param>
    /// <param name="label">The column to predict. Its values are classes.</param>
    /// <param name="model">What learns. <c>new ModelSpec { Kind = "trees" }</c> suits most tables.</param>
    /// <returns>The job, which can be changed: <c>job with { Seed = 2 }</c>. The files are read when it runs.</returns>
    /// <exception cref="ArgumentException">There is no file, or one does not exist.</exception>
    /// <exception cref="TopologyException">The model's settings do not fit its kind.</exception>
    public static JobSpec FromCsv(IEnumerable<string> files, string label, ModelSpec model)
    {
        ArgumentNullException.ThrowIfNull(files);
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        ArgumentNullException.ThrowIfNull(model);
        return new CsvJob(PathsOf(files), label, model).Read();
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
