using FlameEdge.Data.Csv.Times;
using FlameEdge.Models.Loading;
using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>The files and options of a command line that learns from CSV files.</summary>
/// <param name="Paths">Files, folders and patterns, as they were typed.</param>
/// <param name="Label">The column to predict; null if none is named.</param>
/// <param name="Ignore">Columns that are not learned from.</param>
/// <param name="Window">Rows of a window; null for single rows.</param>
/// <param name="Predict"><c>class</c>, <c>number</c> or <c>input</c>; null to decide by the label's values.</param>
internal sealed record CsvRequest(IReadOnlyList<string> Paths, string? Label, IReadOnlyList<string> Ignore, int? Window, string? Predict)
{
    /// <summary>Reads the files for the surveys, the trials and the run.</summary>
    public DatasetLoader Loader { get; } = new(fetched: null);

    /// <summary>Shows the share of the files that is read; null for none.</summary>
    public Output.WorkProgress? Progress { get; init; }

    /// <summary>True for a Canoe job, false for a federated one.</summary>
    public bool IsCanoe { get; init; }

    /// <summary>The first word of the job's name. A Canoe run and a federated run on the same files both keep their results.</summary>
    public string JobWord => IsCanoe ? "canoe" : "learn";

    /// <summary>The format of the times in long exports; null to find it.</summary>
    public TimeFormat? TimeFormat { get; init; }

    /// <summary>How much later the predicted value lies; null for the row's own.</summary>
    public TimeSpan? Ahead { get; init; }

    /// <summary>The user's own network; null for a built-in model.</summary>
    public GivenModel? Model { get; init; }

    /// <summary>True if an autoencoder learns all subfolders as usual, also those beside a folder such as <c>good</c>.</summary>
    public bool LearnsAllFolders { get; init; }

    /// <inheritdoc cref="JobOutline.Mean"/>
    public IReadOnlyList<string> Mean { get; init; } = [];

    /// <inheritdoc cref="JobOutline.Deviation"/>
    public IReadOnlyList<string> Deviation { get; init; } = [];

    /// <summary>The request to the planner, once the files are found.</summary>
    public PlanRequest For(IReadOnlyList<string> paths, ModelSpec model, string title, string origin) =>
        new(paths, Label?.Trim() ?? string.Empty, Model?.Spec ?? model)
        {
            Title = title,
            Origin = origin,
            Remedies = CommandRemedies.Instance,
            Loader = Loader,
            Predict = Predict,
            Ignore = Ignore,
            Window = Window,
            Ahead = Ahead,
            ModelFile = Model,
            Mean = Mean,
            Deviation = Deviation,
            IsCanoe = IsCanoe,
            Progress = share => Progress?.Report("reading", share),
        };
}
