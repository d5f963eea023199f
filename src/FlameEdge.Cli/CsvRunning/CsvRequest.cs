using FlameEdge.Data.Csv.Times;
using FlameEdge.Models.Loading;
using FlameEdge.Planning;

namespace FlameEdge.Cli.CsvRunning;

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

    /// <summary>True to make the job as release 0.4.0 did: without the tool's network, and without <c>lastLayer</c>.</summary>
    public bool IsBeforeSolving { get; init; }

    /// <summary>True to make a forecast as release 0.4.0 did: of the value itself, and from all columns.</summary>
    public bool IsBeforeChange { get; init; }

    /// <summary>The inputs of the forecast that is resumed; null to choose them.</summary>
    public Forecasts.ChosenInputs? Inputs { get; init; }

    /// <summary>The choice of the run that is resumed; null to choose.</summary>
    public TableChoice? Choice { get; init; }

    /// <summary>The request without what its model file records; null if that records nothing.</summary>
    public CsvRequest? Undescribed => Model?.Described is null ? null : this with { Model = Model with { Described = null } };

    /// <inheritdoc cref="FlameEdge.Planning.JobOutline.Mean"/>
    public IReadOnlyList<string> Mean { get; init; } = [];

    /// <inheritdoc cref="FlameEdge.Planning.JobOutline.Deviation"/>
    public IReadOnlyList<string> Deviation { get; init; } = [];
}
